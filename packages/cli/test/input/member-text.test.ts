import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { memberText } from '../../src/input/member-text.ts';

test('the text of a member is what `JSON.parse` takes for it, however the object is spaced, nested and escaped', async () => {
  const name = fc.string({ unit: fc.constantFrom(...'a"\\:,{}[] '.split('')), maxLength: 2 });
  const space = fc.constantFrom('', ' ', '\t ');
  const value = fc.oneof(fc.jsonValue({ maxDepth: 2 }), name, fc.array(name), fc.dictionary(name, name));
  const member = fc.record({ name, value, space, isEscaped: fc.boolean() });
  const property = fc.property(fc.array(member, { maxLength: 6 }), name, (members, other) => {
    const texts = members.map(({ name, value, space, isEscaped }) => {
      const quoted = JSON.stringify(name).replaceAll('a', isEscaped ? '\\u0061' : 'a');
      return ['', quoted, ':', JSON.stringify(value, null, space), ''].join(space);
    });
    for (const wanted of [other, ...members.map(({ name }) => name)]) {
      const last = members.findLast(({ name }) => name === wanted);
      const expected = last === undefined ? '' : JSON.stringify(last.value, null, last.space);
      expect(memberText(`{${texts.join(',')}}`, wanted)).toBe(expected);
    }
  });
  await fc.assert(property, { numRuns: 500 });
});
