import { expect, it } from 'vitest';
import { findPath, parseRequestInfo } from '#exercise/apiserver/request-info';
import { copyBack } from '#suite';
import { callFindPath, callFindRow } from '../lookup-calls.ts';
import { createRow, lists } from '../table.ts';

/** Expects kubectl-style arguments such as `po web -n shop` to resolve to this path. */
function expectPath(rule: string, command: string, expected: string | undefined): void {
  const [words = '', namespace = ''] = command.split(' -n ');
  const [word = '', name = ''] = words.split(' ');
  expect(callFindPath(lists, word, namespace, name), `${rule}: ${command}`).toBe(expected);
}

/**
 * Tests `findPath(lists, word, namespace, name)`, which resolves a resource name or alias to a URL
 * path, as kubectl does (rules 11 to 14 in the exercise's brief.md). `lists` is the apiserver's
 * discovery table, with one row per resource.
 */
export function testPathLookup(): void {
  it('finds a resource by its name', () => {
    expectPath('rule 11', 'pods web -n shop', '/api/v1/namespaces/shop/pods/web');
  });

  it('finds a resource by its singular name', () => {
    expectPath('rule 11', 'pod web -n shop', '/api/v1/namespaces/shop/pods/web');
    expectPath('rule 11', 'secret -n shop', '/api/v1/namespaces/shop/secrets');
  });

  it('finds a resource by its kind, ignoring case', () => {
    const deployments = '/apis/apps/v1/namespaces/shop/deployments';
    expectPath('rule 11', 'Deployment -n shop', deployments);
    expectPath('rule 11', 'DEPLOYMENTS -n shop', deployments);
    expectPath(...(['rule 11', 'podmetrics'] as const), '/apis/metrics.k8s.io/v1beta1/pods');
  });

  it('finds a resource by its short name', () => {
    expectPath('rule 12', 'po web -n shop', '/api/v1/namespaces/shop/pods/web');
    expectPath('rule 12', 'deploy web -n shop', '/apis/apps/v1/namespaces/shop/deployments/web');
    expectPath('rule 12', 'whale', '/apis/v1.example/v1/pods');
  });

  it('prefers a full name to a short name, even in a later row', () => {
    const resources = [createRow('poddlers', 'Poddler', { shortNames: ['pods', 'pod', 'po'] })];
    const extended = [{ groupVersion: 'acme.com/v1', resources }, ...lists];
    expect(callFindPath(extended, 'pods', '', ''), 'rule 12: pods').toBe('/api/v1/pods');
    expect(callFindPath(extended, 'pod', '', ''), 'rule 12: pod').toBe('/api/v1/pods');
    expect(callFindPath(extended, 'po', '', ''), 'rule 12: po').toBe('/apis/acme.com/v1/poddlers');
  });

  it('uses the first matching row, whichever field matches', () => {
    const resources = [createRow('widgets', 'Gadget'), createRow('gadget', 'Thing')];
    const pods = [createRow('pods', 'Pod')];
    const extended = [
      { groupVersion: 'acme.com/v1', resources },
      { groupVersion: 'acme.com/v2', resources: pods },
      ...lists,
    ];
    expect(callFindPath(extended, 'gadget', '', ''), 'rule 11: gadget').toBe(
      '/apis/acme.com/v1/widgets',
    );
    expect(callFindPath(extended, 'pods', '', ''), 'rule 11: pods').toBe('/apis/acme.com/v2/pods');
  });

  it('matches only whole words that are in the table', () => {
    const resources = [
      createRow('policies', 'Policy', { shortNames: ['pol', 'pc'], verbs: ['create'] }),
      createRow('endpoints', 'Endpoints', { singularName: '' }),
    ];
    const table = [{ groupVersion: 'v1', resources }];
    for (const word of ['policy', 'pc'])
      expect(callFindPath(table, word, '', ''), `rules 11 and 12: ${word}`).toBe(
        '/api/v1/policies',
      );
    for (const word of ['policys', 'polici', 'endpoint', 'p', 'PC'])
      expect(callFindPath(table, word, '', ''), `rule 13: ${word}`).toBeUndefined();
  });

  it('ignores subresource rows', () => {
    for (const word of ['eviction', 'Scale', 'pods/log', 'log'])
      expectPath('rule 13', word, undefined);
  });

  it('returns undefined for an unknown word', () => {
    for (const word of ['pots', 'p', 'constructor']) expectPath('rule 13', word, undefined);
  });

  it("omits the namespace if it's empty or the resource is cluster-scoped", () => {
    expectPath('rule 14', 'no n1 -n shop', '/api/v1/nodes/n1');
    expectPath('rule 14', 'ns shop -n default', '/api/v1/namespaces/shop');
    expectPath('rule 14', 'no n1', '/api/v1/nodes/n1');
    expectPath('rule 14', 'pods', '/api/v1/pods');
    expectPath('rule 14', 'pods web', '/api/v1/pods/web');
  });

  it('puts any named group under /apis', () => {
    const resources = [createRow('crontabs', 'CronTab')];
    const path = callFindPath([{ groupVersion: 'v1/v2', resources }], 'crontab', 'a', 'b');
    expect(path, 'rule 14: a group named v1').toBe('/apis/v1/v2/namespaces/a/crontabs/b');
  });

  it("doesn't modify the table", () => {
    const { args } = copyBack(findPath, lists, 'po', 'shop', 'web');
    expect(args[0], 'the input lists').toEqual(lists);
  });

  it('builds a path that leads back to the same row', () => {
    for (const [word, groupVersion, name] of [
      ['po', 'v1', 'pods'],
      ['no', 'v1', 'nodes'],
      ['ns', 'v1', 'namespaces'],
      ['deploy', 'apps/v1', 'deployments'],
    ] as const) {
      const row = lists
        .find((list) => list.groupVersion === groupVersion)!
        .resources.find((each) => each.name === name);
      const path = callFindPath(lists, word, 'shop', 'web') ?? '';
      expect(callFindRow(lists, parseRequestInfo('GET', path)), `${word}: ${path}`).toEqual(row);
    }
  });
}
