import { expect, it } from 'vitest';
import { attachCalls } from '#suite';
import { expectApiError, named, pods } from '../fixtures.ts';
import { expectEvents } from './expect-events.ts';
import { createAll, createRegistry, etcd, itemNames, rawEtcd, seed } from './harness.ts';
import { openWatch } from './open-watch.ts';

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
    const watch = openWatch(registry, '', { resourceVersion: '2' });
    const [event, ...more] = watch.drain();
    expect(
      event,
      'The watch needs revision 3, but etcd has compacted everything before 4. Compared: the first event that drain returned',
    ).toMatchObject({
      type: 'ERROR',
      object: { kind: 'Status', status: 'Failure', code: 410, reason: 'Expired' },
    });
    expect(more, 'Compared: the events after the ERROR').toEqual([]);
    expect(watch.ended(), 'An ERROR ends the watch').toBe(true);
    expect(watch.drain(), 'An ERROR ends the watch').toEqual([]);
  });

  it('cancels the etcd watcher on stop (rule 8)', () => {
    const registry = createRegistry();
    seed(named('a'));
    const watch = openWatch(registry);
    seed(named('b'));
    for (const note of ['The watch was stopped', 'The watch was stopped twice']) {
      watch.stop();
      expect(watch.drain(), note).toEqual([]);
      expect(watch.ended(), note).toBe(true);
      expect(rawEtcd.cancelled, `${note}. Compared: the number of calls to store.cancel`).toBe(1);
    }
  });

  it("sends bookmarks that show a quiet watch's progress (rule 8)", () => {
    const registry = createRegistry();
    const watchOptions = { resourceVersion: '1', allowWatchBookmarks: true };
    const watch = openWatch(registry, '', watchOptions);
    expect(
      watch.drain(),
      'Rules 9 and 8: This is the ordinary case, with no progress to report. The watch starts from version 1 (`since`), and nothing has been written after that',
    ).toEqual([]);
    etcd.put('/registry/pods/default/p', '{}');
    expect(
      watch.drain(),
      "allowWatchBookmarks is true, and a Pod, which isn't watched, is written at revision 2",
    ).toEqual([
      {
        type: 'BOOKMARK',
        object: {
          apiVersion: 'apps/v1',
          kind: 'Deployment',
          metadata: { resourceVersion: '2' },
        },
      },
    ]);
    expect(watch.drain(), 'Nothing has been written since the last drain').toEqual([]);
    seed(named('a'));
    expectEvents(
      watch.drain(),
      'Rules 9 and 8: This is the ordinary case: the event for `a` already has the latest version, so no bookmark is needed',
    ).toEqual(['ADDED a, resourceVersion 3']);
    expect(watch.drain(), 'Nothing has been written since the last drain').toEqual([]);
    etcd.put('/registry/pods/default/p', '{}');
    expectEvents(watch.drain(), "A Pod, which isn't watched, is written at revision 4").toEqual([
      'BOOKMARK, resourceVersion 4',
    ]);
  });

  it('sends bookmarks on a watch that started with a list (rules 8 and 10)', () => {
    const registry = createRegistry();
    const watch = openWatch(registry, '', { allowWatchBookmarks: true });
    etcd.put('/registry/pods/default/p', '{}');
    expectEvents(
      watch.drain(),
      "Rule 8: allowWatchBookmarks is true, and a Pod, which isn't watched, is written at revision 2",
    ).toEqual(['BOOKMARK, resourceVersion 2']);
  });

  it("sends no bookmarks unless they're requested (rule 8)", () => {
    const registry = createRegistry();
    const watches = [{}, { allowWatchBookmarks: false }].map((options) =>
      openWatch(registry, '', { resourceVersion: '1', ...options }),
    );
    etcd.put('/registry/pods/default/p', '{}');
    for (const watch of watches)
      expect(
        watch.drain(),
        'allowWatchBookmarks is missing or false, and no Deployment has changed',
      ).toEqual([]);
  });

  it('supports an informer that lists, watches, falls behind and relists', () => {
    const registry = createRegistry();
    createAll(registry, named('a'), named('b'));
    const { metadata } = registry.list();
    registry.create(named('c'));
    const watch = openWatch(registry, '', { resourceVersion: metadata.resourceVersion });
    expect(
      watch.drain(),
      'Rule 9: The watch starts from version 3, and `c` was created at 4',
    ).toMatchObject([{ type: 'ADDED', object: { metadata: { name: 'c' } } }]);
    createAll(registry, named('d'), named('e'));
    registry.delete('default', 'a');
    etcd.compact(7);
    expect(
      watch.drain(),
      "Rule 9: etcd has compacted changes that the watch hadn't read yet",
    ).toMatchObject([{ type: 'ERROR', object: { code: 410 } }]);
    attachCalls(() => ['registry.list()']);
    const relisted = registry.list();
    expect(
      itemNames(relisted),
      'Rule 2: The test created `a` to `e`, and deleted `a`. Compared: the names that list returned',
    ).toEqual(['b', 'c', 'd', 'e']);
    const next = openWatch(registry, '', { resourceVersion: relisted.metadata.resourceVersion });
    registry.delete('default', 'b');
    expect(
      next.drain(),
      'Rule 9: The watch starts from version 7, and `b` is deleted at 8',
    ).toMatchObject([{ type: 'DELETED', object: { metadata: { name: 'b' } } }]);
  });

  it("frees a deleted Pod's name once its kubelet and a controller are done with it", () => {
    const registry = createRegistry(pods);
    registry.create({ metadata: { name: 'p', finalizers: ['batch/count'] } });
    const watch = openWatch(registry);
    registry.delete('default', 'p');
    registry.updateStatus({ ...named('p'), status: { phase: 'Succeeded' } });
    expect(
      registry.delete('default', 'p', { gracePeriodSeconds: 0 }),
      "Rule 7: The Pod's status was updated while it was being deleted",
    ).toMatchObject({
      status: { phase: 'Succeeded' },
    });
    expectApiError(
      () => registry.create(named('p')),
      'AlreadyExists',
      'Rule 2: p still exists, because it has a finalizer',
    );
    registry.update(named('p'));
    expect(
      registry.create(named('p')).metadata,
      'Rule 3: This is a new Pod with the old name. Compared: the metadata that create returned',
    ).toMatchObject({ generation: 1 });
    expect(
      watch.drain().map(({ type }) => type),
      "Rule 11: p exists when the watch starts. It's changed 3 times, removed and created again. Compared: the types of the events that drain returned",
    ).toEqual(['ADDED', 'MODIFIED', 'MODIFIED', 'MODIFIED', 'DELETED', 'ADDED']);
  });
}
