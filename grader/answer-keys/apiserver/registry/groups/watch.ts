import { expect, it } from 'vitest';
import { attachCalls, runBeside } from '#suite';
import { deployments, expectApiError, named, TestEtcd, web } from '../fixtures.ts';
import { HighRevisionEtcd } from '../high-revision-etcd.ts';
import { expectEvents, formatEvents } from './expect-events.ts';
import {
  createFastRegistry,
  createRegistry,
  createRegistryOn,
  etcd,
  rawEtcd,
  seed,
} from './harness.ts';
import { openWatch, openWatchOn } from './open-watch.ts';

/**
 * Tests where a watch starts (rules 8 to 10 in the exercise's brief.md). `seed` stores objects
 * directly in etcd, whose first write gets resourceVersion 2. `watch('')` covers all namespaces,
 * and `drain` returns the pending events.
 */
export function testWatchStart(): void {
  it('reports a create, an update and a delete (rules 9, 11 and 12)', () => {
    const registry = createRegistry();
    const watch = openWatch(registry, '', { resourceVersion: '1' });
    const created = registry.create(web());
    const updated = registry.update(web(2));
    registry.delete('default', 'web');
    const last = { ...updated, metadata: { ...updated.metadata, resourceVersion: '4' } };
    const events = watch.drain();
    const note =
      'The watch starts from version 1. `web` is created at 2, updated at 3 and deleted at 4';
    const rules = events.length === 3 ? 'Rule 11' : 'Rules 11, 9 and 8';
    const why = rawEtcd.givesPrevKv
      ? `${rules}: ${note}`
      : "Rule 8: Your watcher doesn't request prevKv";
    expect(
      events.map(({ type }) => type),
      `${why}. Compared: the types of the events that drain returned`,
    ).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
    const expected = [
      { type: 'ADDED', object: created },
      { type: 'MODIFIED', object: updated },
      { type: 'DELETED', object: last },
    ] as const;
    expectEvents(events, `Rule 12: ${note}`).toEqual(formatEvents(expected));
    expect(events, `Rule 12: ${note}. Compared: the ADDED, MODIFIED and DELETED events`).toEqual(
      expected,
    );
  });

  it('reports every change after an old revision (rule 9)', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'));
    registry.delete('default', 'a');
    const watch = openWatch(registry, '', { resourceVersion: '2' });
    expectEvents(
      watch.drain(),
      'The watch starts from resourceVersion 2, at which `a` was created. `b` was created at 3, and `a` was deleted at 4',
    ).toEqual(['ADDED b, resourceVersion 3', 'DELETED a, resourceVersion 4']);
    seed(named('c'));
    expectEvents(watch.drain(), 'Since the last drain, `c` was created at version 5').toEqual([
      'ADDED c, resourceVersion 5',
    ]);
  });

  it("starts with the existing objects if there's no resourceVersion (rule 10)", () => {
    const registry = createRegistry();
    seed(named('a'), named('b'));
    registry.update({ ...named('a'), data: { key: 'value' } });
    for (const options of [{}, { resourceVersion: '' }, { resourceVersion: '0' }]) {
      const watch = openWatch(registry, 'default', options);
      registry.updateStatus({ ...named('b'), status: { options } });
      const events = watch.drain();
      const now = registry.get('default', 'b').metadata.resourceVersion;
      const before = Number(now) === 5 ? 3 : Number(now) - 1;
      expectEvents(
        events,
        `\`a\` (version 4) and \`b\` (version ${before}) exist when the watch starts, with the options ${JSON.stringify(options)}. Then \`b\` is updated`,
      ).toEqual([
        'ADDED a, resourceVersion 4',
        `ADDED b, resourceVersion ${before}`,
        `MODIFIED b, resourceVersion ${now}`,
      ]);
    }
  });

  it('reports a change made right after the list (rule 10)', () => {
    const registry = createRegistry();
    seed(named('a'));
    rawEtcd.afterNextResponse(() => seed(named('b')));
    const watch = openWatch(registry);
    expectEvents(
      watch.drain(),
      'Another client creates `b`, at revision 3, right after etcd responds to your first request',
    ).toEqual(['ADDED a, resourceVersion 2', 'ADDED b, resourceVersion 3']);
  });

  it('neither misses nor repeats events for a client that reads late (rule 9)', () => {
    const registry = createRegistry();
    const { metadata } = registry.list();
    const [one, two] = [1, 2].map(() => openWatch(registry, '', { ...metadata }));
    seed(named('a'));
    expectEvents(
      one?.drain() ?? [],
      'The watch starts from version 1, and `a` is created at 2',
    ).toEqual(['ADDED a, resourceVersion 2']);
    expectEvents(one?.drain() ?? [], 'Nothing has been written since the last drain').toEqual([]);
    seed(named('b'));
    expectEvents(
      two?.drain() ?? [],
      'This is the first drain of a second watch, which also starts from version 1',
    ).toEqual(['ADDED a, resourceVersion 2', 'ADDED b, resourceVersion 3']);
    expectEvents(
      one?.drain() ?? [],
      'Since this watch was last drained, `b` was created at version 3',
    ).toEqual(['ADDED b, resourceVersion 3']);
    expect(one?.ended(), 'Nobody has stopped the watch').toBe(false);
  });

  it("doesn't report x-y or x2 to a watch on the namespace x (rule 8)", () => {
    const registry = createRegistry();
    const optionSets = [{}, { resourceVersion: '1' }, { fieldSelector: 'metadata.name!=d' }];
    const watches = optionSets.map((options) =>
      ['x', ''].map((each) => openWatch(registry, each, options)),
    );
    seed(named('a', {}, 'x'), named('b', {}, 'x-y'), named('c', {}, 'x2'));
    for (const other of ['pods', 'deploymentconfigs', 'deploymentsets', 'my-deployments'])
      etcd.put(`/registry/${other}/x/p`, '{"metadata":{"name":"p"}}');
    for (const [i, [x, all]] of watches.entries()) {
      const message = (namespace: string) =>
        `After watch('${namespace}', ${JSON.stringify(optionSets[i])}), the test creates the Deployments x/a, x-y/b and x2/c, and x/p of other resources`;
      expectEvents(x?.drain() ?? [], message('x')).toEqual(['ADDED a, resourceVersion 2']);
      expectEvents(
        all?.drain() ?? [],
        `This is the ordinary watch on all namespaces. ${message('')}`,
      ).toEqual([
        'ADDED a, resourceVersion 2',
        'ADDED b, resourceVersion 3',
        'ADDED c, resourceVersion 4',
      ]);
    }
  });

  it("starts from the list's revision, not from its newest object's (rule 10)", () => {
    const registry = createRegistry();
    const many = Array.from({ length: 12 }, (_, i) => named(`web-${i}`));
    seed(...many, named('old'));
    etcd.deleteRange('/registry/deployments/default/old');
    const events = openWatch(registry).drain();
    expect(
      events.map(({ type }) => type),
      '12 objects exist when the watch starts. A 13th was created after them, and is already deleted. Compared: the types of the events that drain returned',
    ).toEqual(many.map(() => 'ADDED'));
  });

  it('starts with all existing objects, even if they fill more than one page (rule 10)', () => {
    const store = new TestEtcd();
    for (let i = 0; i < 501; i++) store.put(`/registry/deployments/default/${i}`, '{}');
    attachCalls(() => [
      'watch = registry.watch(), while etcd has 501 Deployments',
      'watch.drain()',
    ]);
    const watch = createFastRegistry(store).watch();
    expect(
      runBeside(watch, (open) => open.drain().length, watch),
      'Compared: the number of events that drain returned',
    ).toBe(501);
  });

  it("handles revisions that don't fit in 32 bits (rules 2 to 4 and 9)", () => {
    const store = new HighRevisionEtcd();
    const registry = createRegistryOn(store, deployments);
    const created = registry.create(web());
    registry.update({ ...created, spec: { replicas: 2 } });
    expectApiError(
      () => registry.update(created),
      'Conflict',
      'Rule 4: The update is for resourceVersion 4294967298, but web is at 4294967299',
    );
    const watch = openWatchOn(store, registry, '', {
      resourceVersion: created.metadata.resourceVersion,
    });
    expectEvents(
      watch.drain(),
      'Rule 9: The watch starts from version 4294967298, and web is updated once after that',
    ).toEqual(['MODIFIED web, resourceVersion 4294967299']);
  });
}
