import type { JsonObject } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { mergePatch, strategicMergePatch } from '#exercise/apiserver/patch';
import { namesLike, oneOf, withGaps } from '#lifelike';
import * as reference from '#reference/apiserver/patch';
import { callAll } from '#suite';
import { createSchema, keyedList, objectOf, primitiveList, replacedList } from '../schemas.ts';

const schema = createSchema({
  finalizers: primitiveList,
  spec: objectOf({
    containers: keyedList('name', { ports: keyedList('port'), args: replacedList }),
  }),
});

const name = oneOf([...namesLike('web'), 'constructor']);
const strings = fc.uniqueArray(name, { maxLength: 3 });
const value = oneOf<unknown>(['', 'a', 0, 1, false, {}]);
const removed = fc.constant(null);

/** Generates objects, or patches if `deletions` and `directives` aren't empty. */
function anyObject(
  deletions: fc.Arbitrary<unknown>[],
  directives: object[],
): fc.Arbitrary<JsonObject> {
  const port = fc.record({ port: oneOf([80, 8080, 443]), protocol: fc.oneof(value, ...deletions) });
  const container = fc.record(
    {
      name,
      image: fc.oneof(value, ...deletions),
      args: strings,
      ports: fc.uniqueArray(port, { selector: (each) => each.port, maxLength: 3 }),
    },
    { requiredKeys: ['name'] },
  );
  const entry = fc
    .tuple(container, oneOf([{}, {}, ...directives]))
    .map(([each, directive]) => ('$patch' in directive ? { name: each.name, ...directive } : each));
  const containers = fc.uniqueArray(entry, { selector: (each) => each.name, maxLength: 5 });
  return withGaps({
    labels: fc.dictionary(name, fc.oneof(value, ...deletions), {
      maxKeys: 3,
      noNullPrototype: true,
    }),
    finalizers: strings,
    spec: fc.record({ containers }),
    note: fc.oneof(value, ...deletions),
  }) as fc.Arbitrary<JsonObject>;
}

const anyOriginal = anyObject([], []);

/** Expects each result to equal the reference solution's. */
function expectResults(
  apply: object,
  calls: readonly (readonly unknown[])[],
  expected: readonly unknown[],
  rules: string,
): void {
  const results = callAll(calls.map((args) => ({ on: apply, args })));
  for (const [i, value] of expected.entries()) expect(results[i], rules).toEqual(value);
}

/** Tests JSON merge patch with random objects (rules 1 to 4). */
export function testRandomMergePatches(): void {
  it('follows rules 1 to 4 for random objects and patches', async () => {
    const property = fc.property(
      casesOf(fc.tuple(anyOriginal, anyObject([removed], [])), 30),
      (cases) => {
        const expected = cases.map(([object, patch]) => reference.mergePatch(object, patch));
        expectResults(mergePatch, cases, expected, 'Rules 1 to 4');
      },
    );
    await fc.assert(property, { numRuns: 1 });
  });
}

/** Tests strategic merge patch with random objects (rules 5 to 12). */
export function testRandomStrategicPatches(): void {
  const directives = [{ $patch: 'delete' }];

  it('follows rules 5 to 12 for random objects and patches', async () => {
    const property = fc.property(
      casesOf(fc.tuple(anyOriginal, anyObject([removed], directives)), 40),
      (cases) => {
        const calls = cases.map(([object, patch]) => [object, patch, schema] as const);
        const expected = calls.map((each) => reference.strategicMergePatch(...each));
        expectResults(strategicMergePatch, calls, expected, 'Rules 5 to 12');
      },
    );
    await fc.assert(property, { numRuns: 1 });
  });
}
