import type { Unstructured, WatchEvent } from 'course/kit';
import { expect, it } from 'vitest';
import { named } from '../fixtures.ts';
import { etcd, hidden, registryOf, seed } from '../groups/set-up.ts';

/** Bookmarks, and the end of a watch. */
export function quietAndLateWatches(): void {
  /** Events in short: `ADDED web 2`, with the resourceVersion. */
  const brief = (events: readonly WatchEvent<Unstructured>[]) =>
    events.map(({ type, object }) =>
      type === 'ERROR'
        ? `ERROR ${object.code} ${object.reason}`
        : [type, (object.metadata as { name?: string }).name, object.metadata.resourceVersion]
            .filter(Boolean)
            .join(' '),
    );

  it('a watch that read too late ends as well; one that kept up goes on', () => {
    const registry = registryOf();
    const [late, good] = [1, 2].map(() => registry.watch('', { resourceVersion: '1' }));
    seed(named('a'), named('b'));
    good?.drain();
    etcd.compact(3);
    seed(named('c'));
    expect(brief(late?.drain() ?? [])).toEqual(['ERROR 410 Expired']);
    expect(brief(good?.drain() ?? [])).toEqual(['ADDED c 4']);
    expect([late?.ended(), good?.ended()], 'ended() of the two').toEqual([true, false]);
  });

  it('what there is is told before an ERROR', () => {
    const registry = registryOf();
    seed(named('a'));
    const watch = registry.watch();
    seed(named('b'), named('c'));
    etcd.compact(4);
    expect(brief(watch.drain())).toEqual(['ADDED a 2', 'ERROR 410 Expired']);
    expect(watch.ended(), 'ended()').toBe(true);
  });

  it('an event that a selector hides is worth a bookmark', () => {
    const registry = registryOf();
    const asked = { resourceVersion: '1', labelSelector: 'app=x', allowWatchBookmarks: true };
    const watch = registry.watch('', asked);
    seed(named('a'));
    expect(brief(watch.drain())).toEqual(['BOOKMARK 2']);
  });

  it('a bookmark does not pass a change that is still to be told', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1', allowWatchBookmarks: true });
    etcd.put('/registry/pods/default/p', '{}');
    hidden.afterNextResponse(() => seed(named('a')));
    const told = [1, 2].flatMap(() => brief(watch.drain()));
    expect(
      told.filter((line) => line !== 'BOOKMARK 2'),
      'Two times drain(); after your first question to etcd somebody creates a, at revision 3',
    ).toEqual(['ADDED a 3']);
  });
}
