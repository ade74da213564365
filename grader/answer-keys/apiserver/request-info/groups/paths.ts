import { expect, it } from 'vitest';
import { findPath, parseRequestInfo } from '#exercise/apiserver/request-info';
import { copyBack } from '#suite';
import { callFindPath, callFindRow } from '../lookup-calls.ts';
import { createRow, lists } from '../table.ts';

/** Strips a path's root, namespace and name, which leaves its row: `/apps/v1/deployments`. */
function rowOf(path: string | undefined, name: string): string {
  return String(path).replace(new RegExp(`^/?apis?|/namespaces/[^/]*(?=/)|/${name}$`, 'g'), '');
}

/** Expects kubectl-style arguments such as `po web -n shop` to resolve to this path. */
function expectPath(note: string, command: string, expected: string | undefined): void {
  const [words = '', namespace = ''] = command.split(' -n ');
  const [word = '', name = ''] = words.split(' ');
  const path = callFindPath(lists, word, namespace, name);
  const isRightRow = rowOf(path, name) === rowOf(expected, name) && !note.startsWith('Rule 14');
  expect(path, `${isRightRow ? 'Rule 14' : note}. Compared: the result of findPath`).toBe(expected);
}

/**
 * Tests `findPath(lists, word, namespace, name)`, which resolves a resource name or alias to a URL
 * path, as kubectl does (rules 11 to 14 in the exercise's brief.md). `lists` is the apiserver's
 * discovery table, with one row per resource.
 */
export function testPathLookup(): void {
  it('finds a resource by its name', () => {
    expectPath(
      'Rules 11 and 14: The first row named pods is in v1, and is namespaced',
      'pods web -n shop',
      '/api/v1/namespaces/shop/pods/web',
    );
  });

  it('ignores subresource rows', () => {
    for (const word of ['eviction', 'Scale', 'pods/log', 'log'])
      expectPath(`Rule 13: No row matches ${word} once subresources are ignored`, word, undefined);
  });

  it('finds a resource by its singular name', () => {
    expectPath(
      'Rule 11: pod is the singularName of the row named pods, and a path uses the name of the row',
      'pod web -n shop',
      '/api/v1/namespaces/shop/pods/web',
    );
    expectPath(
      'Rule 11: secret is the singularName of secrets',
      'secret -n shop',
      '/api/v1/namespaces/shop/secrets',
    );
  });

  it('finds a resource by its kind, ignoring case', () => {
    const deployments = '/apis/apps/v1/namespaces/shop/deployments';
    expectPath('Rule 11: The kind Deployment is in apps/v1', 'Deployment -n shop', deployments);
    expectPath('Rule 11', 'DEPLOYMENTS -n shop', deployments);
    expectPath(
      'Rule 11: The row with the kind PodMetrics has an empty singularName',
      'podmetrics',
      '/apis/metrics.k8s.io/v1beta1/pods',
    );
  });

  it('finds a resource by its short name', () => {
    expectPath(
      'Rule 12: The first row with the short name po is in v1',
      'po web -n shop',
      '/api/v1/namespaces/shop/pods/web',
    );
    expectPath('Rule 12', 'deploy web -n shop', '/apis/apps/v1/namespaces/shop/deployments/web');
    expectPath(
      'Rule 12: whale is a short name in the group v1.example',
      'whale',
      '/apis/v1.example/v1/pods',
    );
  });

  it("omits the namespace if it's empty or the resource is cluster-scoped", () => {
    expectPath("Rule 14: The row nodes isn't namespaced", 'no n1 -n shop', '/api/v1/nodes/n1');
    expectPath(
      "Rule 14: The row namespaces isn't namespaced",
      'ns shop -n default',
      '/api/v1/namespaces/shop',
    );
    expectPath("Rule 14: The row nodes isn't namespaced", 'no n1', '/api/v1/nodes/n1');
    expectPath('Rule 14: The namespace is empty', 'pods', '/api/v1/pods');
    expectPath('Rule 14: The namespace is empty', 'pods web', '/api/v1/pods/web');
  });

  it('prefers a full name to a short name, even in a later row', () => {
    const resources = [createRow('poddlers', 'Poddler', { shortNames: ['pods', 'pod', 'po'] })];
    const extended = [{ groupVersion: 'acme.com/v1', resources }, ...lists];
    expect(
      callFindPath(extended, 'pods', '', ''),
      'Rule 12: pods is a short name of poddlers, but a full name of pods in v1',
    ).toBe('/api/v1/pods');
    expect(
      callFindPath(extended, 'pod', '', ''),
      'Rule 12: pod is a short name of poddlers, but a full name of pods in v1',
    ).toBe('/api/v1/pods');
    expect(
      callFindPath(extended, 'po', '', ''),
      'Rule 12: poddlers is the first row with the short name po',
    ).toBe('/apis/acme.com/v1/poddlers');
  });

  it('uses the first matching row, whichever field matches', () => {
    const resources = [createRow('widgets', 'Gadget'), createRow('gadget', 'Thing')];
    const pods = [createRow('pods', 'Pod')];
    const extended = [
      { groupVersion: 'acme.com/v1', resources },
      { groupVersion: 'acme.com/v2', resources: pods },
      ...lists,
    ];
    expect(
      callFindPath(extended, 'gadget', '', ''),
      'Rule 11: The first row matches by its kind, and the second by its name',
    ).toBe('/apis/acme.com/v1/widgets');
    expect(
      callFindPath(extended, 'pods', '', ''),
      'Rule 11: The first row named pods is in acme.com/v2',
    ).toBe('/apis/acme.com/v2/pods');
  });

  it('matches only whole words that are in the table', () => {
    const resources = [
      createRow('policies', 'Policy', { shortNames: ['pol', 'pc'], verbs: ['create'] }),
      createRow('endpoints', 'Endpoints', { singularName: '' }),
    ];
    const table = [{ groupVersion: 'v1', resources }];
    for (const word of ['policy', 'pc'])
      expect(callFindPath(table, word, '', ''), 'Rules 11 and 12').toBe('/api/v1/policies');
    for (const word of ['policys', 'polici', 'endpoint', 'p', 'PC'])
      expect(
        callFindPath(table, word, '', ''),
        `Rules 11 and 12: ${word} isn't a row's name, singularName, kind or exact short name`,
      ).toBeUndefined();
  });

  it('returns undefined for an unknown word', () => {
    for (const word of ['pots', 'p', 'constructor']) expectPath('Rule 13', word, undefined);
  });

  it('puts any named group under /apis', () => {
    const resources = [createRow('crontabs', 'CronTab')];
    const path = callFindPath([{ groupVersion: 'v1/v2', resources }], 'crontab', 'a', 'b');
    expect(path, 'Rule 14: The group is named v1, and its version is v2').toBe(
      '/apis/v1/v2/namespaces/a/crontabs/b',
    );
  });

  it("doesn't modify the table", () => {
    const { args } = copyBack(findPath, lists, 'po', 'shop', 'web');
    expect(args[0], 'Compared: the lists after the call').toEqual(lists);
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
      expect(
        callFindRow(lists, parseRequestInfo('GET', path)),
        `Rules 14 and 10: Your findPath turned ${word} into "${path}", which the test parsed and passed to findRow`,
      ).toEqual(row);
    }
  });
}
