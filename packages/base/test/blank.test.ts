import { expect, it } from 'vitest';
import { type Blank, blankOf } from '../src/blank.ts';

it('a constructor runs once for each object, and the initializers of its fields once more', () => {
  const calls: string[] = [];
  class Named {
    static #blank: Blank;
    readonly place = calls.push('field');
    readonly name: string;
    constructor({ name }: { name: string }) {
      if (!Named.#blank) Named.#blank = blankOf(Named, this);
      this.name = name;
      calls.push(name);
    }
  }
  const names = [new Named({ name: 'first' }), new Named({ name: 'second' })].map(({ name }) => name);
  expect(names).toEqual(['first', 'second']);
  expect(calls).toEqual(['field', 'field', 'first', 'field', 'second']);
});

it('a class that extends one is not constructed for it', () => {
  const calls: string[] = [];
  class Base {
    static #blank: Blank;
    count = 0;
    constructor() {
      if (!Base.#blank) Base.#blank = blankOf(Base, this);
    }
  }
  class Theirs extends Base {
    constructor(name: string) {
      calls.push(name.toUpperCase());
      super();
    }
  }
  expect(new Theirs('one')).toBeInstanceOf(Theirs);
  expect(calls).toEqual(['ONE']);
});

it('what an initializer throws for a blank is thrown, and the next object tries again', () => {
  let made = 0;
  const make = (): number => {
    made += 1;
    if (made === 2) throw new RangeError('no memory');
    return made;
  };
  class Large {
    static #blank: Blank;
    readonly number = make();
    constructor() {
      if (!Large.#blank) Large.#blank = blankOf(Large, this);
    }
  }
  expect(() => new Large()).toThrow(RangeError);
  expect([new Large().number, new Large().number]).toEqual([3, 5]);
});

it('a blank has all fields, and nothing that the first caller has passed', () => {
  class Holder {
    static blank: Blank;
    count = 0;
    readonly held: object;
    constructor(held: object) {
      Holder.blank ??= blankOf(Holder, this);
      this.held = held;
    }
  }
  expect(new Holder({ secret: 1 }).held).toEqual({ secret: 1 });
  expect(Holder.blank).toBeInstanceOf(Holder);
  expect(Object.entries(Holder.blank ?? {})).toEqual([
    ['count', 0],
    ['held', undefined],
  ]);
});
