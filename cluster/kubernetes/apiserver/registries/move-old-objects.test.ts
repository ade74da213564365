import { readFileSync } from 'node:fs';
import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { definitionsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

/**
 * What the first release wrote: two definitions of `widgets` in different groups and one of `services`, an object of each, and a
 * built-in Service. Objects with one plural were in one place.
 */
const log = readFileSync(new URL('testing/first-objects.log', import.meta.url), 'utf8')
  .trim()
  .split('\n');

it('objects from the first release are sorted by their groups, whole', async () => {
  const saved = { snapshot: [], log };
  const test = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  const api = new TestApi(test);
  const look = () =>
    [
      '/apis/a.example.com/v1/widgets',
      '/apis/b.example.com/v1/widgets',
      '/apis/serving.example.dev/v1/services',
      '/api/v1/namespaces/default/services',
    ].map((path) => api.ask('GET', path).items as Stored<Unstructured>[]);
  const found = look();
  expect(found).toMatchObject([
    [{ metadata: { name: 'one', finalizers: ['example.com/hold'] }, spec: { from: 'a' } }],
    [{ metadata: { name: 'two' }, spec: { from: 'b' } }],
    [{ metadata: { name: 'hello' }, spec: { from: 'serving' } }],
    [{ metadata: { name: 'kubernetes' } }, { metadata: { name: 'plain' } }],
  ]);
  const [written] = log.flatMap((line) => {
    const [{ key, value }] = JSON.parse(line).write.request.success;
    return key === '/registry/widgets/default/one' ? [JSON.parse(value)] : [];
  });
  const [one] = found[0]!;
  const { resourceVersion: _, ...metadata } = one!.metadata;
  expect({ ...one, metadata }).toEqual(written);
  test.pass(5);
  expect(look()).toEqual(found);
});

it('a definition from the first release can go although it has a text for a list', async () => {
  const names = (shortNames: string) => `\\"plural\\":\\"widgets\\"${shortNames}}`;
  const wrong = log.map((line) => line.replaceAll(names(''), names(',\\"shortNames\\":\\"wi\\"')));
  const saved = { snapshot: [], log: wrong };
  const test = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  const api = new TestApi(test);
  const url = `${definitionsPath}/widgets.b.example.com`;
  expect(api.ask('GET', url)).toMatchObject({ spec: { names: { shortNames: 'wi' } } });
  expect(api.ask('DELETE', url).code).toBe(200);
  expect(test.pass(5)).toEqual([]);
  expect(api.ask('GET', url).code).toBe(404);
});
