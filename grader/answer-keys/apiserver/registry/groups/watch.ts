import { expect, it } from 'vitest';
import { attachCalls, runBeside } from '#suite';
import { deployments, expectApiError, named, TestEtcd, web } from '../fixtures.ts';
import { HighRevisionEtcd } from '../high-revision-etcd.ts';
import { etcd, hidden, makeQuickRegistry, over, registryOf, seed } from './set-up.ts';
import { brief } from './watch-events.ts';

/** Rules 8 to 10: where a watch begins. */
export function watch(): void {
  it('reports a create, an update and a delete (rules 9, 11 and 12)', () => {
    const registry = registryOf();
    const watch = registry.watch('', { resourceVersion: '1' });
    const created = registry.create(web());
    const updated = registry.update(web(2));
    registry.delete('default', 'web');
    const last = { ...updated, metadata: { ...updated.metadata, resourceVersion: '4' } };
    const why = hidden.givesPrevKv
      ? 'The test creates, updates and deletes web'
      : "Rule 8: your watcher doesn't request prevKv";
    expect(watch.drain(), why).toEqual([
      { type: 'ADDED', object: created },
      { type: 'MODIFIED', object: updated },
      { type: 'DELETED', object: last },
    ]);
  });

  it('reports every change after an old revision (rule 9)', () => {
    const registry = registryOf();
    seed(named('a'), named('b'));
    registry.delete('default', 'a');
    const watch = registry.watch('', { resourceVersion: '2' });
    expect(
      brief(watch.drain()),
      'The watch starts from resourceVersion 2, so its first change is at 3',
    ).toEqual(['ADDED b, resourceVersion 3', 'DELETED a, resourceVersion 4']);
    seed(named('c'));
    expect(brief(watch.drain())).toEqual(['ADDED c, resourceVersion 5']);
  });

  it("starts with the existing objects if there's no resourceVersion (rule 10)", () => {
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
        'ADDED a, resourceVersion 4',
        `ADDED b, resourceVersion ${before}`,
        `MODIFIED b, resourceVersion ${now}`,
      ]);
    }
  });

  it('reports a change made right after the list (rule 10)', () => {
    const registry = registryOf();
    seed(named('a'));
    hidden.afterNextResponse(() => seed(named('b')));
    const watch = registry.watch();
    expect(
      brief(watch.drain()),
      'Another client creates b, at revision 3, right after etcd responds to your first request',
    ).toEqual(['ADDED a, resourceVersion 2', 'ADDED b, resourceVersion 3']);
  });

  it('neither misses nor repeats events for a client that reads late (rule 9)', () => {
    const registry = registryOf();
    const { metadata } = registry.list();
    const [one, two] = [1, 2].map(() => registry.watch('', { ...metadata }));
    seed(named('a'));
    expect(brief(one?.drain() ?? [])).toEqual(['ADDED a, resourceVersion 2']);
    expect(brief(one?.drain() ?? []), 'A second drain').toEqual([]);
    seed(named('b'));
    expect(brief(two?.drain() ?? []), 'Another watch').toEqual([
      'ADDED a, resourceVersion 2',
      'ADDED b, resourceVersion 3',
    ]);
    expect(brief(one?.drain() ?? [])).toEqual(['ADDED b, resourceVersion 3']);
    expect(one?.ended(), 'ended()').toBe(false);
  });

  it("doesn't report x-y or x2 to a watch on the namespace x (rule 8)", () => {
    const registry = registryOf();
    const ways = [{}, { resourceVersion: '1' }, { fieldSelector: 'metadata.name!=d' }];
    const watches = ways.map((options) => ['x', ''].map((each) => registry.watch(each, options)));
    seed(named('a', {}, 'x'), named('b', {}, 'x-y'), named('c', {}, 'x2'));
    for (const other of ['pods', 'deploymentconfigs', 'deploymentsets', 'my-deployments'])
      etcd.put(`/registry/${other}/x/p`, '{"metadata":{"name":"p"}}');
    for (const [i, [x, all]] of watches.entries()) {
      const how = `watch with ${JSON.stringify(ways[i])}`;
      expect(brief(x?.drain() ?? []), how).toEqual(['ADDED a, resourceVersion 2']);
      expect(brief(all?.drain() ?? []), how).toEqual([
        'ADDED a, resourceVersion 2',
        'ADDED b, resourceVersion 3',
        'ADDED c, resourceVersion 4',
      ]);
    }
  });

  it("starts from the list's revision, not from its newest object's (rule 10)", () => {
    const registry = registryOf();
    const many = Array.from({ length: 12 }, (_, i) => named(`web-${i}`));
    seed(...many, named('old'));
    etcd.deleteRange('/registry/deployments/default/old');
    const told = registry.watch().drain();
    expect(told.map(({ type }) => type)).toEqual(many.map(() => 'ADDED'));
  });

  it('starts with all existing objects, even if they fill more than one page (rule 10)', () => {
    const store = new TestEtcd();
    for (let i = 0; i < 501; i++) store.put(`/registry/deployments/default/${i}`, '{}');
    attachCalls(() => ['registry.watch().drain(), while etcd has 501 Deployments']);
    const watch = makeQuickRegistry(store).watch();
    expect(
      runBeside(watch, (open) => open.drain().length, watch),
      'The number of events',
    ).toBe(501);
  });

  it("handles revisions that don't fit in 32 bits (rules 2 to 4 and 9)", () => {
    const registry = over(new HighRevisionEtcd(), deployments);
    const created = registry.create(web());
    registry.update({ ...created, spec: { replicas: 2 } });
    expectApiError(
      () => registry.update(created),
      'Conflict',
      'A second write from the same version',
    );
    const watch = registry.watch('', { resourceVersion: created.metadata.resourceVersion });
    expect(brief(watch.drain())).toEqual(['MODIFIED web, resourceVersion 4294967299']);
  });
}
