import { EtcdError } from 'course/kit';
import { expect, it } from 'vitest';
import type { Registry } from '#exercise/apiserver/registry';
import { catchApiError, expectApiError, ignoreApiError, named, nodes, web } from '../fixtures.ts';
import { createAll, createRegistry, etcd, itemNames, rawEtcd, seed } from '../groups/harness.ts';

/**
 * Tests listing with selectors, pagination and past revisions. `named` takes a name, labels and a
 * namespace. `seed` stores objects directly in etcd, whose first write gets revision 2.
 */
export function testList(): void {
  it('sets the resourceVersion of an empty list', () => {
    const registry = createRegistry();
    etcd.put('/registry/pods/default/p', '{}');
    expect(registry.list()).toEqual({
      apiVersion: 'apps/v1',
      kind: 'DeploymentList',
      items: [],
      metadata: { resourceVersion: '2' },
    });
  });

  it('returns objects in key order, each with its own resourceVersion', () => {
    const registry = createRegistry();
    const [c, a, b] = seed(named('c'), named('a'), named('b', {}, 'x'));
    etcd.put('/registry/pods/default/p', '{}');
    const list = registry.list();
    expect(list.items).toEqual([a, c, b]);
    expect(list.metadata.resourceVersion, 'The revision of etcd, not of the newest object').toBe(
      '5',
    );
  });

  it('lists one namespace without those that share its prefix', () => {
    const registry = createRegistry();
    seed(named('a', {}, 'x'), named('b', {}, 'x-y'), named('c', {}, 'w'));
    expect([
      itemNames(registry.list('x')),
      itemNames(registry.list('')),
      itemNames(registry.list('v')),
    ]).toEqual([['a'], ['c', 'b', 'a'], []]);
    const cluster = createRegistry(nodes);
    createAll(cluster, named('n1'), named('n2'));
    expect(itemNames(cluster.list(''))).toEqual(['n1', 'n2']);
  });

  it('filters by label and field selectors', () => {
    const registry = createRegistry();
    seed(named('a', { app: 'x' }), named('b', { app: 'y' }), web(3));
    expect(itemNames(registry.list('default', { labelSelector: 'app in (x,z)' }))).toEqual(['a']);
    expect(itemNames(registry.list('', { fieldSelector: 'spec.replicas=3' }))).toEqual(['web']);
    const both = { labelSelector: 'app', fieldSelector: 'metadata.name!=a' };
    expect(itemNames(registry.list('', both))).toEqual(['b']);
    expect(itemNames(registry.list('', { labelSelector: '' })), 'An empty selector').toEqual([
      'a',
      'b',
      'web',
    ]);
  });

  it('lists a past revision with Exact, and the latest revision otherwise', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'));
    registry.delete('default', 'a');
    const exact = registry.list('', { resourceVersion: '2', resourceVersionMatch: 'Exact' });
    expect([itemNames(exact), exact.metadata.resourceVersion]).toEqual([['a'], '2']);
    for (const options of [
      { resourceVersion: '0' },
      { resourceVersion: '2' },
      { resourceVersion: '2', resourceVersionMatch: 'NotOlderThan' as const },
    ])
      expect(registry.list('', options).metadata.resourceVersion, JSON.stringify(options)).toBe(
        '4',
      );
  });

  /**
   * Lists every page and returns each one's names and resourceVersion. Calls `between` after each
   * page except the last.
   */
  function listPages(registry: Registry, namespace: string, options: object, between?: () => void) {
    const results: unknown[] = [];
    let next: string | undefined;
    for (let page = 0; page < 6; page++) {
      const list = registry.list(namespace, { ...options, ...(next && { continue: next }) });
      results.push(`${itemNames(list).join(' ')} at ${list.metadata.resourceVersion}`);
      next = list.metadata.continue;
      if (!next) return results;
      between?.();
    }
    return [...results, 'and so on'];
  }

  it('serves every page from the revision of the first', () => {
    const registry = createRegistry();
    seed(...['a', 'b', 'c', 'd', 'e'].map((name) => named(name)));
    let changes = 0;
    const between = () => {
      seed(named(`c${++changes}`));
      if (changes === 1) registry.delete('default', 'd');
    };
    expect(listPages(registry, 'default', { limit: 2 }, between)).toEqual([
      'a b at 6',
      'c d at 6',
      'e at 6',
    ]);
  });

  it('omits the continue token on the last page, even a full one', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'));
    expect(listPages(registry, '', { limit: 2 })).toEqual(['a b at 3']);
    expect(listPages(registry, '', { limit: 0 }), 'A limit of 0').toEqual(['a b at 3']);
    expect(listPages(registry, '', { limit: 9 })).toEqual(['a b at 3']);
  });

  it('counts only matching objects toward the limit, and stays in the namespace', () => {
    const registry = createRegistry();
    seed(
      ...[named('a', { x: '1' }), named('b'), named('c', { x: '1' }), named('d', { x: '1' })],
      ...[named('e'), named('z', { x: '1' }, 'later')],
    );
    expect(listPages(registry, 'default', { limit: 2, labelSelector: 'x' })).toEqual([
      'a c at 7',
      'd at 7',
    ]);
  });

  it("doesn't skip a name that starts with the previous page's last name", () => {
    const registry = createRegistry();
    seed(...['a', 'a-b', 'a.b', 'ab'].map((name) => named(name)));
    expect(listPages(registry, '', { limit: 1 })).toEqual([
      'a at 5',
      'a-b at 5',
      'a.b at 5',
      'ab at 5',
    ]);
  });

  it('paginates a list with Exact', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'), named('c'));
    const options = { limit: 1, resourceVersion: '3', resourceVersionMatch: 'Exact' };
    const { metadata, items } = registry.list('', options as object);
    registry.delete('default', 'b');
    const rest = registry.list('', { limit: 1, continue: metadata.continue ?? '' });
    expect([itemNames({ items }), itemNames(rest), rest.metadata]).toEqual([
      ['a'],
      ['b'],
      { resourceVersion: '3' },
    ]);
  });

  it('throws 410 Expired for a compacted revision', () => {
    const registry = createRegistry();
    seed(named('a'), named('b'), named('c'));
    const first = registry.list('', { limit: 1 });
    registry.delete('default', 'c');
    etcd.compact(5);
    const exact = { resourceVersion: '4', resourceVersionMatch: 'Exact' } as const;
    const list = (options: object) => () => registry.list('', options);
    const rest = { continue: first.metadata.continue ?? '' };
    expectApiError(list(rest), 'Expired', 'The next page of a list at revision 4');
    expectApiError(list(exact), 'Expired', 'Exact at revision 4');
    expect(itemNames(registry.list()), 'A new list').toEqual(['a', 'b']);
  });

  it('propagates other etcd errors unchanged', () => {
    const registry = createRegistry();
    rawEtcd.failNextRequest(new EtcdError('FutureRev'));
    expect(() => registry.list()).toThrow(new EtcdError('FutureRev').message);
  });

  it("doesn't leak objects through another namespace's continue token", () => {
    const registry = createRegistry();
    seed(named('a', {}, 'x'), named('b', {}, 'x'), named('c', {}, 'y'));
    const { metadata } = registry.list('x', { limit: 1 });
    const options = { continue: metadata.continue ?? '' };
    const results = ignoreApiError(() => itemNames(registry.list('y', options))) ?? [];
    expect(
      results.filter((name) => name !== 'c'),
      'Objects from x in a list of y',
    ).toEqual([]);
  });

  it('throws 400 for a malformed continue token', () => {
    const registry = createRegistry();
    const tokens = [
      {},
      { revision: 1 },
      { after: 'a' },
      { revision: 0, after: 'a' },
      { revision: 1, after: 2 },
      { revision: '1', after: 'a' },
    ];
    for (const text of ['{', 'null', '5', ...tokens.map((token) => JSON.stringify(token))]) {
      const error = catchApiError(() => registry.list('', { continue: text }), `continue: ${text}`);
      expect([error.reason, error.message]).toEqual(['BadRequest', 'continue key is not valid']);
    }
  });
}
