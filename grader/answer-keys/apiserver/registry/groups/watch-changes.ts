import { expect, it } from 'vitest';
import { named, web, webKey } from '../fixtures.ts';
import { formatEvents } from './format-events.ts';
import { createRegistry, etcd, seed } from './harness.ts';

/**
 * Tests which event a watch delivers for each change (rules 11 and 12 in the exercise's brief.md).
 * `seed` stores objects directly in etcd, whose first write gets resourceVersion 2. `watch('')`
 * covers all namespaces, and `drain` returns the pending events.
 */
export function testWatchEvents(): void {
  it('reports an update as ADDED or DELETED if it changes whether the selector matches (rule 11)', () => {
    const registry = createRegistry();
    const watch = registry.watch('', { resourceVersion: '1', labelSelector: 'app=x' });
    const withApp = (app: string, more?: string) => ({ ...named('a', { app }), data: { more } });
    seed(withApp('y'));
    for (const object of [
      withApp('x'),
      withApp('x', '1'),
      withApp('y'),
      withApp('y', '2'),
      withApp('x'),
    ])
      registry.update(object);
    registry.delete('default', 'a');
    expect(formatEvents(watch.drain())).toEqual([
      'ADDED a, resourceVersion 3',
      'MODIFIED a, resourceVersion 4',
      'DELETED a, resourceVersion 5',
      'ADDED a, resourceVersion 7',
      'DELETED a, resourceVersion 8',
    ]);
  });

  it('sends the last matching object with DELETED (rule 12)', () => {
    const registry = createRegistry();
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

  it('never reports an object that never matched (rules 10 and 11)', () => {
    const registry = createRegistry();
    seed(named('a', { app: 'x' }), named('b', { app: 'y' }));
    const watch = registry.watch('', { labelSelector: 'app=x' });
    registry.delete('default', 'b');
    expect(formatEvents(watch.drain())).toEqual(['ADDED a, resourceVersion 2']);
    registry.delete('default', 'a');
    expect(formatEvents(watch.drain())).toEqual(['DELETED a, resourceVersion 5']);
    seed(named('c'), named('d'));
    const byName = registry.watch('', { fieldSelector: 'metadata.name=d' });
    expect(formatEvents(byName.drain()), 'With a fieldSelector').toEqual([
      'ADDED d, resourceVersion 7',
    ]);
  });

  it('reports an update that removes the object once, as DELETED (rule 11)', () => {
    const registry = createRegistry();
    seed({ metadata: { name: 'a', finalizers: ['x/y'] } });
    const watch = registry.watch('', { resourceVersion: '2' });
    registry.delete('default', 'a');
    registry.update(named('a'));
    expect(formatEvents(watch.drain())).toEqual([
      'MODIFIED a, resourceVersion 3',
      'DELETED a, resourceVersion 4',
    ]);
  });

  it('reports a recreated object as ADDED again (rule 11)', () => {
    const registry = createRegistry();
    seed(web());
    etcd.deleteRange(webKey);
    seed(web());
    expect(formatEvents(registry.watch('', { resourceVersion: '2' }).drain())).toEqual([
      'DELETED web, resourceVersion 3',
      'ADDED web, resourceVersion 4',
    ]);
  });

  it('reports same-named objects in two namespaces separately (rule 11)', () => {
    const registry = createRegistry();
    seed(named('web', {}, 'dev'));
    const watch = registry.watch();
    seed(named('web', {}, 'prod'));
    expect(formatEvents(watch.drain()), 'web in dev, and then web in prod').toEqual([
      'ADDED web, resourceVersion 2',
      'ADDED web, resourceVersion 3',
    ]);
  });

  it('filters by both namespace and selector (rules 8, 10 and 11)', () => {
    const registry = createRegistry();
    const seedThree = (name: string) =>
      seed(
        named(name, { app: 'x' }, 'dev'),
        named(name, { app: 'x' }, 'prod'),
        named(`${name}2`, { app: 'y' }, 'dev'),
      );
    seedThree('a');
    const watch = registry.watch('dev', { labelSelector: 'app=x' });
    seedThree('b');
    expect(formatEvents(watch.drain())).toEqual([
      'ADDED a, resourceVersion 2',
      'ADDED b, resourceVersion 5',
    ]);
  });

  it('reports every name, from the first key to the last (rule 8)', () => {
    const registry = createRegistry();
    const all = registry.watch('', { resourceVersion: '1' });
    const byName = registry.watch('', { resourceVersion: '1', fieldSelector: 'metadata.name=zoo' });
    seed(named('0', {}, 'zoo'), named('zoo', {}, '0'));
    expect(formatEvents(all.drain()), 'The watch on all objects').toEqual([
      'ADDED 0, resourceVersion 2',
      'ADDED zoo, resourceVersion 3',
    ]);
    expect(formatEvents(byName.drain()), 'The watch on the name zoo').toEqual([
      'ADDED zoo, resourceVersion 3',
    ]);
  });

  it('reports every change after the version, whichever part changed (rules 9 and 11)', () => {
    const registry = createRegistry();
    const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u9' };
    const parts = [
      { annotations: { a: '1' } },
      { finalizers: ['x/y'] },
      { ownerReferences: [owner] },
    ];
    for (const metadata of [{}, ...parts]) etcd.put(webKey, JSON.stringify(web(1, metadata)));
    const events = registry.watch('', { resourceVersion: '1' }).drain();
    expect(formatEvents(events)).toEqual([
      'ADDED web, resourceVersion 2',
      'MODIFIED web, resourceVersion 3',
      'MODIFIED web, resourceVersion 4',
      'MODIFIED web, resourceVersion 5',
    ]);
  });

  it("reports an object that's being deleted like any other (rules 10 and 11)", () => {
    const registry = createRegistry();
    const terminating = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x/y'] };
    seed(web(1, terminating));
    const [all, byLabel] = [registry.watch(), registry.watch('', { labelSelector: 'app=x' })];
    registry.update(web(1, { ...terminating, labels: { app: 'x' } }));
    expect(formatEvents(all.drain()), 'The watch without a selector').toEqual([
      'ADDED web, resourceVersion 2',
      'MODIFIED web, resourceVersion 3',
    ]);
    expect(formatEvents(byLabel.drain()), 'The watch on app=x').toEqual([
      'ADDED web, resourceVersion 3',
    ]);
  });

  it('applies a fieldSelector to the object before the change too (rule 11)', () => {
    const registry = createRegistry();
    const watch = registry.watch('', { resourceVersion: '1', fieldSelector: 'spec.replicas=2' });
    for (const replicas of [0, 1, 2]) etcd.put(webKey, JSON.stringify(web(replicas)));
    expect(formatEvents(watch.drain())).toEqual(['ADDED web, resourceVersion 4']);
  });
}
