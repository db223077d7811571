import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Placement, type PlacementNode, type PlacementResource, place } from '../../src/index.ts';

const names = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, index) => `${prefix}${String(index).padStart(5, '0')}`);
const nodesOf = (count: number): PlacementNode[] => names('node', count).map((name) => ({ name }));
const unplaced = (count: number): PlacementResource[] => names('resource', count).map((name) => ({ name }));

/** What is, once a plan has been carried out. */
const after = (resources: readonly PlacementResource[], { nodes }: Placement): PlacementResource[] =>
  resources.map((resource) => ({ ...resource, node: nodes.get(resource.name) }));

function countsOf({ nodes }: Placement, all: readonly PlacementNode[]): number[] {
  const counts = new Map(all.map(({ name }) => [name, 0]));
  for (const node of nodes.values()) counts.set(node, (counts.get(node) ?? 0) + 1);
  return [...counts.values()];
}

const spread = (counts: readonly number[]): number => Math.max(...counts) - Math.min(...counts);

describe('resources that weigh the same', () => {
  it('moves 48 of 1,024 resources from 20 nodes to a twenty-first, the least that can be', () => {
    const before = after(unplaced(1024), place(unplaced(1024), nodesOf(20)));
    const plan = place(before, nodesOf(21));
    expect(plan.moves).toHaveLength(48);
    expect(plan.moves.every(({ to }) => to === 'node00020')).toBe(true);
    expect(spread(countsOf(plan, nodesOf(21)))).toBe(1);
  });

  it('moves only what was on a node that is gone', () => {
    const before = after(unplaced(1024), place(unplaced(1024), nodesOf(21)));
    const left = nodesOf(21).filter(({ name }) => name !== 'node00007');
    const plan = place(before, left);
    const orphans = before.filter(({ node }) => node === 'node00007').map(({ name }) => name);
    expect(plan.moves.map(({ resource }) => resource).sort()).toEqual(orphans);
    expect(spread(countsOf(plan, left))).toBe(1);
  });

  it('re-plans 16,384 resources on 1,000 nodes within 200 ms', () => {
    const before = after(unplaced(16_384), place(unplaced(16_384), nodesOf(1000)));
    const changed = nodesOf(1010).filter((_, index) => index % 100 !== 7);
    let best = Number.POSITIVE_INFINITY;
    for (let run = 0; run < 10; run += 1) {
      // The time of the processor: others may use the machine, too.
      const began = process.cpuUsage();
      expect(place(before, changed).nodes.size).toBe(16_384);
      const { user, system } = process.cpuUsage(began);
      best = Math.min(best, (user + system) / 1000);
    }
    expect(best).toBeLessThan(200);
  });

  it('empties a draining node first, and gives it nothing', () => {
    const before = after(unplaced(100), place(unplaced(100), nodesOf(4)));
    const nodes = nodesOf(5).map((node, index) => ({ ...node, draining: index === 1 }));
    const first = place(before, nodes, { movesMax: 10 });
    expect(first.moves).toHaveLength(10);
    expect(first.moves.every(({ from }) => from === 'node00001')).toBe(true);
    const all = place(before, nodes);
    expect(countsOf(all, nodes)).toEqual([25, 0, 25, 25, 25]);
  });

  it('follows weights', () => {
    const nodes = [
      { name: 'a', weight: 1 },
      { name: 'b', weight: 2 },
      { name: 'c', weight: 5 },
    ];
    expect(countsOf(place(unplaced(80), nodes), nodes)).toEqual([10, 20, 50]);
  });

  it('places nothing where all nodes drain, and leaves what is there', () => {
    const nodes = [{ name: 'a', draining: true }];
    const plan = place([{ name: 'x', node: 'a' }, { name: 'y' }], nodes);
    expect([[...plan.nodes], plan.moves]).toEqual([[['x', 'a']], []]);
  });

  const world = fc.record({
    owners: fc.array(fc.option(fc.nat(11), { nil: undefined }), { maxLength: 80 }),
    weights: fc.array(fc.constantFrom(1, 1, 1, 2, 5), { minLength: 1, maxLength: 10 }),
    drained: fc.nat(1023),
    movesMax: fc.oneof(fc.nat(20), fc.constant(Number.POSITIVE_INFINITY)),
  });
  type World = typeof world extends fc.Arbitrary<infer T> ? T : never;
  const build = ({ owners, weights, drained }: World) => ({
    resources: owners.map((owner, index) => ({
      name: `r${index}`,
      node: owner === undefined ? undefined : `n${owner}`,
    })),
    nodes: weights.map((weight, index) => ({
      name: `n${index}`,
      weight,
      draining: Math.floor(drained / 2 ** index) % 2 === 1,
    })),
  });

  it('gives everybody its quota, with the fewest moves', async () => {
    await fc.assert(
      fc.property(world, (drawn) => {
        const { resources, nodes } = build(drawn);
        const open = nodes.filter(({ draining }) => !draining);
        fc.pre(open.length > 0);
        const plan = place(resources, nodes);
        const weight = open.reduce((sum, node) => sum + node.weight, 0);
        const had = new Map<string, number>();
        for (const { node } of resources) if (node !== undefined) had.set(node, (had.get(node) ?? 0) + 1);
        let above = 0;
        for (const node of open) {
          const quota = (resources.length * node.weight) / weight;
          const has = [...plan.nodes.values()].filter((name) => name === node.name).length;
          expect(Math.abs(has - quota)).toBeLessThan(1);
          above += Math.max(0, (had.get(node.name) ?? 0) - has);
        }
        const taken = plan.moves.filter(({ from }) => open.some(({ name }) => name === from));
        // Nothing is taken from a node that is not above what it ends up with: each move was needed.
        expect(taken).toHaveLength(above);
        expect(plan.nodes.size).toBe(resources.length);
        // And who could have been left with the larger share was.
        const lower = open.reduce(
          (sum, node) =>
            sum +
            Math.max(0, (had.get(node.name) ?? 0) - Math.ceil((resources.length * node.weight) / weight)),
          0,
        );
        expect(taken.length).toBeGreaterThanOrEqual(lower);
        expect(place(after(resources, plan), nodes).moves).toEqual([]);
      }),
    );
  });

  it('comes to the same balance in rounds of few moves, and then rests', async () => {
    await fc.assert(
      fc.property(world, (drawn) => {
        const { resources, nodes } = build(drawn);
        fc.pre(nodes.some(({ draining }) => !draining) && drawn.movesMax > 0);
        let now: PlacementResource[] = resources;
        let rounds = 0;
        for (; rounds < 200; rounds += 1) {
          const plan = place(now, nodes, { movesMax: drawn.movesMax });
          if (plan.moves.length === 0) break;
          const taken = plan.moves.filter(({ from }) => nodes.some(({ name }) => name === from));
          expect(taken.length).toBeLessThanOrEqual(drawn.movesMax);
          now = after(now, plan);
        }
        expect(rounds).toBeLessThan(200);
        const open = nodes.filter(({ draining }) => !draining);
        const weight = open.reduce((sum, node) => sum + node.weight, 0);
        for (const node of open) {
          const has = now.filter((resource) => resource.node === node.name).length;
          expect(Math.abs(has - (now.length * node.weight) / weight)).toBeLessThan(1);
        }
      }),
    );
  });

  it('does not depend on the order of its input', async () => {
    await fc.assert(
      fc.property(world, (drawn) => {
        const { resources, nodes } = build(drawn);
        const plan = place(resources, nodes, { movesMax: drawn.movesMax });
        expect(place([...resources].reverse(), [...nodes].reverse(), { movesMax: drawn.movesMax })).toEqual(
          plan,
        );
      }),
    );
  });
});

