import type { Unstructured, WatchEvent } from 'course/kit';
import { expect, it } from 'vitest';
import { attachCalls, runBeside } from '#suite';
import { LateEtcd } from '../late-etcd.ts';
import { deployments, Etcd, expectRefused, named, pods, web, webKey } from '../world.ts';
import {
  createAll,
  etcd,
  hidden,
  makeQuickRegistry,
  names,
  over,
  registryOf,
  seed,
} from './set-up.ts';

/** Rules 8 to 12, and what they are good for. */
export function watch(): void {
  /** Events in short: `ADDED web 2`, with the resourceVersion. */
  const brief = (events: readonly WatchEvent<Unstructured>[]) =>
    events.map(({ type, object }) =>
      type === 'ERROR'
        ? `ERROR ${object.code} ${object.reason}`
        : [type, (object.metadata as { name?: string }).name, object.metadata.resourceVersion]
            .filter(Boolean)
            .join(' '),
    );

  it('a watch tells a create, an update and a delete (rules 9, 11 and 12)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1' });
    const created = registry.create(web());
    const updated = registry.update(web(2));
    registry.delete('default', 'web');
    const last = { ...updated, metadata: { ...updated.metadata, resourceVersion: '4' } };
    const why = hidden.givesPrevKv ? 'The events' : 'Rule 8: your watcher does not ask for prevKv';
    expect(watch.drain(), why).toEqual([
      { type: 'ADDED', object: created },
      { type: 'MODIFIED', object: updated },
      { type: 'DELETED', object: last },
    ]);
  });

  it('a watch from an old revision tells all changes after it (rule 9)', () => {
    const registry = registryOf();
    seed(named('a'), named('b'));
    registry.delete('default', 'a');
    const watch = registry.watch('', { resourceVersion: '2' });
    expect(
      brief(watch.drain()),
      'The watch is from resourceVersion 2, so its first change is that at 3',
    ).toEqual(['ADDED b 3', 'DELETED a 4']);
    seed(named('c'));
    expect(brief(watch.drain())).toEqual(['ADDED c 5']);
  });

  it('a watch without a resourceVersion begins with the objects that exist (rule 10)', () => {
    const registry = registryOf();
    seed(named('a'), named('b'));
    registry.update({ ...named('a'), data: { key: 'value' } });
    for (const options of [{}, { resourceVersion: '' }, { resourceVersion: '0' }]) {
      const watch = registry.watch('default', options);
      registry.updateStatus({ ...named('b'), status: { options } });
      const told = brief(watch.drain());
      const now = registry.get('default', 'b').metadata.resourceVersion;
      const before = Number(now) === 5 ? 3 : Number(now) - 1;
      expect(told, `watch with ${JSON.stringify(options)}`).toEqual([
        'ADDED a 4',
        `ADDED b ${before}`,
        `MODIFIED b ${now}`,
      ]);
    }
  });

  it('a change right after the list is told, too (rule 10)', () => {
    const registry = registryOf();
    seed(named('a'));
    hidden.thereupon(() => seed(named('b')));
    const watch = registry.watch();
    expect(
      brief(watch.drain()),
      'Somebody creates b, at revision 3, as soon as etcd has answered your first question',
    ).toEqual(['ADDED a 2', 'ADDED b 3']);
  });

  it('a client that waits misses nothing and hears nothing twice (rule 9)', () => {
    const registry = registryOf();
    const { metadata } = registry.list();
    const [one, two] = [1, 2].map(() => registry.watch('', { ...metadata }));
    seed(named('a'));
    expect(brief(one?.drain() ?? [])).toEqual(['ADDED a 2']);
    expect(brief(one?.drain() ?? []), 'A second drain').toEqual([]);
    seed(named('b'));
    expect(brief(two?.drain() ?? []), 'Another watch').toEqual(['ADDED a 2', 'ADDED b 3']);
    expect(brief(one?.drain() ?? [])).toEqual(['ADDED b 3']);
    expect(one?.ended(), 'ended()').toBe(false);
  });

  it('a watch of the namespace x tells nothing of x-y (rule 8)', () => {
    const registry = registryOf();
    const ways = [{}, { resourceVersion: '1' }, { fieldSelector: 'metadata.name!=d' }];
    const watches = ways.map((options) => ['x', ''].map((each) => registry.watch(each, options)));
    seed(named('a', {}, 'x'), named('b', {}, 'x-y'), named('c'));
    for (const other of ['pods', 'deploymentconfigs', 'my-deployments'])
      etcd.put(`/registry/${other}/x/p`, '{"metadata":{"name":"p"}}');
    for (const [i, [x, all]] of watches.entries()) {
      const how = `watch with ${JSON.stringify(ways[i])}`;
      expect(brief(x?.drain() ?? []), how).toEqual(['ADDED a 2']);
      expect(brief(all?.drain() ?? []), how).toEqual(['ADDED a 2', 'ADDED b 3', 'ADDED c 4']);
    }
  });

  it('a watch begins after its list, not after the last change of an object in it (rule 10)', () => {
    const registry = registryOf();
    const many = Array.from({ length: 12 }, (_, i) => named(`web-${i}`));
    seed(...many, named('old'));
    etcd.deleteRange('/registry/deployments/default/old');
    const told = registry.watch().drain();
    expect(told.map(({ type }) => type)).toEqual(many.map(() => 'ADDED'));
  });

  it('a watch begins with all objects, also if they are more than a page (rule 10)', () => {
    const store = new Etcd();
    for (let i = 0; i < 501; i++) store.put(`/registry/deployments/default/${i}`, '{}');
    attachCalls(() => ['registry.watch().drain(), while etcd has 501 Deployments']);
    const watch = makeQuickRegistry(store).watch();
    expect(
      runBeside(watch, (open) => open.drain().length, watch),
      'How many events',
    ).toBe(501);
  });

  it('etcd can have seen more writes than 32 bits can count (rules 2 to 4 and 9)', () => {
    const registry = over(new LateEtcd(), deployments);
    const created = registry.create(web());
    registry.update({ ...created, spec: { replicas: 2 } });
    expectRefused(() => registry.update(created), 'Conflict', 'A second write from one version');
    const watch = registry.watch('', { resourceVersion: created.metadata.resourceVersion });
    expect(brief(watch.drain())).toEqual(['MODIFIED web 4294967299']);
  });

  it('with a selector, an update can be ADDED or DELETED (rule 11)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1', labelSelector: 'app=x' });
    const label = (app: string, more?: string) => ({ ...named('a', { app }), data: { more } });
    seed(label('y'));
    for (const object of [label('x'), label('x', '1'), label('y'), label('y', '2'), label('x')])
      registry.update(object);
    registry.delete('default', 'a');
    expect(brief(watch.drain())).toEqual([
      'ADDED a 3',
      'MODIFIED a 4',
      'DELETED a 5',
      'ADDED a 7',
      'DELETED a 8',
    ]);
  });

  it('DELETED has the last object that matched (rule 12)', () => {
    const registry = registryOf();
    seed({ ...named('a', { app: 'x' }), data: { was: 'here' } });
    const watch = registry.watch('', { resourceVersion: '2', fieldSelector: 'data.was=here' });
    registry.update({ ...named('a'), data: { was: 'there' } });
    expect(watch.drain()).toMatchObject([
      {
        type: 'DELETED',
        object: {
          metadata: { name: 'a', labels: { app: 'x' }, resourceVersion: '3' },
          data: { was: 'here' },
        },
      },
    ]);
  });

  it('an object that never matched is never told (rules 10 and 11)', () => {
    const registry = registryOf();
    seed(named('a', { app: 'x' }), named('b', { app: 'y' }));
    const watch = registry.watch('', { labelSelector: 'app=x' });
    registry.delete('default', 'b');
    expect(brief(watch.drain())).toEqual(['ADDED a 2']);
    registry.delete('default', 'a');
    expect(brief(watch.drain())).toEqual(['DELETED a 5']);
    seed(named('c'), named('d'));
    const one = registry.watch('', { fieldSelector: 'metadata.name=d' });
    expect(brief(one.drain()), 'With a fieldSelector').toEqual(['ADDED d 7']);
  });

  it('an update that removes the object is told once, as DELETED (rule 11)', () => {
    const registry = registryOf();
    seed({ metadata: { name: 'a', finalizers: ['x/y'] } });
    const watch = registry.watch('', { resourceVersion: '2' });
    registry.delete('default', 'a');
    registry.update(named('a'));
    expect(brief(watch.drain())).toEqual(['MODIFIED a 3', 'DELETED a 4']);
  });

  it('a watch tells of all names, from the first to the last in the order of keys (rule 8)', () => {
    const registry = registryOf();
    const all = registry.watch('', { resourceVersion: '1' });
    const one = registry.watch('', { resourceVersion: '1', fieldSelector: 'metadata.name=zoo' });
    seed(named('0', {}, 'zoo'), named('zoo', {}, '0'));
    expect(brief(all.drain()), 'The watch of all').toEqual(['ADDED 0 2', 'ADDED zoo 3']);
    expect(brief(one.drain()), 'The watch of the name zoo').toEqual(['ADDED zoo 3']);
  });

  it('every change after the version is told, of whatever part (rules 9 and 11)', () => {
    const registry = registryOf();
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u9' };
    const parts = [
      { annotations: { a: '1' } },
      { finalizers: ['x/y'] },
      { ownerReferences: [owner] },
    ];
    for (const metadata of [{}, ...parts]) etcd.put(webKey, JSON.stringify(web(1, metadata)));
    const told = registry.watch('', { resourceVersion: '1' }).drain();
    expect(brief(told)).toEqual([
      'ADDED web 2',
      'MODIFIED web 3',
      'MODIFIED web 4',
      'MODIFIED web 5',
    ]);
  });

  it('an object that is being deleted is told like any other (rules 10 and 11)', () => {
    const registry = registryOf();
    const leaving = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x/y'] };
    seed(web(1, leaving));
    const [all, some] = [registry.watch(), registry.watch('', { labelSelector: 'app=x' })];
    registry.update(web(1, { ...leaving, labels: { app: 'x' } }));
    expect(brief(all.drain()), 'The watch without a selector').toEqual([
      'ADDED web 2',
      'MODIFIED web 3',
    ]);
    expect(brief(some.drain()), 'The watch of app=x').toEqual(['ADDED web 3']);
  });

  it('a fieldSelector counts before the change, too (rule 11)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1', fieldSelector: 'spec.replicas=2' });
    for (const replicas of [0, 1, 2]) etcd.put(webKey, JSON.stringify(web(replicas)));
    expect(brief(watch.drain())).toEqual(['ADDED web 4']);
  });

  it('a watch from a compacted revision ends with ERROR 410 (rule 9)', () => {
    const registry = registryOf();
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

  it('stop ends the watcher in etcd, too (rule 8)', () => {
    const registry = registryOf();
    seed(named('a'));
    const watch = registry.watch();
    seed(named('b'));
    watch.stop();
    expect([watch.drain(), watch.ended()], 'drain() and ended()').toEqual([[], true]);
    expect(hidden.cancelled, 'Cancellations in etcd after stop').toBe(1);
    watch.stop();
    expect([watch.drain(), watch.ended()], 'After a second stop').toEqual([[], true]);
    expect(hidden.cancelled, 'Cancellations in etcd after two stops').toBe(1);
  });

  it('a bookmark tells how far a quiet watch has come (rule 8)', () => {
    const registry = registryOf();
    const asked = { resourceVersion: '1', allowWatchBookmarks: true };
    const watch = registry.watch('', asked);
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
    expect(brief(watch.drain()), 'An event tells the revision too').toEqual(['ADDED a 3']);
    expect(watch.drain(), 'Nothing has happened since').toEqual([]);
    etcd.put('/registry/pods/default/p', '{}');
    expect(brief(watch.drain())).toEqual(['BOOKMARK 4']);
  });

  it('a watch that began with a list has bookmarks, too (rules 8 and 10)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { allowWatchBookmarks: true });
    etcd.put('/registry/pods/default/p', '{}');
    expect(brief(watch.drain())).toEqual(['BOOKMARK 2']);
  });

  it('without the option there are no bookmarks (rule 8)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1' });
    etcd.put('/registry/pods/default/p', '{}');
    expect(watch.drain()).toEqual([]);
  });

  it('an informer lists, watches, loses its place, and lists again', () => {
    const registry = registryOf();
    createAll(registry, named('a'), named('b'));
    const { metadata } = registry.list();
    registry.create(named('c'));
    const watch = registry.watch('', { resourceVersion: metadata.resourceVersion });
    expect(watch.drain()).toMatchObject([{ type: 'ADDED', object: { metadata: { name: 'c' } } }]);
    createAll(registry, named('d'), named('e'));
    registry.delete('default', 'a');
    etcd.compact(7);
    expect(watch.drain()).toMatchObject([{ type: 'ERROR', object: { code: 410 } }]);
    const again = registry.list();
    expect(names(again)).toEqual(['b', 'c', 'd', 'e']);
    const next = registry.watch('', { resourceVersion: again.metadata.resourceVersion });
    registry.delete('default', 'b');
    expect(next.drain()).toMatchObject([{ type: 'DELETED', object: { metadata: { name: 'b' } } }]);
  });

  it('a Pod is deleted: its kubelet ends it, a controller lets it go, the name is free', () => {
    const registry = registryOf(pods);
    registry.create({ metadata: { name: 'p', finalizers: ['batch/count'] } });
    const watch = registry.watch();
    registry.delete('default', 'p');
    registry.updateStatus({ ...named('p'), status: { phase: 'Succeeded' } });
    expect(registry.delete('default', 'p', { gracePeriodSeconds: 0 })).toMatchObject({
      status: { phase: 'Succeeded' },
    });
    expectRefused(() => registry.create(named('p')), 'AlreadyExists', 'p is still held');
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
