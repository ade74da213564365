import { expect, it } from 'vitest';
import { named, web, webKey } from '../fixtures.ts';
import { expectEvents, formatEvents } from './expect-events.ts';
import { createRegistry, etcd, seed } from './harness.ts';
import { openWatch } from './open-watch.ts';

/**
 * Tests which event a watch delivers for each change (rules 11 and 12 in the exercise's brief.md).
 * `seed` stores objects directly in etcd, whose first write gets resourceVersion 2. `watch('')`
 * covers all namespaces, and `drain` returns the pending events.
 */
export function testWatchEvents(): void {
  it('reports an update as ADDED or DELETED if it changes whether the selector matches (rule 11)', () => {
    const registry = createRegistry();
    const watch = openWatch(registry, '', { resourceVersion: '1', labelSelector: 'app=x' });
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
    expectEvents(
      watch.drain(),
      "The watch selects app=x. `a` doesn't match at versions 2, 5 and 6, matches at 3, 4 and 7, and is deleted at 8",
    ).toEqual([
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
    const watch = openWatch(registry, '', { resourceVersion: '2', fieldSelector: 'data.was=here' });
    registry.update({ ...named('a'), data: { was: 'there' } });
    expect(
      watch.drain(),
      'The watch selects data.was=here, and the update at version 3 changes that field to there and removes the label app',
    ).toMatchObject([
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
    const watch = openWatch(registry, '', { labelSelector: 'app=x' });
    registry.delete('default', 'b');
    const events = watch.drain();
    const cause = events.some(({ type }) => type !== 'ADDED')
      ? 'Rule 11: `b` never matches, even when it is deleted'
      : 'Rule 10: The watch has no resourceVersion, so these ADDED events are the initial ones';
    expectEvents(
      events,
      `${cause}. When the watch starts, \`a\` has app=x and \`b\` has app=y. Then \`b\` is deleted`,
    ).toEqual(['ADDED a, resourceVersion 2']);
    registry.delete('default', 'a');
    expectEvents(
      watch.drain(),
      'Rules 11 and 12: This is the ordinary case: `a`, which matches the selector, is deleted at version 5',
    ).toEqual(['DELETED a, resourceVersion 5']);
    seed(named('c'), named('d'));
    const byName = openWatch(registry, '', { fieldSelector: 'metadata.name=d' });
    expectEvents(
      byName.drain(),
      'Rule 10: `c` and `d` exist, and the watch selects metadata.name=d',
    ).toEqual(['ADDED d, resourceVersion 7']);
  });

  it('reports an update that removes the object once, as DELETED (rule 11)', () => {
    const registry = createRegistry();
    seed({ metadata: { name: 'a', finalizers: ['x/y'] } });
    const watch = openWatch(registry, '', { resourceVersion: '2' });
    registry.delete('default', 'a');
    registry.update(named('a'));
    expectEvents(
      watch.drain(),
      'At version 3, `a` is only marked for deletion. At 4, it loses its finalizer and etcd deletes the key',
    ).toEqual(['MODIFIED a, resourceVersion 3', 'DELETED a, resourceVersion 4']);
  });

  it('reports a recreated object as ADDED again (rule 11)', () => {
    const registry = createRegistry();
    seed(web());
    etcd.deleteRange(webKey);
    seed(web());
    expectEvents(
      openWatch(registry, '', { resourceVersion: '2' }).drain(),
      'The watch starts from version 2. web is deleted at 3 and created again at 4',
    ).toEqual(['DELETED web, resourceVersion 3', 'ADDED web, resourceVersion 4']);
  });

  it('reports same-named objects in two namespaces separately (rule 11)', () => {
    const registry = createRegistry();
    seed(named('web', {}, 'dev'));
    const watch = openWatch(registry);
    seed(named('web', {}, 'prod'));
    expectEvents(
      watch.drain(),
      'The watch covers all namespaces. dev/web exists when it starts, and prod/web is created later',
    ).toEqual(['ADDED web, resourceVersion 2', 'ADDED web, resourceVersion 3']);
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
    const watch = openWatch(registry, 'dev', { labelSelector: 'app=x' });
    seedThree('b');
    const events = watch.drain();
    const initial = formatEvents(events).filter((event) => event.startsWith('ADDED a'));
    const rule = initial.length === 1 ? 'Rules 8 and 11' : 'Rule 10';
    expectEvents(
      events,
      `${rule}: The watch selects app=x in dev. dev/a (version 2), prod/a (3) and dev/a2 (4) exist when it starts. dev/b (5), prod/b (6) and dev/b2 (7) follow. Only a2 and b2 lack app=x`,
    ).toEqual(['ADDED a, resourceVersion 2', 'ADDED b, resourceVersion 5']);
  });

  it('reports every name, from the first key to the last (rule 8)', () => {
    const registry = createRegistry();
    const all = openWatch(registry, '', { resourceVersion: '1' });
    const byName = openWatch(registry, '', {
      resourceVersion: '1',
      fieldSelector: 'metadata.name=zoo',
    });
    seed(named('0', {}, 'zoo'), named('zoo', {}, '0'));
    expectEvents(
      all.drain(),
      'This watch has no namespace or selector, but a second one selects the name zoo. The test creates zoo/0 and 0/zoo',
    ).toEqual(['ADDED 0, resourceVersion 2', 'ADDED zoo, resourceVersion 3']);
    expectEvents(
      byName.drain(),
      'The watch selects metadata.name=zoo. The test creates zoo/0 and 0/zoo',
    ).toEqual(['ADDED zoo, resourceVersion 3']);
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
    const events = openWatch(registry, '', { resourceVersion: '1' }).drain();
    expectEvents(
      events,
      'Rules 9 and 11: The watch starts from version 1. web is created at 2, and only its metadata changes at 3, 4 and 5',
    ).toEqual([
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
    const [all, byLabel] = [
      openWatch(registry),
      openWatch(registry, '', { labelSelector: 'app=x' }),
    ];
    registry.update(web(1, { ...terminating, labels: { app: 'x' } }));
    expectEvents(
      all.drain(),
      'web has a deletionTimestamp, but still exists. It gets a label after the watch starts',
    ).toEqual(['ADDED web, resourceVersion 2', 'MODIFIED web, resourceVersion 3']);
    expectEvents(
      byLabel.drain(),
      'Rule 11: The watch selects app=x. web has a deletionTimestamp, and gets that label at version 3',
    ).toEqual(['ADDED web, resourceVersion 3']);
  });

  it('applies a fieldSelector to the object before the change too (rule 11)', () => {
    const registry = createRegistry();
    const watch = openWatch(registry, '', {
      resourceVersion: '1',
      fieldSelector: 'spec.replicas=2',
    });
    for (const replicas of [0, 1, 2]) etcd.put(webKey, JSON.stringify(web(replicas)));
    expectEvents(
      watch.drain(),
      'The watch selects spec.replicas=2. At versions 2, 3 and 4, web has 0, 1 and 2 replicas',
    ).toEqual(['ADDED web, resourceVersion 4']);
  });
}
