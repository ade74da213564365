import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import type { Registry } from '#exercise/apiserver/registry';
import { catchApiError, expectApiError, expectSuccess, named, web, webKey } from '../fixtures.ts';
import {
  concurrentWrite,
  createAll,
  createRegistry,
  createRegistryWithWeb,
  etcd,
  expectWrites,
  rawEtcd,
  relabel,
  seed,
  showRace,
  storedAt,
} from './harness.ts';

/**
 * Tests races in which another client writes between the registry's read and its write (rule 6 in
 * the exercise's brief.md). `rawEtcd.beforeNextTxn` injects that write. `web(n)` is a Deployment
 * with n replicas. It starts at resourceVersion 2, and every write adds 1.
 */
export function testRaces(): void {
  const addFinalizer = (object: Unstructured) => ({
    ...object,
    metadata: { ...object.metadata, finalizers: ['x/y'] },
  });

  it('throws 409 if an update with a resourceVersion loses a race (rule 6)', () => {
    const { registry, first } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expectApiError(
      showRace('registry.update(web, with resourceVersion "2")', () =>
        registry.update({ ...first, spec: { replicas: 2 } }),
      ),
      'Conflict',
      'The update is for resourceVersion 2, but another client writes version 3 just before your transaction',
    );
    expect(
      storedAt(webKey),
      'The update was rejected, so it must not change web. Compared: the object in etcd',
    ).toMatchObject({
      spec: { replicas: 1 },
    });
  });

  it('retries an unconditional update on the new state if it loses a race (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    const note =
      'Another client sets status.ready to 1 just before your first transaction, and to 2 before your second';
    rawEtcd.beforeNextTxn(
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 1 } })),
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 2 } })),
    );
    const updated = expectSuccess(showUpdate(registry), note);
    expect(updated, `${note}. Compared: the result of registry.update`).toMatchObject({
      spec: { replicas: 2 },
      status: { ready: 2 },
      metadata: { generation: 2, resourceVersion: '5' },
    });
    expect(
      registry.get('default', 'web'),
      'get must return what update returned. Compared: the result of registry.get afterward',
    ).toEqual(updated);
  });

  it('retries an update as many times as it loses a race (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    const note =
      'Another client writes just before each of your first 12 transactions, and counts that in status.writes';
    const countWrite = (object: Unstructured) => ({
      ...object,
      status: { writes: ((object.status as { writes: number })?.writes ?? 0) + 1 },
    });
    rawEtcd.beforeNextTxn(...Array.from({ length: 12 }, () => concurrentWrite(webKey, countWrite)));
    const updated = expectSuccess(() => registry.update(web(2)), note);
    expect(updated, note).toMatchObject({
      spec: { replicas: 2 },
      status: { writes: 12 },
    });
  });

  it("doesn't lose a change made right after the read (rule 6)", () => {
    const { registry } = createRegistryWithWeb();
    const note =
      'Another client sets the status to { ready: 1 } right after your first read, so a write based on that read must fail and be retried';
    rawEtcd.afterNextResponse(
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 1 } })),
    );
    expect(
      expectSuccess(showUpdate(registry), note),
      `${note}. Compared: the result of registry.update`,
    ).toMatchObject({ spec: { replicas: 2 }, status: { ready: 1 } });
  });

  it('throws 409 for an update with a uid if the object is recreated during it (rule 6)', () => {
    const { registry, first } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(() => {
      etcd.deleteRange(webKey);
      seed(web());
    });
    const { uid } = first.metadata;
    expectApiError(
      showRace('registry.update(web, with uid "u1")', () => registry.update(web(2, { uid }))),
      'Conflict',
      'The update is for the uid u1, but another client recreates web as u2 just before your transaction',
    );
  });

  it("applies an update without a uid to the new object if it's recreated during it (rule 6)", () => {
    const { registry } = createRegistryWithWeb();
    const note = 'Another client recreates web, with the uid u2, just before your transaction';
    rawEtcd.beforeNextTxn(() => {
      etcd.deleteRange(webKey);
      seed(web());
    });
    expect(
      expectSuccess(showUpdate(registry), note),
      `${note}. Compared: the result of registry.update`,
    ).toMatchObject({
      metadata: { uid: 'u2' },
      spec: { replicas: 2 },
    });
  });

  it('skips the write if another client just made the same change (rules 5 and 6)', () => {
    const registry = createRegistry();
    seed(web());
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('both')));
    const { metadata } = registry.update(web(1, { labels: { by: 'both' } }));
    expect(
      metadata.resourceVersion,
      'Rule 5: Another client makes the same change, at revision 3, just before your transaction. Compared: the resourceVersion that update returned',
    ).toBe('3');
  });

  it('throws 404 if another client deletes the object during an update (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(() => etcd.deleteRange(webKey));
    expectApiError(
      showRace('registry.update(web, with no preconditions)', () => registry.update(web(2))),
      'NotFound',
      'Another client deletes web just before your transaction',
    );
    expect(
      storedAt(webKey),
      'Another client deleted web, so it must stay deleted. Compared: the object in etcd',
    ).toEqual({ nothing: `at ${webKey}` });
  });

  it('retries a delete that loses a race (rule 6)', () => {
    const registry = createRegistry();
    createAll(registry, web(), named('b'), named('c'));
    const keyOf = (name: string) => `/registry/deployments/default/${name}`;
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expect(
      registry.delete('default', 'web'),
      'Another client changes web just before your transaction. The delete has no preconditions',
    ).toBeUndefined();
    rawEtcd.beforeNextTxn(concurrentWrite(keyOf('b'), relabel('others')));
    expectApiError(
      () => registry.delete('default', 'b', { preconditions: { resourceVersion: '3' } }),

      'Conflict',
      'The delete is for resourceVersion 3, but another client changes `b` just before your transaction',
    );
    rawEtcd.beforeNextTxn(() => etcd.deleteRange(keyOf('c')));
    expectApiError(
      () => registry.delete('default', 'c'),
      'NotFound',
      'Another client deletes `c` just before your transaction',
    );
  });

  it('respects a finalizer that another client adds during a delete (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, addFinalizer));
    const marked = registry.delete('default', 'web');
    expect(
      marked?.metadata,
      'Another client adds a finalizer just before your transaction, so web is only marked for deletion. Compared: the metadata that delete returned',
    ).toMatchObject({ finalizers: ['x/y'], resourceVersion: '4' });
    expect(registry.get('default', 'web'), 'get must return what delete returned').toEqual(marked);
  });

  it('deletes the object when an update removes its last finalizer (rules 2 and 6)', () => {
    const { registry } = createRegistryWithWeb();
    concurrentWrite(webKey, addFinalizer)();
    registry.delete('default', 'web');
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    const last = registry.update({ ...web(), data: { last: 'words' } });
    expect(
      last,
      'Rules 3 and 6: The update deletes the key, but still returns the new object',
    ).toMatchObject({ data: { last: 'words' } });
    expectApiError(
      () => registry.get('default', 'web'),
      'NotFound',
      'Rule 2: The update removed the last finalizer, so operationFor deletes the key',
    );
    expectWrites(5, 'Rule 2: Other clients write 3 times, and your delete and update once each');
  });

  it('loses no increments when two controllers update one counter', () => {
    const registry = createRegistry();
    registry.create({ ...named('tally'), data: { count: 0 } });
    let conflicts = 0;
    const read = () => registry.get('default', 'tally');
    const increment = (object: Stored<Unstructured>) =>
      registry.update({
        ...object,
        data: { count: (object.data as { count: number }).count + 1 },
      });
    for (let round = 0; round < 3; round++) {
      const [one, two] = [read(), read()];
      increment(one);
      const error = catchApiError(
        () => increment(two),
        'Rule 4: Two clients read the same version, and the first has already updated it',
      );
      if (error.reason === 'Conflict') conflicts += 1;
      increment(read());
    }
    expect(read(), 'Rule 6: Six updates succeeded, and each added 1').toMatchObject({
      data: { count: 6 },
      metadata: { generation: 7 },
    });
    expect(
      conflicts,
      'Rule 4: Three updates had a stale resourceVersion. Compared: the number of Conflict errors',
    ).toBe(3);
  });
}

/** Returns a call that updates `web` unconditionally. A failure lists its requests to etcd. */
function showUpdate(registry: Registry): () => Stored<Unstructured> {
  return showRace('registry.update(web, with 2 replicas and no preconditions)', () =>
    registry.update(web(2)),
  );
}
