import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { objectNames } from '#lifelike';
import { callAll } from '#suite';
import {
  deployments,
  expectApiError,
  expectSuccess,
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
  expectWrites,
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
    const created = expectSuccess(
      () => createRegistry().create(web()),
      "Rules 2 and 3: web doesn't exist yet, and create throws 409 if your #write returns undefined",
    );
    expect(
      created,
      'Rule 3: create returns what your #write returns. etcd starts at revision 1, so this transaction has revision 2',
    ).toEqual({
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
    expect(
      registry.get('default', 'web'),
      '`web` was written at revision 2, and `b` at revision 3',
    ).toEqual(created);
    expect(
      registry.get('default', 'b'),
      '`web` was written at revision 2, and `b` at revision 3',
    ).toEqual(second);
  });

  it("throws 404 for an object that doesn't exist (rule 1)", () => {
    const registry = createRegistry();
    registry.create(web());
    const error = expectApiError(
      () => registry.get('other', 'web'),
      'NotFound',
      'web exists only in the namespace default',
    );
    expect(error.message, "Compared: the error's message").toBe('deployments.apps "web" not found');
    expectApiError(
      () => registry.get('default', 'we'),
      'NotFound',
      'web exists, but nothing is named `we`',
    );
  });

  it('writes an object once, to its own key (rule 2)', () => {
    const registry = createRegistry();
    registry.create(web());
    expect(storedAt(webKey), `Compared: the value at ${webKey}`).toEqual({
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
    expectWrites(1, 'A create takes one write');
  });

  it('reads from etcd on every get, because other clients write there too (rule 1)', () => {
    const registry = createRegistry();
    registry.create(web());
    concurrentWrite(webKey, relabel('others'))();
    expect(
      registry.get('default', 'web').metadata,
      'Another client added a label at revision 3. Compared: the metadata that get returned',
    ).toMatchObject({
      labels: { by: 'others' },
      resourceVersion: '3',
    });
    etcd.deleteRange(webKey);
    concurrentWrite(webKey, () => web(1, { uid: 'u2' }))();
    concurrentWrite(webKey, relabel('others'))();
    expect(
      registry.get('default', 'web').metadata,
      'Another client deleted web, recreated it and changed it at revision 6. Compared: the metadata that get returned',
    ).toMatchObject({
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
    expect(
      created.map(({ metadata }) => metadata.namespace),
      'Rule 3. Compared: the namespaces of the three created objects',
    ).toEqual(['a', 'b', 'default']);
    expect(
      registry.get('b', 'web').metadata.uid,
      'The namespaces `a`, `b` and `default` each have a `web`, with the uids u1, u2 and u3. Compared: the uid that get returned',
    ).toBe('u2');
  });

  it('keeps objects with similar names separate (rules 1 and 2)', () => {
    const registry = createRegistry();
    const names = [...objectNames, 'w'.repeat(252)];
    const created = createAll(registry, ...names.map((name) => named(name)));
    const found = callAll(
      names.map((name) => ({ on: registry, method: 'get', args: ['default', name] })),
    );
    for (const [i, object] of created.entries())
      expect(found[i], 'The test created this object and others with similar names').toEqual(
        object,
      );
  });

  it('uses the name in the key unchanged, including capitals and colons (rules 1 and 2)', () => {
    const registry = createRegistry();
    const name = 'system:Web.v1';
    const created = registry.create(named(name));
    expect(
      storedAt(`/registry/deployments/default/${name}`),
      `Rule 2. Compared: the value at /registry/deployments/default/${name}`,
    ).toMatchObject({ metadata: { name } });
    expect(registry.get('default', name), 'Rule 1').toEqual(created);
  });

  it("doesn't report an etcd failure as 404 (rule 1)", () => {
    const registry = createRegistry();
    registry.create(web());
    rawEtcd.failNextRequest(new Error('etcdserver: request timed out'));
    expect(
      errorCodeOf(() => registry.get('default', 'web')),
      'web exists, but the request to etcd timed out. Compared: the code of the ApiError that get threw',
    ).not.toBe(404);
  });

  it("doesn't report an etcd failure as AlreadyExists (rule 3)", () => {
    const registry = createRegistry();
    rawEtcd.failNextRequest(new Error('etcdserver: request timed out'));
    expect(
      errorCodeOf(() => registry.create(web())),
      'The request to etcd timed out. create throws 409 if your #write returns undefined. Compared: the code of the ApiError that create threw',
    ).not.toBe(409);
  });

  it('omits the namespace from the keys of a cluster-scoped resource (rules 1 and 2)', () => {
    const registry = createRegistry(nodes);
    createAll(registry, named('n1'), named('n2', undefined, 'dropped'));
    expect(
      registry.get('', 'n1').metadata,
      'Nodes have no namespace. Compared: the metadata that get returned',
    ).toEqual({
      name: 'n1',
      uid: 'u1',
      generation: 1,
      resourceVersion: '2',
      creationTimestamp: '2025-01-01T00:00:00Z',
    });
    expect(
      Object.keys(registry.get('', 'n2').metadata),
      "Nodes have no namespace. Compared: the fields in n2's metadata",
    ).not.toContain('namespace');
    expect(
      storedAt('/registry/nodes/n2').kind,
      'Rule 2. Compared: the kind of the object at /registry/nodes/n2',
    ).toBe('Node');
  });

  it('throws 409 for a second create with the same name, and keeps the first object (rules 2 and 3)', () => {
    const registry = createRegistry();
    const first = registry.create(web(1));
    const error = expectApiError(
      () => registry.create(web(9)),
      'AlreadyExists',
      () =>
        `Rule ${rawEtcd.revision > 2 ? 2 : 3}: web already exists, so #write(web, 0) must write nothing and return undefined, which makes create throw`,
    );
    expect(error.message, "Compared: the error's message").toBe(
      'deployments.apps "web" already exists',
    );
    expect(
      registry.get('default', 'web'),
      'Rule 2: The second create was rejected, so it must not change web',
    ).toEqual(first);
    expectWrites(1, 'Rule 2: Only the first of the two creates may write');
  });

  it('never overwrites an object that another client created first (rule 2)', () => {
    const registry = createRegistry();
    rawEtcd.beforeNextTxn(() => etcd.put(webKey, '{"metadata":{"name":"web"},"mine":true}'));
    expectApiError(
      () => registry.create(web()),
      'AlreadyExists',
      'Another client creates web just before your transaction reaches etcd',
    );
    expect(
      storedAt(webKey),
      'Another client created web first, with mine: true. Compared: the object in etcd',
    ).toMatchObject({ mine: true });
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
        'AlreadyExists',
        'Rule 2: Another client creates web just before your transaction, and deletes it if you send a second one',
      );
    }
  });

  it("returns the create's own revision, not the next write's (rule 3)", () => {
    const registry = createRegistry();
    rawEtcd.afterNextResponse(concurrentWrite(webKey, relabel('others')));
    const { metadata } = registry.create(web());
    const message = 'Another client writes web, at revision 3, right after your transaction';
    const { resourceVersion, labels } = metadata;
    expect(
      { resourceVersion, labels },
      `${message}. Compared: the metadata that create returned`,
    ).toEqual({ resourceVersion: '2' });
  });

  it('lets a create retry with a new generated name (rule 3)', () => {
    const registry = createRegistry(deployments, { random: scriptedRandom(0, 0, 0, 1) });
    const generate = { metadata: { generateName: 'w-' } };
    const created = expectSuccess(
      () => createAll(registry, generate, generate),
      'The name w-bbbbb is taken. If your #write returns undefined, create tries another name',
    );
    expect(
      created.map(({ metadata }) => metadata.name),
      'The second create tries the taken name w-bbbbb first, and moves on if your #write returns undefined. Compared: the names of the two created objects',
    ).toEqual(['w-bbbbb', 'w-cbbbb']);
  });
}

/** Returns the code of the ApiError that a call throws, or undefined for any other outcome. */
function errorCodeOf(call: () => unknown): number | undefined {
  try {
    call();
  } catch (error) {
    if (error instanceof ApiError) return error.code;
  }
  return undefined;
}
