import type { Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { expectApiError, named, pods, web, webKey } from '../fixtures.ts';
import {
  clock,
  concurrentWrite,
  createAll,
  createRegistry,
  etcd,
  rawEtcd,
  relabel,
} from '../groups/harness.ts';

/**
 * Tests deletion with grace periods and finalizers. An object with either is only marked as
 * terminating, and is removed once its grace period is 0 and it has no finalizers. The `pods`
 * strategy defaults to 30 seconds. The first write gets version 2.
 */
export function testDelete(): void {
  const timeAt = (seconds: number) => `2025-01-01T00:00:${String(seconds).padStart(2, '0')}Z`;
  const withFinalizers = (name: string, ...finalizers: string[]) => ({
    metadata: { name, finalizers },
  });

  /**
   * Formats an object's deletion state as `until <time>, <period> s, generation <n>, version <n>`.
   */
  function formatDeletion(pod: Unstructured | undefined): string {
    if (!pod) return 'gone';
    const { deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata ?? {};
    const { generation, resourceVersion } = pod.metadata ?? {};
    return `until ${deletionTimestamp}, ${deletionGracePeriodSeconds} s, generation ${generation}, version ${resourceVersion}`;
  }

  it('deletes an object without finalizers in one write', () => {
    const registry = createRegistry();
    createAll(registry, web(), withFinalizers('b'));
    expect(registry.delete('default', 'web')).toBeUndefined();
    expect(registry.delete('default', 'b'), 'An empty list of finalizers').toBeUndefined();
    expectApiError(() => registry.get('default', 'web'), 'NotFound', 'get after delete');
    expect(etcd.revision, 'etcd revision after two creates and two deletes').toBe(5);
  });

  it("throws 404 for an object that doesn't exist", () => {
    const registry = createRegistry();
    registry.create(web());
    expectApiError(() => registry.delete('x', 'web'), 'NotFound', 'web in another namespace');
    expectApiError(() => registry.delete('default', 'we'), 'NotFound', 'a prefix of the name');
  });

  it('throws 409 and deletes nothing if a precondition fails', () => {
    const registry = createRegistry();
    const [created] = createAll(registry, web(), named('b'));
    const deleteWith = (preconditions: object) => () =>
      registry.delete('default', 'web', { preconditions });
    expectApiError(deleteWith({ uid: 'u2' }), 'Conflict', 'The uid of another object');
    expectApiError(deleteWith({ resourceVersion: '3' }), 'Conflict', 'Another resourceVersion');
    expectApiError(
      deleteWith({ uid: 'u1', resourceVersion: '1' }),
      'Conflict',
      'One of two is wrong',
    );
    expect(registry.get('default', 'web')).toEqual(created);
    expect(deleteWith({ uid: 'u1', resourceVersion: '2' })()).toBeUndefined();
  });

  it('retries after a concurrent write and checks the preconditions again', () => {
    const registry = createRegistry();
    createAll(registry, web(), named('b'), named('c'));
    const keyOf = (name: string) => `/registry/deployments/default/${name}`;
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expect(registry.delete('default', 'web'), 'Without preconditions').toBeUndefined();
    rawEtcd.beforeNextTxn(concurrentWrite(keyOf('b'), relabel('others')));
    expectApiError(
      () => registry.delete('default', 'b', { preconditions: { resourceVersion: '3' } }),
      ...(['Conflict', 'b was changed meanwhile, the precondition names its old version'] as const),
    );
    rawEtcd.beforeNextTxn(() => etcd.deleteRange(keyOf('c')));
    expectApiError(() => registry.delete('default', 'c'), 'NotFound', 'c was deleted meanwhile');
  });

  it('respects a finalizer that is added during the delete', () => {
    const registry = createRegistry();
    registry.create(web());
    const addFinalizer = (object: Unstructured) => ({
      ...object,
      metadata: { ...object.metadata, finalizers: ['x/y'] },
    });
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, addFinalizer));
    expect(formatDeletion(registry.delete('default', 'web'))).toBe(
      `until ${timeAt(0)}, 0 s, generation 2, version 4`,
    );
  });

  it('ignores the requested grace period if the strategy has no gracePeriodSeconds hook', () => {
    const registry = createRegistry();
    registry.create(web());
    expect(registry.delete('default', 'web', { gracePeriodSeconds: 60 })).toBeUndefined();
  });

  it("marks a Pod as terminating for the hook's grace period", () => {
    const registry = createRegistry(pods);
    createAll(registry, { ...named('p'), status: {}, spec: { a: 1 } }, named('q'));
    clock.advance(2000);
    const marked = registry.delete('default', 'p');
    expect(formatDeletion(marked)).toBe(`until ${timeAt(32)}, 30 s, generation 2, version 4`);
    expect(marked).toMatchObject({ metadata: { uid: 'u1' }, spec: { a: 1 } });
    expect(registry.get('default', 'p'), 'What is stored').toEqual(marked);
    expect(formatDeletion(registry.delete('default', 'q', { gracePeriodSeconds: 5 }))).toBe(
      `until ${timeAt(7)}, 5 s, generation 2, version 5`,
    );
  });

  it('deletes immediately if the grace period is 0', () => {
    const registry = createRegistry({ ...pods, gracePeriodSeconds: () => 0 });
    registry.create(named('p'));
    expect(registry.delete('default', 'p', { gracePeriodSeconds: 9 })).toBeUndefined();
  });

  it('passes the stored Pod and the requested grace period to the hook', () => {
    const hookCalls: unknown[] = [];
    const registry = createRegistry({
      ...pods,
      gracePeriodSeconds: ({ metadata }, seconds) => {
        hookCalls.push([metadata.uid, seconds ?? 'nothing']);
        return 0;
      },
    });
    createAll(registry, named('p'), named('q'));
    registry.delete('default', 'p');
    registry.delete('default', 'q', { gracePeriodSeconds: 7 });
    expect(hookCalls).toEqual([
      ['u1', 'nothing'],
      ['u2', 7],
    ]);
  });

  it('keeps a deleted object that has finalizers, and ignores a second delete', () => {
    const registry = createRegistry();
    registry.create(withFinalizers('web', 'x/y'));
    clock.advance(1000);
    const marked = registry.delete('default', 'web');
    expect(formatDeletion(marked)).toBe(`until ${timeAt(1)}, 0 s, generation 2, version 3`);
    clock.advance(5000);
    expect(registry.delete('default', 'web', { gracePeriodSeconds: 0 })).toEqual(marked);
    expect(etcd.revision, 'etcd revision').toBe(3);
  });

  it('lets a second delete shorten the grace period, measured from the first', () => {
    const registry = createRegistry(pods);
    registry.create(named('p'));
    registry.delete('default', 'p');
    clock.advance(4000);
    expect(formatDeletion(registry.delete('default', 'p', { gracePeriodSeconds: 10 }))).toBe(
      `until ${timeAt(10)}, 10 s, generation 2, version 4`,
    );
    expect(formatDeletion(registry.get('default', 'p'))).toBe(
      `until ${timeAt(10)}, 10 s, generation 2, version 4`,
    );
  });

  it("writes nothing if a second delete doesn't shorten the grace period", () => {
    const registry = createRegistry(pods);
    registry.create(named('p'));
    const marked = registry.delete('default', 'p', { gracePeriodSeconds: 10 });
    clock.advance(4000);
    for (const gracePeriodSeconds of [60, 10, undefined])
      expect(
        registry.delete('default', 'p', gracePeriodSeconds ? { gracePeriodSeconds } : {}),
        `delete with ${gracePeriodSeconds ?? 'no'} s`,
      ).toEqual(marked);
    expect(etcd.revision, 'etcd revision').toBe(3);
  });

  it('calls the hook only for the first delete', () => {
    let period = 30;
    const registry = createRegistry({ ...pods, gracePeriodSeconds: () => period });
    registry.create(named('p'));
    registry.delete('default', 'p');
    period = 1;
    expect(formatDeletion(registry.delete('default', 'p'))).toBe(
      `until ${timeAt(30)}, 30 s, generation 2, version 3`,
    );
  });

  it('removes a Pod when its grace period is shortened to 0, unless it has finalizers', () => {
    const registry = createRegistry(pods);
    createAll(registry, named('p'), withFinalizers('q', 'x/y'));
    for (const name of ['p', 'q']) registry.delete('default', name);
    clock.advance(3000);
    const immediately = { gracePeriodSeconds: 0 };
    expect(registry.delete('default', 'p', immediately), 'p').toBeUndefined();
    expect(
      formatDeletion(registry.delete('default', 'q', immediately)),
      'q, which has a finalizer',
    ).toBe(`until ${timeAt(0)}, 0 s, generation 2, version 7`);
  });

  it('completes the deletion when an update removes the last finalizer', () => {
    const registry = createRegistry();
    registry.create(withFinalizers('web', 'x/y', 'x/z'));
    const marked = registry.delete('default', 'web');
    registry.update(withFinalizers('web', 'x/z'));
    expect(formatDeletion(registry.get('default', 'web')), 'One finalizer is left').toBe(
      `until ${timeAt(0)}, 0 s, generation 2, version 4`,
    );
    const last = registry.update({ ...withFinalizers('web'), data: { last: 'words' } });
    expect(last).toMatchObject({
      metadata: { uid: marked?.metadata.uid },
      data: { last: 'words' },
    });
    expectApiError(
      () => registry.get('default', 'web'),
      'NotFound',
      'get after the last finalizer',
    );
    expect(etcd.revision, 'etcd revision: the last update is a delete, not a put').toBe(5);
  });

  it('keeps an object whose finalizers are removed before any delete', () => {
    const registry = createRegistry();
    registry.create(withFinalizers('web', 'x/y'));
    registry.update(withFinalizers('web'));
    expect(registry.get('default', 'web').metadata.resourceVersion).toBe('3');
  });

  it('keeps a Pod during its grace period even if its finalizers are removed', () => {
    const registry = createRegistry(pods);
    registry.create(withFinalizers('p', 'x/y'));
    registry.delete('default', 'p');
    registry.update(withFinalizers('p'));
    expect(formatDeletion(registry.get('default', 'p'))).toBe(
      `until ${timeAt(30)}, 30 s, generation 2, version 4`,
    );
    expect(registry.delete('default', 'p', { gracePeriodSeconds: 0 })).toBeUndefined();
  });

  it('throws 409 or retries if removing the last finalizer loses a race', () => {
    const registry = createRegistry();
    createAll(registry, withFinalizers('web', 'x/y'), withFinalizers('b', 'x/y'));
    const [a, b] = ['web', 'b'].map((name) => registry.delete('default', name));
    const clearFinalizers = (object: Unstructured | undefined) => ({
      ...object,
      metadata: { ...object?.metadata, finalizers: [] },
    });
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expectApiError(
      () => registry.update(clearFinalizers(a)),
      'Conflict',
      'web was changed meanwhile',
    );
    expect(registry.get('default', 'web').metadata.labels).toEqual({ by: 'others' });
    rawEtcd.beforeNextTxn(concurrentWrite('/registry/deployments/default/b', relabel('others')));
    const unconditional = { ...clearFinalizers(b).metadata, resourceVersion: '' };
    registry.update({ metadata: { ...unconditional, name: 'b' } });
    expectApiError(() => registry.get('default', 'b'), 'NotFound', 'b is deleted');
  });

  it("doesn't let an update cancel a deletion", () => {
    const registry = createRegistry();
    registry.create(withFinalizers('web', 'x/y'));
    registry.delete('default', 'web');
    const updated = registry.update({ ...withFinalizers('web', 'x/y'), spec: { replicas: 2 } });
    expect(formatDeletion(updated)).toBe(`until ${timeAt(0)}, 0 s, generation 3, version 4`);
  });
}
