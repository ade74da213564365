import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { catchApiError, expectApiError, named, web, webKey } from '../fixtures.ts';
import {
  concurrentWrite,
  createAll,
  createRegistry,
  createRegistryWithWeb,
  etcd,
  rawEtcd,
  relabel,
  seed,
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
      () => registry.update({ ...first, spec: { replicas: 2 } }),
      ...(['Conflict', 'web changed between the read and the write'] as const),
    );
    expect(storedAt(webKey), 'What the other client stored').toMatchObject({
      spec: { replicas: 1 },
    });
  });

  it('retries an unconditional update on the new state if it loses a race (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 1 } })),
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 2 } })),
    );
    const updated = registry.update(web(2));
    expect(updated).toMatchObject({
      spec: { replicas: 2 },
      status: { ready: 2 },
      metadata: { generation: 2, resourceVersion: '5' },
    });
    expect(registry.get('default', 'web')).toEqual(updated);
  });

  it('retries an update as many times as it loses a race (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    const countWrite = (object: Unstructured) => ({
      ...object,
      status: { writes: ((object.status as { writes: number })?.writes ?? 0) + 1 },
    });
    rawEtcd.beforeNextTxn(...Array.from({ length: 12 }, () => concurrentWrite(webKey, countWrite)));
    const updated = registry.update(web(2));
    expect(updated, 'After 12 writes by another client').toMatchObject({
      spec: { replicas: 2 },
      status: { writes: 12 },
    });
  });

  it("doesn't lose a change made right after the read (rule 6)", () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.afterNextResponse(
      concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 1 } })),
    );
    expect(
      registry.update(web(2)),
      'Another client writes the status right after etcd responds to your first request',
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
      () => registry.update(web(2, { uid })),
      ...(['Conflict', 'web was deleted and recreated in the meantime'] as const),
    );
  });

  it("applies an update without a uid to the new object if it's recreated during it (rule 6)", () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(() => {
      etcd.deleteRange(webKey);
      seed(web());
    });
    expect(registry.update(web(2))).toMatchObject({
      metadata: { uid: 'u2' },
      spec: { replicas: 2 },
    });
  });

  it('skips the write if another client just made the same change (rules 5 and 6)', () => {
    const registry = createRegistry();
    seed(web());
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('both')));
    const { metadata } = registry.update(web(1, { labels: { by: 'both' } }));
    expect(metadata.resourceVersion, 'The version that the other client wrote').toBe('3');
  });

  it('throws 404 if another client deletes the object during an update (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(() => etcd.deleteRange(webKey));
    expectApiError(() => registry.update(web(2)), 'NotFound', 'web was deleted in the meantime');
    expect(storedAt(webKey), "What's stored").toEqual({ nothing: `at ${webKey}` });
  });

  it('retries a delete that loses a race (rule 6)', () => {
    const registry = createRegistry();
    createAll(registry, web(), named('b'), named('c'));
    const keyOf = (name: string) => `/registry/deployments/default/${name}`;
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expect(registry.delete('default', 'web'), 'Without preconditions').toBeUndefined();
    rawEtcd.beforeNextTxn(concurrentWrite(keyOf('b'), relabel('others')));
    expectApiError(
      () => registry.delete('default', 'b', { preconditions: { resourceVersion: '3' } }),
      ...([
        'Conflict',
        'b changed in the meantime, and the precondition has its old version',
      ] as const),
    );
    rawEtcd.beforeNextTxn(() => etcd.deleteRange(keyOf('c')));
    expectApiError(
      () => registry.delete('default', 'c'),
      'NotFound',
      'c was deleted in the meantime',
    );
  });

  it('respects a finalizer that another client adds during a delete (rule 6)', () => {
    const { registry } = createRegistryWithWeb();
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, addFinalizer));
    const marked = registry.delete('default', 'web');
    expect(marked?.metadata).toMatchObject({ finalizers: ['x/y'], resourceVersion: '4' });
    expect(registry.get('default', 'web')).toEqual(marked);
  });

  it('deletes the object when an update removes its last finalizer (rules 2 and 6)', () => {
    const { registry } = createRegistryWithWeb();
    concurrentWrite(webKey, addFinalizer)();
    registry.delete('default', 'web');
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    const last = registry.update({ ...web(), data: { last: 'words' } });
    expect(last, 'What would have been written').toMatchObject({ data: { last: 'words' } });
    expectApiError(
      () => registry.get('default', 'web'),
      'NotFound',
      'get after removing the last finalizer',
    );
    expect(etcd.revision, "etcd's revision: the last write is a delete, not a put").toBe(6);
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
        'The second client to write the same version',
      );
      if (error.reason === 'Conflict') conflicts += 1;
      increment(read());
    }
    expect(read()).toMatchObject({ data: { count: 6 }, metadata: { generation: 7 } });
    expect(conflicts, 'Conflicts').toBe(3);
  });
}
