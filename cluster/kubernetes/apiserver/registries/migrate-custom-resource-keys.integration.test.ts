import { readFileSync } from 'node:fs';
import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { crdsPath, TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

/**
 * A log written by the first release, which stored objects with the same plural under one prefix.
 * It has two `widgets` CRDs in different groups, a `services` CRD, one object of each, and a
 * built-in Service.
 */
const log = readFileSync(new URL('testing/first-objects.log', import.meta.url), 'utf8')
  .trim()
  .split('\n');

it('moves objects from the first release to their own groups without changing them', async () => {
  const saved = { snapshot: [], log };
  const cluster = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  const api = new TestApi(cluster);
  const listAll = () =>
    [
      '/apis/a.example.com/v1/widgets',
      '/apis/b.example.com/v1/widgets',
      '/apis/serving.example.dev/v1/services',
      '/api/v1/namespaces/default/services',
    ].map((path) => api.request('GET', path).items as Stored<Unstructured>[]);
  const lists = listAll();
  expect(lists).toMatchObject([
    [{ metadata: { name: 'one', finalizers: ['example.com/hold'] }, spec: { from: 'a' } }],
    [{ metadata: { name: 'two' }, spec: { from: 'b' } }],
    [{ metadata: { name: 'hello' }, spec: { from: 'serving' } }],
    [{ metadata: { name: 'kubernetes' } }, { metadata: { name: 'plain' } }],
  ]);
  const [written] = log.flatMap((line) => {
    const [{ key, value }] = JSON.parse(line).write.request.success;
    return key === '/registry/widgets/default/one' ? [JSON.parse(value)] : [];
  });
  const [widget] = lists[0]!;
  const { resourceVersion: _, ...metadata } = widget!.metadata;
  expect({ ...widget, metadata }).toEqual(written);
  cluster.advance(5);
  expect(listAll()).toEqual(lists);
});

it('deletes a CRD from the first release that has a string where a list belongs', async () => {
  const names = (shortNames: string) => `\\"plural\\":\\"widgets\\"${shortNames}}`;
  const malformedLog = log.map((line) =>
    line.replaceAll(names(''), names(',\\"shortNames\\":\\"wi\\"')),
  );
  const saved = { snapshot: [], log: malformedLog };
  const cluster = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  const api = new TestApi(cluster);
  const url = `${crdsPath}/widgets.b.example.com`;
  expect(api.request('GET', url)).toMatchObject({ spec: { names: { shortNames: 'wi' } } });
  expect(api.request('DELETE', url).code).toBe(200);
  expect(cluster.advance(5)).toEqual([]);
  expect(api.request('GET', url).code).toBe(404);
});
