/**
 * Running all groups: per group one process per peer, whose rounds take turns.
 *
 *     load       every peer, one after the other ─▶ a folder each, which the groups read or copy
 *     group      start all ─▶ for each workload, for each round, for each peer: one round ─▶ end all
 *
 * Invariants:
 * - One process works at a time; the others wait.
 * - Each round begins with another peer, so that nobody always comes after the same one.
 * - Whoever fails leaves the group, and the results say so; a peer that cannot be loaded leaves altogether.
 */
import { systemClock } from '@clortho/base';
import type { Progress } from '../report/progress.ts';
import type { Subject } from '../workload/subject.ts';
import { BARS, BEST } from './bars.ts';
import { CLORTHO, type Peer, type Skipped } from './peers.ts';
import { type Plan, Processes, takesPart } from './processes.ts';
import type { Line, Results } from './results.ts';
import { ROUNDS_MOST } from './run/opening.ts';
import type { Sample } from './run/sample.ts';
import { GROUPS, type Group, type Workload } from './workloads.ts';

/** Returns the groups with the workloads that are wanted. */
export function chosen(only: readonly string[] | undefined): Group[] {
  if (only === undefined) return [...GROUPS];
  const unknown = only.find(
    (name) => !GROUPS.some((group) => [group, ...group.workloads].some((one) => one.name === name)),
  );
  if (unknown !== undefined) throw new Error(`no such workload: ${unknown}`);
  return GROUPS.map((group) => ({
    ...group,
    workloads: group.workloads.filter(({ name }) => only.includes(name) || only.includes(group.name)),
  })).filter(({ workloads }) => workloads.length > 0);
}

/** Runs them in `folder`, which is left as it comes. */
export async function compare(
  plan: Plan,
  peers: readonly Peer[],
  folder: string,
  progress: Progress,
): Promise<Pick<Results, 'lines' | 'skipped'>> {
  const run = new Comparison(plan, peers, folder, progress);
  const groups = chosen(plan.only);
  if (groups.some(({ loaded }) => loaded !== 'no')) await run.load();
  for (const group of groups) await run.group(group);
  return { lines: run.lines, skipped: run.skipped };
}

/** Returns how often a store is measured: the further rounds of a line are for those that one of its bars compares. */
export function roundsOf(peer: Peer, { name, rounds }: Workload, group: Group): number {
  const isCompared = BARS.some(
    ({ workload, against }) => workload === name && (against === BEST || against === peer.name),
  );
  return isCompared || peer.name === CLORTHO || peer.isKernel === true
    ? (rounds ?? group.rounds)
    : group.rounds;
}

class Comparison {
  readonly lines: Line[] = [];
  readonly skipped: Skipped[] = [];
  readonly #plan: Plan;
  readonly #processes: Processes;
  readonly #progress: Progress;
  #peers: readonly Peer[];

  constructor(plan: Plan, peers: readonly Peer[], folder: string, progress: Progress) {
    this.#plan = plan;
    this.#peers = peers;
    this.#processes = new Processes(plan, folder);
    this.#progress = progress;
  }

  async load(): Promise<void> {
    for (const peer of this.#peers.filter(({ persistent }) => persistent)) {
      this.#progress.begin(`loading ${peer.name}`);
      const isLoaded = await this.#orLeave(peer, 'while loading', () => this.#processes.load(peer));
      if (!isLoaded) this.#peers = this.#peers.filter((one) => one !== peer);
    }
  }

  async group(group: Group): Promise<void> {
    const takingPart = this.#peers.filter((peer) => takesPart(peer, group));
    const subjects = new Map<string, Subject<Sample | undefined>>();
    const present = new Set(takingPart);
    if (!group.isFreshEachRound) {
      for (const peer of takingPart) {
        this.#progress.begin(`${group.name}: ${peer.name} begins`);
        const isThere = await this.#orLeave(peer, group.name, async () => {
          subjects.set(peer.name, await this.#processes.start(peer, group));
        });
        if (!isThere) present.delete(peer);
      }
    }
    const lines = group.workloads.map((workload) => this.#rounds(group, workload, present, subjects));
    if (group.takesTurns)
      for (let round = 0; round < group.rounds; round += 1) for (const line of lines) await line.next();
    for (const line of lines) for await (const _ of line);
    for (const subject of subjects.values()) await subject.end();
    this.#processes.clear(group);
  }

  /** Measures a line, and stops after each round. */
  async *#rounds(
    group: Group,
    workload: Workload,
    present: Set<Peer>,
    subjects: Map<string, Subject<Sample | undefined>>,
  ): AsyncGenerator<void> {
    const peers = [...present];
    const samples = new Map<string, Sample[]>(peers.map(({ name }) => [name, []]));
    const slow = new Set<string>();
    const { rounds = group.rounds } = workload;
    for (let round = 0; round < rounds; round += 1) {
      this.#progress.begin(`${workload.name}: round ${round + 1} of ${rounds}`);
      const due = peers.filter((peer) => round < roundsOf(peer, workload, group));
      const first = round % Math.max(1, due.length);
      for (const peer of [...due.slice(first), ...due.slice(0, first)]) {
        if (!present.has(peer) || slow.has(peer.name)) continue;
        const isThere = await this.#orLeave(peer, workload.name, async () => {
          const began = systemClock.monotonic();
          const subject = subjects.get(peer.name) ?? (await this.#processes.start(peer, group));
          const sample = await subject.round(workload.name);
          if (sample !== undefined) samples.get(peer.name)?.push(sample);
          if (group.isFreshEachRound) await subject.end();
          if (systemClock.monotonic() - began > ROUNDS_MOST * 1000 * this.#plan.seconds) slow.add(peer.name);
        });
        if (!isThere) present.delete(peer);
      }
      yield;
    }
    for (const [peer, taken] of samples) this.lines.push({ workload: workload.name, peer, samples: taken });
  }

  /** Returns whether `work` was done. */
  async #orLeave(peer: Peer, place: string, work: () => Promise<void>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (error) {
      const why = `left ${place}: ${String(error)}`;
      this.skipped.push({ peer: peer.name, why });
      this.#progress.begin(`${peer.name} ${why}`);
      return false;
    }
  }
}
