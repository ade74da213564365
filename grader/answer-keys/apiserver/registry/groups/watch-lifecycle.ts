import { expect, it } from 'vitest';
import { expectApiError, named, pods } from '../fixtures.ts';
import { formatEvents } from './format-events.ts';
import { createAll, createRegistry, etcd, itemNames, rawEtcd, seed } from './harness.ts';

/**
 * Tests bookmarks (events that carry only a resourceVersion), how a watch ends, and two end-to-end
 * scenarios (rules 8 and 9 in the exercise's brief.md). `seed` stores objects directly in etcd,
 * whose first write gets resourceVersion 2. `drain` returns a watch's pending events.
 */
export function testWatchLifecycle(): void {
  it('ends with ERROR 410 when watching from a compacted revision (rule 9)', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'), named('c'));
    etcd.compact(4);
    const watch = registry.watch('', { resourceVersion: '2' });
    const [event, ...more] = watch.drain();
    expect(event).toMatchObject({
      type: 'ERROR',
      object: { kind: 'Status', status: 'Failure', code: 410, reason: 'Expired' },
    });
    expect([more, watch.ended(), watch.drain()], 'More events, ended(), drain()').toEqual([
      [],
      true,
      [],
    ]);
  });

  it('cancels the etcd watcher on stop (rule 8)', () => {
    const registry = createRegistry();
    seed(named('a'));
    const watch = registry.watch();
    seed(named('b'));
    watch.stop();
    expect([watch.drain(), watch.ended()], 'drain() and ended()').toEqual([[], true]);
    expect(rawEtcd.cancelled, 'Cancellations in etcd after stop').toBe(1);
    watch.stop();
    expect([watch.drain(), watch.ended()], 'After a second stop').toEqual([[], true]);
    expect(rawEtcd.cancelled, 'Cancellations in etcd after two stops').toBe(1);
  });

  it("sends bookmarks that show a quiet watch's progress (rule 8)", () => {
    const registry = createRegistry();
    const watchOptions = { resourceVersion: '1', allowWatchBookmarks: true };
    const watch = registry.watch('', watchOptions);
    expect(watch.drain(), 'Nothing has happened').toEqual([]);
    etcd.put('/registry/pods/default/p', '{}');
    expect(watch.drain()).toEqual([
      {
        type: 'BOOKMARK',
        object: {
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { resourceVersion: '2' },
        },
      },
    ]);
    expect(watch.drain(), 'The same revision again').toEqual([]);
    seed(named('a'));
    expect(formatEvents(watch.drain()), 'An event also carries the revision').toEqual([
      'ADDED a, resourceVersion 3',
    ]);
    expect(watch.drain(), 'Nothing has happened since').toEqual([]);
    etcd.put('/registry/pods/default/p', '{}');
    expect(formatEvents(watch.drain())).toEqual(['BOOKMARK, resourceVersion 4']);
  });

  it('sends bookmarks on a watch that started with a list (rules 8 and 10)', () => {
    const registry = createRegistry();
    const watch = registry.watch('', { allowWatchBookmarks: true });
    etcd.put('/registry/pods/default/p', '{}');
    expect(formatEvents(watch.drain())).toEqual(['BOOKMARK, resourceVersion 2']);
  });

  it("sends no bookmarks unless they're requested (rule 8)", () => {
    const registry = createRegistry();
    const watches = [{}, { allowWatchBookmarks: false }].map((options) =>
      registry.watch('', { resourceVersion: '1', ...options }),
    );
    etcd.put('/registry/pods/default/p', '{}');
    for (const watch of watches) expect(watch.drain()).toEqual([]);
  });

  it('supports an informer that lists, watches, falls behind and relists', () => {
    const registry = createRegistry();
    createAll(registry, named('a'), named('b'));
    const { metadata } = registry.list();
    registry.create(named('c'));
    const watch = registry.watch('', { resourceVersion: metadata.resourceVersion });
    expect(watch.drain()).toMatchObject([{ type: 'ADDED', object: { metadata: { name: 'c' } } }]);
    createAll(registry, named('d'), named('e'));
    registry.delete('default', 'a');
    etcd.compact(7);
    expect(watch.drain()).toMatchObject([{ type: 'ERROR', object: { code: 410 } }]);
    const relisted = registry.list();
    expect(itemNames(relisted)).toEqual(['b', 'c', 'd', 'e']);
    const next = registry.watch('', { resourceVersion: relisted.metadata.resourceVersion });
    registry.delete('default', 'b');
    expect(next.drain()).toMatchObject([{ type: 'DELETED', object: { metadata: { name: 'b' } } }]);
  });

  it("frees a deleted Pod's name once its kubelet and a controller are done with it", () => {
    const registry = createRegistry(pods);
    registry.create({ metadata: { name: 'p', finalizers: ['batch/count'] } });
    const watch = registry.watch();
    registry.delete('default', 'p');
    registry.updateStatus({ ...named('p'), status: { phase: 'Succeeded' } });
    expect(registry.delete('default', 'p', { gracePeriodSeconds: 0 })).toMatchObject({
      status: { phase: 'Succeeded' },
    });
    expectApiError(() => registry.create(named('p')), 'AlreadyExists', 'p is still held back');
    registry.update(named('p'));
    expect(registry.create(named('p')).metadata).toMatchObject({ generation: 1 });
    expect(watch.drain().map(({ type }) => type)).toEqual([
      'ADDED',
      'MODIFIED',
      'MODIFIED',
      'MODIFIED',
      'DELETED',
      'ADDED',
    ]);
  });
}
