import { readFileSync } from 'node:fs';
import { apiResources, type Stored } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

/** What a version with fewer rules had in etcd: objects named `old` that are invalid now, what became of them, and namespaces. */
const stored = readFileSync(new URL('testing/earlier-objects.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Stored);

function typeOf(kind: string | undefined) {
  return Object.values(apiResources).find((type) => type.kind === kind)!;
}

function writeEntry(object: Stored, i: number): string {
  const { namespace, name } = object.metadata;
  const key = ['/registry', typeOf(object.kind).resource, namespace, name]
    .filter(Boolean)
    .join('/');
  // A TestCluster counts its uids from 1 again.
  const value = JSON.stringify(object).replaceAll('"uid-', '"earlier-');
  const request = { compare: [], success: [{ op: 'put', key, value }], failure: [] };
  return JSON.stringify({ index: i + 1, term: 1, write: { call: 'txn', request } });
}

async function open() {
  const saved = { snapshot: [], log: stored.map(writeEntry) };
  const test = new TestCluster(await loadReferences(), testAccess, undefined, saved);
  expect(test.advance(3)).toEqual([]);
  return { test, api: new TestApi(test) };
}

function collectionOf(kind: string): string {
  const { apiVersion, resource, group, namespaced } = typeOf(kind);
  return `/${group ? 'apis' : 'api'}/${apiVersion}${namespaced ? '/namespaces/default' : ''}/${resource}`;
}

const merging = { contentType: 'application/merge-patch+json' };

describe('an object that was stored and is invalid now', () => {
  const invalid = stored.filter(({ metadata }) => metadata.name === 'old');

  it.each(invalid.map(({ kind }) => kind!))(
    'can be read, changed and deleted: %s',
    async (kind) => {
      const { test, api } = await open();
      const url = `${collectionOf(kind)}/old`;
      const { code, ...object } = api.request('GET', url);
      expect(code).toBe(200);
      expect(
        api.request('POST', collectionOf(kind), { ...object, metadata: { name: 'new' } }).code,
      ).toBe(422);
      expect(api.request('PUT', url, object)).toMatchObject({ code: 200 });
      const metadata = { labels: { seen: 'yes' } };
      expect(api.request('PATCH', url, { metadata }, merging)).toMatchObject({
        code: 200,
        metadata,
      });
      expect(api.request('DELETE', `${url}?propagationPolicy=Foreground`).code).toBe(200);
      expect(test.advance(10)).toEqual([]);
      expect(api.request('GET', url).code).toBe(404);
    },
  );

  it('can be scaled, gets Pods from its template, and can be mended', async () => {
    const { test, api } = await open();
    const url = `${collectionOf('Deployment')}/old`;
    expect(api.request('PATCH', `${url}/scale`, { spec: { replicas: 2 } }, merging).code).toBe(200);
    expect(test.advance(5)).toEqual([]);
    const names = test.pods.map(({ metadata }) => metadata.name);
    expect(names).toHaveLength(2);
    expect(names).toContain('old-3078b247c1-4xf8v');
    const mended = { spec: { template: { spec: { affinity: null } } } };
    expect(api.request('PATCH', url, mended, merging).code).toBe(200);
    expect(test.advance(60)).toEqual([]);
    expect(api.request('GET', url)).toMatchObject({ status: { replicas: 2, readyReplicas: 2 } });
  });

  it('cannot get another fault', async () => {
    const { api } = await open();
    const patch = { spec: { minReadySeconds: -1 } };
    expect(api.request('PATCH', `${collectionOf('Deployment')}/old`, patch, merging).message).toBe(
      'Deployment.apps "old" is invalid: spec.minReadySeconds: Invalid value: -1: must be greater than or equal to 0',
    );
  });
});

describe('a namespace that was stored with a finalizer in its metadata', () => {
  const urlOf = (name: string) => `/api/v1/namespaces/${name}`;

  it.each(['shop', 'leaving'])(
    'has it in its spec alone, and waits for its contents: %s',
    async (name) => {
      const { test, api } = await open();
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
        merging,
      );
      expect(test.advance(5)).toEqual([]);
      expect(api.request('GET', urlOf(name)).code).toBe(404);
    },
  );

  it.each(['leaving', 'held'])('goes at `finalize`, and by no other change: %s', async (name) => {
    const { api } = await open();
    const spec = { finalizers: [] };
    api.request('PATCH', urlOf(name), { metadata: { finalizers: null }, spec }, merging);
    const { code, ...namespace } = api.request('GET', urlOf(name));
    expect(code).toBe(200);
    expect(api.request('PUT', `${urlOf(name)}/finalize`, { ...namespace, spec }).code).toBe(200);
    expect(api.request('GET', urlOf(name)).code).toBe(404);
  });
});
