import { ApiError } from 'course/kit';
import { expect, it } from 'vitest';
import { objectNames } from '#lifelike';
import { callAll } from '#suite';
import { deployments, expectRefused, named, nodes, refused, web, webKey } from '../world.ts';
import { createAll, draws, etcd, hidden, others, registryOf, relabel, storedAt } from './set-up.ts';

/** Rules 1 to 3. */
export function createAndGet(): void {
  it('a create stores the object and gives its resourceVersion (rules 2 and 3)', () => {
    const created = registryOf().create(web());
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

  it('get gives what was stored, with the revision of its last write (rule 1)', () => {
    const registry = registryOf();
    const [created, second] = createAll(registry, web(), named('b'));
    expect(registry.get('default', 'web')).toEqual(created);
    expect(registry.get('default', 'b'), 'An object that was created later').toEqual(second);
  });

  it('an object that does not exist is 404 (rule 1)', () => {
    const registry = registryOf();
    registry.create(web());
    const error = refused(() => registry.get('other', 'web'), 'get in another namespace');
    expect([error.reason, error.message]).toEqual(['NotFound', 'deployments.apps "web" not found']);
    expectRefused(() => registry.get('default', 'we'), 'NotFound', 'get of we, while web exists');
  });

  it('an object is written once, to its own key (rule 2)', () => {
    const registry = registryOf();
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
    expect(etcd.revision, 'Revision of etcd after one create').toBe(2);
  });

  it('get reads etcd each time, because others write there too (rule 1)', () => {
    const registry = registryOf();
    registry.create(web());
    others(webKey, relabel('others'))();
    expect(registry.get('default', 'web').metadata).toMatchObject({
      labels: { by: 'others' },
      resourceVersion: '3',
    });
    etcd.deleteRange(webKey);
    others(webKey, () => web(1, { uid: 'u2' }))();
    others(webKey, relabel('others'))();
    expect(registry.get('default', 'web').metadata, 'Others have made web again').toMatchObject({
      uid: 'u2',
      resourceVersion: '6',
    });
  });

  it('the same name in two namespaces is two objects (rules 1 and 2)', () => {
    const registry = registryOf();
    const created = createAll(
      registry,
      ...[named('web', {}, 'a'), named('web', {}, 'b'), web(1, { namespace: '' })],
    );
    expect(created.map(({ metadata }) => metadata.namespace)).toEqual(['a', 'b', 'default']);
    expect(registry.get('b', 'web').metadata.uid, 'uid of web in b').toBe('u2');
  });

  it('names that are alike are different objects (rules 1 and 2)', () => {
    const registry = registryOf();
    const names = [...objectNames, 'w'.repeat(252)];
    const created = createAll(registry, ...names.map((name) => named(name)));
    const found = callAll(
      names.map((name) => ({ on: registry, method: 'get', args: ['default', name] })),
    );
    expect(found).toEqual(created);
  });

  it('the name is in the key as it is, with capitals and colons (rules 1 and 2)', () => {
    const registry = registryOf();
    const name = 'system:Web.v1';
    const created = registry.create(named(name));
    expect(storedAt(`/registry/deployments/default/${name}`)).toMatchObject({ metadata: { name } });
    expect(registry.get('default', name)).toEqual(created);
  });

  it('an object that exists is not 404, even if etcd fails (rule 1)', () => {
    const registry = registryOf();
    registry.create(web());
    hidden.fails(new Error('etcdserver: request timed out'));
    let isMissing = false;
    try {
      registry.get('default', 'web');
    } catch (error) {
      isMissing = error instanceof ApiError && error.code === 404;
    }
    expect(isMissing, 'Does get say that web does not exist?').toBe(false);
  });

  it('a name is not taken just because etcd fails (rule 3)', () => {
    const registry = registryOf();
    hidden.fails(new Error('etcdserver: request timed out'));
    let isTaken = false;
    try {
      registry.create(web());
    } catch (error) {
      isTaken = error instanceof ApiError && error.code === 409;
    }
    expect(isTaken, 'etcd has thrown an error. Does create say that web exists?').toBe(false);
  });

  it('a resource without namespaces has keys without them (rules 1 and 2)', () => {
    const registry = registryOf(nodes);
    createAll(registry, named('n1'), named('n2', undefined, 'dropped'));
    expect(registry.get('', 'n1').metadata).toEqual({
      name: 'n1',
      uid: 'u1',
      generation: 1,
      resourceVersion: '2',
      creationTimestamp: '2025-01-01T00:00:00Z',
    });
    expect(Object.keys(registry.get('', 'n2').metadata)).not.toContain('namespace');
    expect(storedAt('/registry/nodes/n2').kind, 'What is at /registry/nodes/n2').toBe('Node');
  });

  it('a second create of the same name is 409, and the first object stays (rules 2 and 3)', () => {
    const registry = registryOf();
    const first = registry.create(web(1));
    const error = refused(() => registry.create(web(9)), 'A second create of web');
    expect([error.reason, error.message]).toEqual([
      'AlreadyExists',
      'deployments.apps "web" already exists',
    ]);
    expect(registry.get('default', 'web')).toEqual(first);
    expect(etcd.revision, 'Revision of etcd after one create and a refusal').toBe(2);
  });

  it('a create never replaces the object of a faster client (rule 2)', () => {
    const registry = registryOf();
    hidden.meanwhile(() => etcd.put(webKey, '{"metadata":{"name":"web"},"mine":true}'));
    expectRefused(() => registry.create(web()), 'AlreadyExists', 'web was created meanwhile');
    expect(storedAt(webKey), 'What the other one stored').toMatchObject({ mine: true });
  });

  it('a write asks etcd once, even if the key is free a moment later (rule 3)', () => {
    for (const metadata of [{}, { generateName: 'w-' }]) {
      const registry = registryOf();
      hidden.meanwhile(
        () => etcd.put(webKey, '{"metadata":{"name":"web"}}'),
        () => etcd.deleteRange(webKey),
      );
      expectRefused(
        () => registry.create(web(1, metadata)),
        ...(['AlreadyExists', 'web existed when the transaction arrived'] as const),
      );
    }
  });

  it('a create gives its own revision, not that of the next write (rule 3)', () => {
    const registry = registryOf();
    hidden.thereupon(others(webKey, relabel('others')));
    const { metadata } = registry.create(web());
    const what = 'Another client writes web, at revision 3, right after your transaction';
    expect([metadata.resourceVersion, metadata.labels], what).toEqual(['2', undefined]);
  });

  it('a create with a generated name can try again (rule 3)', () => {
    const registry = registryOf(deployments, { random: draws(0, 0, 0, 1) });
    const generate = { metadata: { generateName: 'w-' } };
    const created = createAll(registry, generate, generate);
    expect(created.map(({ metadata }) => metadata.name)).toEqual(['w-bbbbb', 'w-cbbbb']);
  });
}
