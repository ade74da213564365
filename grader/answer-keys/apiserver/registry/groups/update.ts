import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, callAll, countLeft } from '#suite';
import {
  catchApiError,
  deployments,
  expectApiError,
  named,
  nodes,
  pods,
  web,
  webKey,
} from '../fixtures.ts';
import { SingleKeyEtcd } from '../single-key-etcd.ts';
import {
  createAll,
  createRegistry,
  createRegistryOn,
  createRegistryWithWeb,
  etcd,
  seed,
} from './harness.ts';

/**
 * Tests which updates and deletes are rejected, and which ones skip the write (rules 4 and 5 in the
 * exercise's brief.md). `web(n)` is a Deployment with n replicas, and `seed` stores objects
 * directly in etcd. The first write gets resourceVersion 2, and uids count up from `u1`.
 */
export function testUpdate(): void {
  it('writes an update once, and returns it from get (rules 5 and 6)', () => {
    const { registry } = createRegistryWithWeb();
    const updated = registry.update(web(1, { labels: { c: '3' } }));
    expect(updated.metadata).toEqual({
      name: 'web',
      namespace: 'default',
      uid: 'u1',
      generation: 1,
      resourceVersion: '3',
      creationTimestamp: '2025-01-01T00:00:00Z',
      labels: { c: '3' },
    });
    expect(registry.get('default', 'web')).toEqual(updated);
    expect(etcd.revision, "etcd's revision after one update").toBe(3);
  });

  it("throws 404 when updating an object that doesn't exist (rule 4)", () => {
    const { registry } = createRegistryWithWeb();
    expectApiError(() => registry.update(named('b')), 'NotFound', 'update of b');
    expectApiError(() => registry.update(web(2, { namespace: 'x' })), 'NotFound', 'web in x');
    expect(etcd.revision, "etcd's revision").toBe(2);
  });

  it('identifies the object by its namespace and name (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    seed(named('web', {}, 'x'), named('b'));
    registry.update({ ...web(7), metadata: { name: 'web', namespace: 'x' } });
    expect(registry.get('x', 'web').spec, 'web in x').toEqual({ replicas: 7 });
    expect(registry.get('default', 'web'), 'web in default').toEqual(first);
    registry.update(web(8, { namespace: '' }));
    expect(registry.get('default', 'web').spec, 'web in default').toEqual({ replicas: 8 });
  });

  it('updates and deletes an object that has no namespace (rules 4 and 6)', () => {
    const registry = createRegistry(nodes);
    registry.create(named('n1'));
    registry.update(named('n1', { zone: 'a' }));
    expect(registry.get('', 'n1').metadata.labels, "n1's labels").toEqual({ zone: 'a' });
    registry.delete('', 'n1');
    expectApiError(() => registry.get('', 'n1'), 'NotFound', 'get after the delete');
  });

  it("uses the object's own resourceVersion, whatever else etcd has written (rules 4 to 6)", () => {
    const { registry, first } = createRegistryWithWeb();
    seed(named('b'));
    expect(registry.update(first), 'An update that changes nothing').toEqual(first);
    const { metadata } = registry.update({ ...first, spec: { replicas: 2 } });
    expect(metadata.resourceVersion, 'web was at 2, and etcd at 3').toBe('4');
  });

  it("throws 409 for a resourceVersion that's too new (rule 4)", () => {
    const { registry } = createRegistryWithWeb();
    seed(named('b'));
    expectApiError(
      () => registry.update(web(2, { resourceVersion: '3' })),
      'Conflict',
      'update from version 3, while web is at 2',
    );
  });

  it('throws 409 Conflict for a stale resourceVersion and writes nothing (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    const second = registry.update({ ...first, spec: { replicas: 2 } });
    const error = catchApiError(
      () => registry.update({ ...first, spec: {} }),
      'update from version 2',
    );
    expect([error.reason, error.message]).toEqual([
      'Conflict',
      'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again',
    ]);
    expect(registry.get('default', 'web')).toEqual(second);
  });

  it('checks no preconditions if an update has no resourceVersion or uid (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update({ ...first, spec: { replicas: 2 } });
    const updated = registry.update(web(3, { resourceVersion: '', uid: '' }));
    expect(updated).toMatchObject({ spec: { replicas: 3 }, metadata: { resourceVersion: '4' } });
  });

  it('throws 409 for a different uid, which means a different object with the same name (rule 4)', () => {
    const { registry } = createRegistryWithWeb();
    etcd.deleteRange(webKey);
    const [second] = seed(web());
    expectApiError(
      () => registry.update(web(5, { uid: 'u1' })),
      ...(['Conflict', "update with the previous web's uid"] as const),
    );
    expect(registry.update(web(5, { uid: 'u2' })).metadata.uid).toBe('u2');
    expect(second?.metadata.uid).toBe('u2');
  });

  it("throws 409 for a stale object even if it's unchanged or invalid (rule 4)", () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update({ ...first, spec: { replicas: 2 } });
    const stale = { ...registry.get('default', 'web') };
    stale.metadata = { ...stale.metadata, resourceVersion: '2' };
    expectApiError(() => registry.update(stale), 'Conflict', 'Stale and unchanged');
    const strict = createRegistry({
      ...deployments,
      validate: (_object, old) =>
        old ? [{ type: 'FieldValueForbidden', field: 'spec', detail: 'always' }] : [],
    });
    strict.create(web());
    expectApiError(
      () => strict.update(web(2, { resourceVersion: '1' })),
      ...(['Conflict', 'Stale and invalid'] as const),
    );
  });

  it('skips the write if an update changes nothing (rule 5)', () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update(first);
    const why = "An update that changes nothing isn't written. etcd's revision";
    expect(etcd.revision, why).toBe(2);
    const same = [
      { ...first, metadata: { ...first.metadata, resourceVersion: '' } },
      { spec: { replicas: 1 }, metadata: { ...first.metadata, finalizers: [] } },
    ];
    const calls = same.map((object) => ({ on: registry, method: 'update', args: [object] }));
    for (const result of callAll(calls))
      expect(result, 'An update that changes nothing returns the stored object').toEqual(first);
    expect(etcd.revision, "etcd's revision").toBe(2);
  });

  it('writes a change to any part of the object (rule 5)', () => {
    const { registry, first } = createRegistryWithWeb();
    const { resourceVersion: _, ...metadata } = first.metadata;
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u9' };
    const changes = {
      labels: { a: '2' },
      annotations: { b: '3' },
      ownerReferences: [owner],
      finalizers: ['x/y'],
    };
    // The updates are cumulative, so each one differs from the stored object in only one field.
    const updates = Object.entries(changes).map(([field, value]) => {
      Object.assign(metadata, { [field]: value });
      return { ...first, metadata: { ...metadata } };
    });
    const results = callAll(
      updates.map((object) => ({ on: registry, method: 'update', args: [object] })),
    ) as Stored<Unstructured>[];
    const names = Object.keys(changes);
    const versions = results.map(({ metadata }, i) => [names[i], metadata.resourceVersion]);
    expect(Object.fromEntries(versions), 'The version after changing each part').toEqual({
      labels: '3',
      annotations: '4',
      ownerReferences: '5',
      finalizers: '6',
    });
  });

  it('writes a second delete only if it shortens the grace period (rules 5 and 6)', () => {
    const registry = createRegistry(pods);
    registry.create(named('p'));
    const remove = (options = {}) => registry.delete('default', 'p', options)?.metadata;
    const first = { deletionGracePeriodSeconds: 20, generation: 2, resourceVersion: '3' };
    expect(remove({ gracePeriodSeconds: 20 }), 'The first delete').toMatchObject(first);
    expect(remove(), 'A delete with no grace period').toMatchObject(first);
    expect(remove({ gracePeriodSeconds: 30 }), 'A delete with a longer grace period').toMatchObject(
      first,
    );
    expect(registry.update(named('p')).metadata, 'An update that changes nothing').toMatchObject(
      first,
    );
    expect(
      remove({ gracePeriodSeconds: 10 }),
      'A delete with a shorter grace period',
    ).toMatchObject({
      deletionGracePeriodSeconds: 10,
      generation: 2,
      resourceVersion: '4',
    });
  });

  it("checks a delete's uid and resourceVersion preconditions (rule 4)", () => {
    const registry = createRegistry();
    const [created] = createAll(registry, web(), named('b'));
    const deleteWith = (preconditions: object) => () =>
      registry.delete('default', 'web', { preconditions });
    expectApiError(deleteWith({ uid: 'u2' }), 'Conflict', "Another object's uid");
    expectApiError(deleteWith({ resourceVersion: '3' }), 'Conflict', 'A different resourceVersion');
    expectApiError(
      deleteWith({ uid: 'u1', resourceVersion: '1' }),
      'Conflict',
      'One of the two is wrong',
    );
    expectApiError(
      deleteWith({ uid: 'u2', resourceVersion: '2' }),
      'Conflict',
      'The other one is wrong',
    );
    expect(registry.get('default', 'web')).toEqual(created);
    expect(deleteWith({ uid: 'u1', resourceVersion: '2' })()).toBeUndefined();
  });
}

/** Tests that the registry doesn't leak memory, since it runs for months (rule 3). */
export function testNoLeak(): void {
  it('keeps no objects in the registry itself (rule 3)', () => {
    const times = 25;
    const calls = Array.from({ length: times }, (_, i) => `web-${i}`).flatMap((name) => [
      ['create', named(name)] as const,
      ['delete', 'default', name] as const,
    ]);
    const retainedCount = countLeft(createRegistryOn(new SingleKeyEtcd(), deployments), calls, 1);
    attachCalls(() => [
      `for (let i = 0; i < ${times}; i++) {
  registry.create({ metadata: { name: 'web-' + i } });
  registry.delete('default', 'web-' + i);
}`,
    ]);
    const retained =
      retainedCount < times ? 'little' : `a map, a set or an array of ${retainedCount}`;
    expect(retained, 'What the registry still holds').toBe('little');
  });
}
