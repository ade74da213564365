import type { Unstructured, WatchEvent } from 'course/kit';
import { expect, it } from 'vitest';
import { named } from '../fixtures.ts';
import { createRegistry, etcd, rawEtcd, seed } from '../groups/harness.ts';

/** Tests bookmarks, and watches that expire after a compaction. */
export function testIdleAndExpiredWatches(): void {
  /** Formats events as type, name and resourceVersion: `ADDED web 2`. */
  const formatEvents = (events: readonly WatchEvent<Unstructured>[]) =>
    events.map(({ type, object }) =>
      type === 'ERROR'
        ? `ERROR ${object.code} ${object.reason}`
        : [type, (object.metadata as { name?: string }).name, object.metadata.resourceVersion]
            .filter(Boolean)
            .join(' '),
    );

  it('ends a watch that fell behind a compaction, but not one that kept up', () => {
    const registry = createRegistry();
    const [late, current] = [1, 2].map(() => registry.watch('', { resourceVersion: '1' }));
    seed(named('a'), named('b'));
    current?.drain();
    etcd.compact(3);
    seed(named('c'));
    expect(formatEvents(late?.drain() ?? [])).toEqual(['ERROR 410 Expired']);
    expect(formatEvents(current?.drain() ?? [])).toEqual(['ADDED c 4']);
    expect([late?.ended(), current?.ended()], 'ended() of the two').toEqual([true, false]);
  });

  it('delivers the initial objects before an ERROR', () => {
    const registry = createRegistry();
    seed(named('a'));
    const watch = registry.watch();
    seed(named('b'), named('c'));
    etcd.compact(4);
    expect(formatEvents(watch.drain())).toEqual(['ADDED a 2', 'ERROR 410 Expired']);
    expect(watch.ended(), 'ended()').toBe(true);
  });

  it('sends a bookmark for an event that the selector filters out', () => {
    const registry = createRegistry();
    const options = { resourceVersion: '1', labelSelector: 'app=x', allowWatchBookmarks: true };
    const watch = registry.watch('', options);
    seed(named('a'));
    expect(formatEvents(watch.drain())).toEqual(['BOOKMARK 2']);
  });

  it("doesn't send a bookmark past an undelivered change", () => {
    const registry = createRegistry();
    const watch = registry.watch('', { resourceVersion: '1', allowWatchBookmarks: true });
    etcd.put('/registry/pods/default/p', '{}');
    rawEtcd.afterNextResponse(() => seed(named('a')));
    const received = [1, 2].flatMap(() => formatEvents(watch.drain()));
    expect(
      received.filter((line) => line !== 'BOOKMARK 2'),
      'Two drains. Another client creates a, at revision 3, right after the first etcd response',
    ).toEqual(['ADDED a 3']);
  });
}
