import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, callAll, countLeft } from '#suite';
import {
  deployments,
  expectApiError,
  expectSuccess,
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
  expectWrites,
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
    const updated = expectSuccess(
      () => registry.update(web(1, { labels: { c: '3' } })),
      'Rules 4 and 6: web exists, and the update has no uid or resourceVersion',
    );
    expect(
      updated.metadata,
      'Rules 6 and 5: The update replaces the labels and annotations of web, which was at version 2, so #write returns version 3. Compared: the metadata that update returned',
    ).toEqual({
      name: 'web',
      namespace: 'default',
      uid: 'u1',
      generation: 1,
      resourceVersion: '3',
      creationTimestamp: '2025-01-01T00:00:00Z',
      labels: { c: '3' },
    });
    expect(registry.get('default', 'web'), 'Rule 6: get must return what update returned').toEqual(
      updated,
    );
    expectWrites(2, 'Rule 6: The test stored web, and the update takes one more write');
  });

  it("throws 404 when updating an object that doesn't exist (rule 4)", () => {
    const { registry } = createRegistryWithWeb();
    expectApiError(() => registry.update(named('b')), 'NotFound', 'Nothing is named `b`');
    expectApiError(
      () => registry.update(web(2, { namespace: 'x' })),
      'NotFound',
      'web exists only in the namespace default',
    );
    expectWrites(1, 'The test stored web, and both updates were rejected');
  });

  it('identifies the object by its namespace and name (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    seed(named('web', {}, 'x'), named('b'));
    registry.update({ ...web(7), metadata: { name: 'web', namespace: 'x' } });
    expect(
      registry.get('x', 'web').spec,
      'The test updated x/web. Compared: the spec that get returned',
    ).toEqual({ replicas: 7 });
    expect(registry.get('default', 'web'), 'The test updated x/web, but not default/web').toEqual(
      first,
    );
    registry.update(web(8, { namespace: '' }));
    expect(
      registry.get('default', 'web').spec,
      "An update with the namespace '' is for default/web. Compared: the spec that get returned",
    ).toEqual({ replicas: 8 });
  });

  it("throws 409 for a resourceVersion that's too new (rule 4)", () => {
    const { registry } = createRegistryWithWeb();
    seed(named('b'));
    expectApiError(
      () => registry.update(web(2, { resourceVersion: '3' })),
      'Conflict',
      'The update is for resourceVersion 3, but web is at 2',
    );
  });

  it('throws 409 Conflict for a stale resourceVersion and writes nothing (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    const note =
      "The first update is the ordinary case, not a stale one: it has the stored uid 'u1' and resourceVersion '2'";
    const second = expectSuccess(() => registry.update({ ...first, spec: { replicas: 2 } }), note);
    const error = expectApiError(
      () => registry.update({ ...first, spec: {} }),
      'Conflict',
      'The update is for resourceVersion 2, but web is at 3',
    );
    expect(error.message, "Compared: the error's message").toBe(
      'Operation cannot be fulfilled on deployments.apps "web": the object has been modified; please apply your changes to the latest version and try again',
    );
    expect(
      registry.get('default', 'web'),
      'The second update was rejected, so it must not change web',
    ).toEqual(second);
  });

  it('checks no preconditions if an update has no resourceVersion or uid (rule 4)', () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update({ ...first, spec: { replicas: 2 } });
    const updated = expectSuccess(
      () => registry.update(web(3, { resourceVersion: '', uid: '' })),
      "The update's uid and resourceVersion are both empty",
    );
    expect(updated).toMatchObject({ spec: { replicas: 3 }, metadata: { resourceVersion: '4' } });
  });

  it('throws 409 for a different uid, which means a different object with the same name (rule 4)', () => {
    const { registry } = createRegistryWithWeb();
    etcd.deleteRange(webKey);
    const [second] = seed(web());
    expectApiError(
      () => registry.update(web(5, { uid: 'u1' })),
      'Conflict',
      'The update is for the uid u1, but web was recreated as u2',
    );
    const note = 'This is the ordinary case: the second update is for the stored uid, u2';
    expect(
      expectSuccess(() => registry.update(web(5, { uid: 'u2' })), note).metadata.uid,
      `${note}. Compared: the uid that update returned`,
    ).toBe('u2');
    expect(second?.metadata.uid, 'Compared: the uid of the recreated web').toBe('u2');
  });

  it("throws 409 for a stale object even if it's unchanged or invalid (rule 4)", () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update({ ...first, spec: { replicas: 2 } });
    const stale = { ...registry.get('default', 'web') };
    stale.metadata = { ...stale.metadata, resourceVersion: '2' };
    expectApiError(
      () => registry.update(stale),
      'Conflict',
      "The update changes nothing, but it's for resourceVersion 2, and web is at 3",
    );
    const strict = createRegistry({
      ...deployments,
      validate: (_object, old) =>
        old ? [{ type: 'FieldValueForbidden', field: 'spec', detail: 'always' }] : [],
    });
    strict.create(web());
    expectApiError(
      () => strict.update(web(2, { resourceVersion: '1' })),
      'Conflict',
      'The update is for resourceVersion 1, but web is at 2. Calling next throws Invalid',
    );
  });

  it('skips the write if an update changes nothing (rule 5)', () => {
    const { registry, first } = createRegistryWithWeb();
    registry.update(first);
    expectWrites(1, 'The test stored web, and the update changes nothing');
    const same = [
      { ...first, metadata: { ...first.metadata, resourceVersion: '' } },
      { spec: { replicas: 1 }, metadata: { ...first.metadata, finalizers: [] } },
    ];
    const calls = same.map((object) => ({ on: registry, method: 'update', args: [object] }));
    for (const result of callAll(calls))
      expect(
        result,
        'The new object equals the stored one according to deepEqual, so the stored one is returned',
      ).toEqual(first);
    expectWrites(1, 'The test stored web, and no update changes anything according to deepEqual');
  });

  it("uses the object's own resourceVersion, whatever else etcd has written (rules 4 to 6)", () => {
    const { registry, first } = createRegistryWithWeb();
    seed(named('b'));
    expect(
      registry.update(first),
      'Rule 5: The update changes nothing, so web stays at version 2',
    ).toEqual(first);
    const { metadata } = registry.update({ ...first, spec: { replicas: 2 } });
    expect(
      metadata.resourceVersion,
      'Rule 6: web was at version 2, and etcd at revision 3. Compared: the resourceVersion that update returned',
    ).toBe('4');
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
    for (const [i, field] of Object.keys(changes).entries())
      expect(
        results[i]!.metadata.resourceVersion,
        `The update changes only metadata.${field}. Compared: the resourceVersion that update returned`,
      ).toBe(String(3 + i));
  });

  it('updates and deletes an object that has no namespace (rules 4 and 6)', () => {
    const registry = createRegistry(nodes);
    registry.create(named('n1'));
    registry.update(named('n1', { zone: 'a' }));
    expect(
      registry.get('', 'n1').metadata.labels,
      'The update added a label. Compared: the labels that get returned',
    ).toEqual({ zone: 'a' });
    registry.delete('', 'n1');
    expectApiError(
      () => registry.get('', 'n1'),
      'NotFound',
      'Rule 2: The test deleted n1, so operationFor removes its key',
    );
  });

  it('writes a second delete only if it shortens the grace period (rules 5 and 6)', () => {
    const registry = createRegistry(pods);
    registry.create(named('p'));
    const remove = (options = {}) => registry.delete('default', 'p', options)?.metadata;
    const compared = 'Compared: the metadata that the last call returned';
    const unchanged = `Rule 5: The Pod is already being deleted, so next changes nothing. ${compared}`;
    const first = { deletionGracePeriodSeconds: 20, generation: 2, resourceVersion: '3' };
    expect(
      remove({ gracePeriodSeconds: 20 }),
      `Rules 6 and 5: next marks the Pod for deletion. ${compared}`,
    ).toMatchObject(first);
    expect(remove(), unchanged).toMatchObject(first);
    expect(remove({ gracePeriodSeconds: 30 }), unchanged).toMatchObject(first);
    expect(registry.update(named('p')).metadata, unchanged).toMatchObject(first);
    expect(
      remove({ gracePeriodSeconds: 10 }),
      `Rules 5 and 6: next shortens the grace period. ${compared}`,
    ).toMatchObject({
      deletionGracePeriodSeconds: 10,
      generation: 2,
      resourceVersion: '4',
    });
  });

  it("checks a delete's uid and resourceVersion preconditions (rule 4)", () => {
    const registry = createRegistry();
    const [created] = createAll(registry, web(), named('b'));
    const note = 'The stored web has the uid u1 and the resourceVersion 2';
    const deleteWith = (preconditions: object) => () =>
      registry.delete('default', 'web', { preconditions });
    expectApiError(deleteWith({ uid: 'u2' }), 'Conflict', note);
    expectApiError(deleteWith({ resourceVersion: '3' }), 'Conflict', note);
    expectApiError(deleteWith({ uid: 'u1', resourceVersion: '1' }), 'Conflict', note);
    expectApiError(deleteWith({ uid: 'u2', resourceVersion: '2' }), 'Conflict', note);
    expect(
      registry.get('default', 'web'),
      'All four deletes were rejected, so web must be unchanged',
    ).toEqual(created);
    const ordinary = 'This is the ordinary case: both preconditions hold, so web is deleted';
    expect(
      expectSuccess(deleteWith({ uid: 'u1', resourceVersion: '2' }), ordinary),
      ordinary,
    ).toBeUndefined();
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
    expect(
      retainedCount,
      `All ${times} objects were deleted. Compared: the size of your largest map, set or array`,
    ).toBeLessThan(times);
  });
}
