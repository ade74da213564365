import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { objectNames } from '#lifelike';
import { callAll } from '#suite';
import {
  catchApiError,
  deployments,
  expectApiError,
  named,
  nodes,
  web,
  webKey,
} from '../fixtures.ts';
import {
  concurrentWrite,
  createAll,
  createRegistry,
  etcd,
  rawEtcd,
  relabel,
  scriptedRandom,
  storedAt,
} from './harness.ts';

/**
 * Tests creating and reading objects in the learner's registry, the apiserver's storage layer
 * (rules 1 to 3 in the exercise's brief.md). etcd starts at revision 1, so the first write gets
 * resourceVersion 2. `rawEtcd` injects failures and other clients' writes.
 */
export function testCreateAndGet(): void {
  it('stores a new object and returns its resourceVersion (rules 2 and 3)', () => {
    const created = createRegistry().create(web());
    expect(created).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'u1',
        generation: 1,
        creationTimestamp: '2025-01-01T00:00:00Z',
        resourceVersion: '2',
      },
      spec: { replicas: 1 },
    });
  });

  it('gets the stored object, with the revision of its last write (rule 1)', () => {
    const registry = createRegistry();
    const [created, second] = createAll(registry, web(), named('b'));
    expect(registry.get('default', 'web')).toEqual(created);
    expect(registry.get('default', 'b'), 'An object that was created later').toEqual(second);
  });

  it("throws 404 for an object that doesn't exist (rule 1)", () => {
    const registry = createRegistry();
    registry.create(web());
    const error = catchApiError(() => registry.get('other', 'web'), 'get in another namespace');
    expect([error.reason, error.message]).toEqual(['NotFound', 'deployments.apps "web" not found']);
    expectApiError(
      () => registry.get('default', 'we'),
      'NotFound',
      'get of we, when only web exists',
    );
  });

  it('writes an object once, to its own key (rule 2)', () => {
    const registry = createRegistry();
    registry.create(web());
    expect(storedAt(webKey)).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'u1',
        generation: 1,
        creationTimestamp: '2025-01-01T00:00:00Z',
      },
      spec: { replicas: 1 },
    });
    expect(etcd.revision, "etcd's revision after one create").toBe(2);
  });

  it('reads from etcd on every get, because other clients write there too (rule 1)', () => {
    const registry = createRegistry();
    registry.create(web());
    concurrentWrite(webKey, relabel('others'))();
    expect(registry.get('default', 'web').metadata).toMatchObject({
      labels: { by: 'others' },
      resourceVersion: '3',
    });
    etcd.deleteRange(webKey);
    concurrentWrite(webKey, () => web(1, { uid: 'u2' }))();
    concurrentWrite(webKey, relabel('others'))();
    expect(registry.get('default', 'web').metadata, 'Another client recreated web').toMatchObject({
      uid: 'u2',
      resourceVersion: '6',
    });
  });

  it('keeps same-named objects in two namespaces separate (rules 1 and 2)', () => {
    const registry = createRegistry();
    const created = createAll(
      registry,
      ...[named('web', {}, 'a'), named('web', {}, 'b'), web(1, { namespace: '' })],
    );
    expect(created.map(({ metadata }) => metadata.namespace)).toEqual(['a', 'b', 'default']);
    expect(registry.get('b', 'web').metadata.uid, 'uid of web in b').toBe('u2');
  });

  it('keeps objects with similar names separate (rules 1 and 2)', () => {
    const registry = createRegistry();
    const names = [...objectNames, 'w'.repeat(252)];
    const created = createAll(registry, ...names.map((name) => named(name)));
    const found = callAll(
      names.map((name) => ({ on: registry, method: 'get', args: ['default', name] })),
    );
    expect(found).toEqual(created);
  });

  it('uses the name in the key unchanged, including capitals and colons (rules 1 and 2)', () => {
    const registry = createRegistry();
    const name = 'system:Web.v1';
    const created = registry.create(named(name));
    expect(storedAt(`/registry/deployments/default/${name}`)).toMatchObject({ metadata: { name } });
    expect(registry.get('default', name)).toEqual(created);
  });

  it("doesn't report an etcd failure as 404 (rule 1)", () => {
    const registry = createRegistry();
    registry.create(web());
    rawEtcd.failNextRequest(new Error('etcdserver: request timed out'));
    let isMissing = false;
    try {
      registry.get('default', 'web');
    } catch (error) {
      isMissing = error instanceof ApiError && error.code === 404;
    }
    expect(isMissing, "Does get claim that web doesn't exist?").toBe(false);
  });

  it("doesn't report an etcd failure as AlreadyExists (rule 3)", () => {
    const registry = createRegistry();
    rawEtcd.failNextRequest(new Error('etcdserver: request timed out'));
    let isTaken = false;
    try {
      registry.create(web());
    } catch (error) {
      isTaken = error instanceof ApiError && error.code === 409;
    }
    expect(isTaken, 'etcd threw an error. Does create claim that web exists?').toBe(false);
  });

  it('omits the namespace from the keys of a cluster-scoped resource (rules 1 and 2)', () => {
    const registry = createRegistry(nodes);
    createAll(registry, named('n1'), named('n2', undefined, 'dropped'));
    expect(registry.get('', 'n1').metadata).toEqual({
      name: 'n1',
      uid: 'u1',
      generation: 1,
      resourceVersion: '2',
      creationTimestamp: '2025-01-01T00:00:00Z',
    });
    expect(Object.keys(registry.get('', 'n2').metadata)).not.toContain('namespace');
    expect(storedAt('/registry/nodes/n2').kind, 'The value at /registry/nodes/n2').toBe('Node');
  });

  it('throws 409 for a second create with the same name, and keeps the first object (rules 2 and 3)', () => {
    const registry = createRegistry();
    const first = registry.create(web(1));
    const error = catchApiError(() => registry.create(web(9)), 'A second create of web');
    expect([error.reason, error.message]).toEqual([
      'AlreadyExists',
      'deployments.apps "web" already exists',
    ]);
    expect(registry.get('default', 'web')).toEqual(first);
    expect(etcd.revision, "etcd's revision after one create and one rejected create").toBe(2);
  });

  it('never overwrites an object that another client created first (rule 2)', () => {
    const registry = createRegistry();
    rawEtcd.beforeNextTxn(() => etcd.put(webKey, '{"metadata":{"name":"web"},"mine":true}'));
    expectApiError(
      () => registry.create(web()),
      'AlreadyExists',
      'web was created in the meantime',
    );
    expect(storedAt(webKey), 'What the other client stored').toMatchObject({ mine: true });
  });

  it('sends one transaction per write, even if the key is free a moment later (rule 3)', () => {
    for (const metadata of [{}, { generateName: 'w-' }]) {
      const registry = createRegistry();
      rawEtcd.beforeNextTxn(
        () => etcd.put(webKey, '{"metadata":{"name":"web"}}'),
        () => etcd.deleteRange(webKey),
      );
      expectApiError(
        () => registry.create(web(1, metadata)),
        ...(['AlreadyExists', 'web existed when the transaction arrived'] as const),
      );
    }
  });

  it("returns the create's own revision, not the next write's (rule 3)", () => {
    const registry = createRegistry();
    rawEtcd.afterNextResponse(concurrentWrite(webKey, relabel('others')));
    const { metadata } = registry.create(web());
    const message = 'Another client writes web, at revision 3, right after your transaction';
    expect([metadata.resourceVersion, metadata.labels], message).toEqual(['2', undefined]);
  });

  it('lets a create retry with a new generated name (rule 3)', () => {
    const registry = createRegistry(deployments, { random: scriptedRandom(0, 0, 0, 1) });
    const generate = { metadata: { generateName: 'w-' } };
    const created = createAll(registry, generate, generate);
    expect(created.map(({ metadata }) => metadata.name)).toEqual(['w-bbbbb', 'w-cbbbb']);
  });
}