describe('resources with loads', () => {
  const loaded = (loads: readonly number[], node?: string): PlacementResource[] =>
    loads.map((load, index) => ({ name: `r${index}`, load, node }));
  const loadsOn = (resources: readonly PlacementResource[], { nodes }: Placement, node: string): number =>
    resources.reduce((sum, { name, load = 1 }) => sum + (nodes.get(name) === node ? load : 0), 0);

  it('gives the heaviest to the least loaded', () => {
    const resources = loaded([7, 5, 4, 3, 1]);
    const plan = place(resources, nodesOf(2));
    expect([loadsOn(resources, plan, 'node00000'), loadsOn(resources, plan, 'node00001')]).toEqual([10, 10]);
  });

  it('leaves nodes alone that are within the tolerance', () => {
    const resources = [
      ...loaded([21, 32]).map((one) => ({ ...one, node: 'a' })),
      { name: 'z', load: 50, node: 'b' },
    ];
    expect(place(resources, [{ name: 'a' }, { name: 'b' }]).moves).toEqual([]);
    expect(place(resources, [{ name: 'a' }, { name: 'b' }], { tolerance: 0.01, damping: 1 }).moves).toEqual(
      [],
    );
  });

  it('moves a part of what is too much at a time, and rests when it is level', () => {
    const nodes = [{ name: 'a' }, { name: 'b' }];
    let now = loaded(
      Array.from({ length: 100 }, (_, index) => 1 + (index % 3) / 10),
      'a',
    );
    const first = place(now, nodes);
    expect(first.moves.length).toBeGreaterThan(20);
    expect(first.moves.length).toBeLessThan(40);
    let rounds = 0;
    for (let plan = first; plan.moves.length > 0; plan = place(now, nodes)) {
      now = after(now, plan);
      rounds += 1;
    }
    const total = now.reduce((sum, { load = 1 }) => sum + load, 0);
    const onA = now.reduce((sum, { load = 1, node }) => sum + (node === 'a' ? load : 0), 0);
    expect(onA / total).toBeLessThan(0.551);
    expect(rounds).toBeLessThan(6);
  });

  it('always comes to rest, and no move makes anybody worse off than it was before', async () => {
    const arbitrary = fc.record({
      loads: fc.array(fc.integer({ min: 1, max: 100 }), { minLength: 1, maxLength: 40 }),
      owners: fc.array(fc.nat(6), { minLength: 40, maxLength: 40 }),
      count: fc.integer({ min: 1, max: 5 }),
    });
    await fc.assert(
      fc.property(arbitrary, ({ loads, owners, count }) => {
        const nodes = Array.from({ length: count }, (_, index) => ({ name: `n${index}` }));
        let now: PlacementResource[] = loads.map((load, index) => ({
          name: `r${index}`,
          load,
          node: `n${owners[index]}`,
        }));
        const heaviest = (): number =>
          Math.max(
            ...nodes.map(({ name }) =>
              now.reduce((sum, { load = 1, node }) => sum + (node === name ? load : 0), 0),
            ),
          );
        now = after(now, place(now, nodes, { movesMax: 0 }));
        let before = heaviest();
        for (let rounds = 0; ; rounds += 1) {
          expect(rounds).toBeLessThan(60);
          const plan = place(now, nodes);
          if (plan.moves.length === 0) break;
          now = after(now, plan);
          expect(heaviest()).toBeLessThanOrEqual(before);
          before = heaviest();
        }
      }),
    );
  });
});

it.each([
  [[{ name: 'r' }, { name: 'r' }], [{ name: 'n' }], {}],
  [[{ name: 'r' }], [{ name: 'n' }, { name: 'n' }], {}],
  [[{ name: 'r', load: 0 }], [{ name: 'n' }], {}],
  [[{ name: 'r' }], [{ name: 'n', weight: Number.NaN }], {}],
  [[{ name: 'r' }], [{ name: 'n' }], { movesMax: -1 }],
  [[{ name: 'r' }], [{ name: 'n' }], { damping: 0 }],
])('refuses %j on %j with %j', (resources, nodes, options) => {
  expect(() => place(resources, nodes, options)).toThrow(
    expect.objectContaining({ code: 'CLORTHO_INVALID' }),
  );
});
