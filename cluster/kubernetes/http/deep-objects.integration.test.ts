import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestApi } from '../testing/test-api.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const url = '/apis/a.example.com/v1/namespaces/default/widgets';
let api: TestApi;

beforeAll(async () => {
  api = new TestApi(new TestCluster(await loadReferences(), testAccess));
  api.createCrd('widgets.a.example.com');
});

function nest(levels: number): unknown {
  let value: unknown = 'x';
  for (let i = 0; i < levels; i++) value = { a: value };
  return value;
}

const widget = (name: string, levels: number) => ({
  apiVersion: 'a.example.com/v1',
  kind: 'Widget',
  metadata: { name },
  spec: nest(levels),
});

it('accepts an object nested 900 levels deep without excessive CPU cost', () => {
  let createdCount = 0;
  const cost = (levels: number) => {
    const before = process.cpuUsage();
    for (let i = 0; i < 5; i++)
      expect(api.request('POST', url, widget(`w-${++createdCount}`, levels)).code).toBe(201);
    return process.cpuUsage(before).user;
  };
  cost(100);
  // Field paths grow with depth. Code that processes each path in full makes this ratio about 300.
  expect(cost(900) / cost(100)).toBeLessThan(60);
  const label = { metadata: { labels: { a: 'b' } } };
  expect(api.request('PATCH', `${url}/w-${createdCount}`, label).code).toBe(200);
  expect(
    api.request('PUT', `${url}/w-${createdCount}`, api.request('GET', `${url}/w-${createdCount}`))
      .code,
  ).toBe(200);
});

it("rejects an object that is too deep, whether it's created or patched", () => {
  const tooDeep = 'exceeded max depth: objects can be nested 1000 levels deep here';
  const rejected = { code: 400, message: expect.stringContaining(tooDeep) };
  expect(api.request('POST', url, widget('deep', 1500))).toMatchObject(rejected);
  api.request('POST', url, widget('grows', 2));
  const growsUrl = `${url}/grows`;
  expect(api.request('PATCH', growsUrl, { spec: nest(1500) })).toMatchObject(rejected);
  // Each copy targets the deepest field, which doubles the depth.
  const doubling = Array.from({ length: 11 }, (_, i) => {
    return { op: 'copy', from: '/spec', path: `/spec${'/a'.repeat(2 ** (i + 1))}` };
  });
  expect(
    api.request('PATCH', growsUrl, doubling, { contentType: 'application/json-patch+json' }),
  ).toMatchObject({
    code: 422,
    message: expect.stringContaining(tooDeep),
  });
});
