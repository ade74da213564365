import type { JsonObject } from 'course/kit';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { mergePatch, strategicMergePatch } from '#exercise/apiserver/patch';
import { namesLike, oneOf, withGaps } from '#lifelike';
import * as reference from '#reference/apiserver/patch';
import { batch } from '#suite';
import { createSchema, keyedList, objectOf, primitiveList, replacedList } from '../schemas.ts';

const schema = createSchema({
  finalizers: primitiveList,
  spec: objectOf({
    containers: keyedList('name', { ports: keyedList('port'), args: replacedList }),
  }),
});

const name = oneOf([...namesLike('web'), 'constructor']);
const texts = fc.uniqueArray(name, { maxLength: 3 });
const value = oneOf<unknown>(['', 'a', 0, 1, false, {}]);
const removed = fc.constant(null);

/** An object, or a patch of one if `gone` can stand in the place of a value. */
function objects(gone: fc.Arbitrary<unknown>[], directives: object[]): fc.Arbitrary<JsonObject> {
  const port = fc.record({ port: oneOf([80, 8080, 443]), protocol: fc.oneof(value, ...gone) });
  const container = fc.record(
    {
      name,
      image: fc.oneof(value, ...gone),
      args: texts,
      ports: fc.uniqueArray(port, { selector: (each) => each.port, maxLength: 3 }),
    },
    { requiredKeys: ['name'] },
  );
  const entry = fc
    .tuple(container, oneOf([{}, {}, ...directives]))
    .map(([each, directive]) => ('$patch' in directive ? { name: each.name, ...directive } : each));
  const containers = fc.uniqueArray(entry, { selector: (each) => each.name, maxLength: 5 });
  return withGaps({
    labels: fc.dictionary(name, fc.oneof(value, ...gone), { maxKeys: 3, noNullPrototype: true }),
    finalizers: texts,
    spec: fc.record({ containers }),
    note: fc.oneof(value, ...gone),
  }) as fc.Arbitrary<JsonObject>;
}

const before = objects([], []);

/** Expects each answer to be that of the reference. */
function compare(answers: readonly unknown[], expected: readonly unknown[], rules: string): void {
  for (const [i, value] of expected.entries()) expect(answers[i], rules).toEqual({ value });
}

export function mergeAnyObject(): void {
  it('follows rules 1 to 4 for random objects and patches', () => {
    const property = fc.property(casesOf(fc.tuple(before, objects([removed], [])), 30), (cases) => {
      const expected = cases.map(([object, patch]) => reference.mergePatch(object, patch));
      compare(batch(mergePatch, cases), expected, 'rules 1 to 4');
    });
    fc.assert(property, { numRuns: 1 });
  });
}

export function patchAnyObject(): void {
  const directives = [{ $patch: 'delete' }];

  it('follows rules 5 to 12 for random objects and patches', () => {
    const property = fc.property(
      casesOf(fc.tuple(before, objects([removed], directives)), 40),
      (cases) => {
        const calls = cases.map(([object, patch]) => [object, patch, schema] as const);
        const expected = calls.map((each) => reference.strategicMergePatch(...each));
        compare(batch(strategicMergePatch, calls), expected, 'rules 5 to 12');
      },
    );
    fc.assert(property, { numRuns: 1 });
  });
}
