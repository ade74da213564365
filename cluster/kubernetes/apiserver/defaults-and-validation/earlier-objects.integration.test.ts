import { readFileSync } from 'node:fs';
import { apiResources, type Stored } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

/**
 * The etcd contents of an earlier release with looser validation: objects named `old` that are now
 * invalid, the objects created from them, and namespaces.
 */
const stored = readFileSync(new URL('testing/earlier-objects.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Stored);

function typeOf(kind: string | undefined) {
  return Object.values(apiResources).find((type) => type.kind === kind)!;
}

function toLogEntry(object: Stored, i: number): string {
  const { namespace, name } = object.metadata;
  const key = ['/registry', typeOf(object.kind).resource, namespace, name]
    .filter(Boolean)
    .join('/');
  // Rename the uids, because a TestCluster numbers its own from 1.
  const value = JSON.stringify(object).replaceAll('"uid-', '"earlier-');
  const request = { compare: [], success: [{ op: 'put', key, value }], failure: [] };
  return JSON.stringify({ index: i + 1, term: 1, write: { call: 'txn', request } });
}

async function startCluster() {
  const saved = { snapshot: [], log: stored.map(toLogEntry) };
  const test = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  expect(test.advance(3)).toEqual([]);
  return { test, api: new TestApi(test) };
}

function collectionUrl(kind: string): string {
  const { apiVersion, resource, group, namespaced } = typeOf(kind);
  return `/${group ? 'apis' : 'api'}/${apiVersion}${namespaced ? '/namespaces/default' : ''}/${resource}`;
}

const mergePatch = { contentType: 'application/merge-patch+json' };

describe('a stored object that is now invalid', () => {
  const invalid = stored.filter(({ metadata }) => metadata.name === 'old');

  it.each(invalid.map(({ kind }) => kind!))(
    'can be read, updated and deleted: %s',
    async (kind) => {
      const { test, api } = await startCluster();
      const url = `${collectionUrl(kind)}/old`;
      const { code, ...object } = api.request('GET', url);
      expect(code).toBe(200);
      expect(
        api.request('POST', collectionUrl(kind), { ...object, metadata: { name: 'new' } }).code,
      ).toBe(422);
      expect(api.request('PUT', url, object)).toMatchObject({ code: 200 });
      const metadata = { labels: { seen: 'yes' } };
      expect(api.request('PATCH', url, { metadata }, mergePatch)).toMatchObject({
        code: 200,
        metadata,
      });
      expect(api.request('DELETE', `${url}?propagationPolicy=Foreground`).code).toBe(200);
      expect(test.advance(10)).toEqual([]);
      expect(api.request('GET', url).code).toBe(404);
    },
  );

  it('can be scaled, gets Pods from its template, and can be fixed', async () => {
    const { test, api } = await startCluster();
    const url = `${collectionUrl('Deployment')}/old`;
    expect(api.request('PATCH', `${url}/scale`, { spec: { replicas: 2 } }, mergePatch).code).toBe(
      200,
    );
    expect(test.advance(5)).toEqual([]);
    const names = test.pods.map(({ metadata }) => metadata.name);
    expect(names).toHaveLength(2);
    expect(names).toContain('old-3078b247c1-4xf8v');
    const fix = { spec: { template: { spec: { affinity: null } } } };
    expect(api.request('PATCH', url, fix, mergePatch).code).toBe(200);
    expect(test.advance(60)).toEqual([]);
    expect(api.request('GET', url)).toMatchObject({ status: { replicas: 2, readyReplicas: 2 } });
  });

  it('rejects an update that adds a new error', async () => {
    const { api } = await startCluster();
    const patch = { spec: { minReadySeconds: -1 } };
    expect(
      api.request('PATCH', `${collectionUrl('Deployment')}/old`, patch, mergePatch).message,
    ).toBe(
      'Deployment.apps "old" is invalid: spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0',
    );
  });
});

describe('a namespace that was stored with a finalizer in its metadata', () => {
  const urlOf = (name: string) => `/api/v1/namespaces/${name}`;

  it.each(['shop', 'leaving'])(
    'keeps it only in its spec, and waits for its contents to be deleted: %s',
    async (name) => {
      const { test, api } = await startCluster();
      if (name === 'shop') expect(api.request('DELETE', urlOf(name)).code).toBe(200);
      expect(test.advance(5)).toEqual([]);
      const { metadata, ...rest } = api.request('GET', urlOf(name));
      expect(metadata).not.toHaveProperty('finalizers');
      expect(rest).toMatchObject({
        spec: { finalizers: ['kubernetes'] },
        status: { phase: 'Terminating' },
      });
      api.request(
        'PATCH',
        `${urlOf(name)}/configmaps/kept`,
        { metadata: { finalizers: null } },
        mergePatch,
      );
      expect(test.advance(5)).toEqual([]);
      expect(api.request('GET', urlOf(name)).code).toBe(404);
    },
  );

  it.each(['leaving', 'held'])(
    'is only removed through the finalize subresource: %s',
    async (name) => {
      const { api } = await startCluster();
      const spec = { finalizers: [] };
      api.request('PATCH', urlOf(name), { metadata: { finalizers: null }, spec }, mergePatch);
      const { code, ...namespace } = api.request('GET', urlOf(name));
      expect(code).toBe(200);
      expect(api.request('PUT', `${urlOf(name)}/finalize`, { ...namespace, spec }).code).toBe(200);
      expect(api.request('GET', urlOf(name)).code).toBe(404);
    },
  );
});
