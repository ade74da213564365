import type { Chart, JsonObject, ReleaseObject } from 'course/kit';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { casesOf } from '#cases';
import { chartValues, planUpgrade } from '#exercise/addons/helm-values';
import { edgeNumbers, oneOf } from '#lifelike';
import * as reference from '#reference/addons/helm-values';
import { callAll } from '#suite';

const anyLeaf = oneOf<unknown>(['x', '', 0, false, null, [1, null], [{ a: 1 }], ...edgeNumbers]);

/**
 * Generates nested tables. `global` is always a table, because the rules don't define anything
 * else.
 */
function anyTable(depth: number): fc.Arbitrary<JsonObject> {
  const table = depth === 0 ? fc.constant({}) : anyTable(depth - 1);
  const child = fc.oneof(anyLeaf, table);
  // Either a subchart's values, or null or false in their place.
  const section = fc.oneof(oneOf([null, false]), table, table);
  const fields = { image: child, image2: section, db: section, disk: section };
  const global = fc.record({ zone: child, zone2: anyLeaf }, { requiredKeys: [] });
  return fc.record(
    { ...fields, constructor: anyLeaf, global },
    { requiredKeys: [], noNullPrototype: true },
  );
}

function anyChart(name: string, ...subcharts: fc.Arbitrary<Chart>[]): fc.Arbitrary<Chart> {
  const children = fc.tuple(...subcharts);
  return fc.record({ name: fc.constant(name), values: anyTable(1), subcharts: children });
}

/** Tests random nested charts with several layers of values (rules 6 to 11). */
export function testRandomCharts(): void {
  it('computes the values of random charts', async () => {
    const shop = anyChart('shop', anyChart('db', anyChart('disk')), anyChart('image2'));
    const property = fc.property(casesOf(fc.tuple(shop, anyTable(2)), 10), (cases) => {
      const results = callAll(cases.map((args) => ({ on: chartValues, args })));
      for (const [i, args] of cases.entries())
        expect(results[i], 'Rules 8, 9 and 10. Compared: the result of chartValues').toEqual(
          reference.chartValues(...args),
        );
    });
    await fc.assert(property, { numRuns: 1 });
  });
}

const anyObject: fc.Arbitrary<ReleaseObject> = fc
  .record({
    apiVersion: oneOf(['v1', 'apps/v1', 'apps/v2', 'my-apps/v1']),
    kind: oneOf(['Pod', 'PodSet']),
    namespace: oneOf(['dev', 'dev-a', undefined]),
    name: oneOf(['b', 'a-b', 'b2', 'constructor']),
    policy: oneOf([undefined, undefined, 'keep']),
  })
  .map(({ apiVersion, kind, namespace, name, policy }) => ({
    ...{ apiVersion, kind },
    metadata: {
      name,
      ...(namespace && { namespace }),
      ...(policy && { annotations: { 'helm.sh/resource-policy': policy } }),
    },
  }));

/** Tests random releases whose objects have similar names (rules 12 to 14). */
export function testRandomReleases(): void {
  it('plans upgrades between random releases', async () => {
    const selector = ({ apiVersion = '', kind, metadata: { namespace, name } }: ReleaseObject) =>
      [apiVersion.replace(/\/?v\d$/, ''), kind, namespace, name].join(' ');
    const objects = fc.uniqueArray(anyObject, { selector, maxLength: 16 });
    const property = fc.property(casesOf(fc.tuple(objects, objects), 12), (cases) => {
      const plans = callAll(cases.map((args) => ({ on: planUpgrade, args })));
      for (const [i, args] of cases.entries())
        expect(plans[i], 'Rules 12, 13 and 14. Compared: the result of planUpgrade').toEqual(
          reference.planUpgrade(...args),
        );
    });
    await fc.assert(property, { numRuns: 1 });
  });
}
