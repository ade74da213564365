import { expect, it } from 'vitest';
import { readNames } from '#exercise/apiserver/request-info';
import * as reference from '#reference/apiserver/request-info';
import { callAll, copyBack } from '#suite';

/**
 * Expects a path such as `nodes/n1/status` to parse as this namespace, resource, name and
 * subresource.
 */
function expectNames(rule: string, path: string, ...expected: [string, string, string, string]) {
  const [namespace, resource, name, subresource] = expected;
  expect(readNames(path.split('/')), rule).toEqual({
    namespace,
    resource,
    name,
    subresource,
  });
}

/** Tests splitting a path into namespace, resource, name and subresource (rules 1 to 3). */
export function testNames(): void {
  it("reads the resource, the object's name and the subresource", () => {
    expectNames('Rule 1', 'nodes/n1/status', '', 'nodes', 'n1', 'status');
  });

  it("returns an empty string for anything that's missing", () => {
    expectNames('Rule 1', 'nodes/n1', '', 'nodes', 'n1', '');
    expectNames('Rule 1', 'nodes', '', 'nodes', '', '');
  });

  it('reads the resource after the namespace', () => {
    expectNames('Rule 2', 'namespaces/shop/pods/web/log', 'shop', 'pods', 'web', 'log');
    expectNames('Rule 2', 'namespaces/shop/pods/web', 'shop', 'pods', 'web', '');
    expectNames('Rule 2', 'namespaces/shop/pods', 'shop', 'pods', '', '');
  });

  it('treats a namespace as an object too', () => {
    expectNames(
      "Rule 1: No namespace is named, so namespaces is the resource, and the other fields are ''",
      'namespaces',
      '',
      'namespaces',
      '',
      '',
    );
    expectNames('Rule 3', 'namespaces/shop', 'shop', 'namespaces', 'shop', '');
  });

  it('treats status and finalize as subresources of the namespace', () => {
    expectNames('Rule 3', 'namespaces/shop/status', 'shop', 'namespaces', 'shop', 'status');
    expectNames('Rule 3', 'namespaces/shop/finalize', 'shop', 'namespaces', 'shop', 'finalize');
  });

  it('ignores names after the subresource', () => {
    expectNames('Rule 1', 'nodes/n1/proxy/a/b', '', 'nodes', 'n1', 'proxy');
    expectNames('Rule 1', 'namespaces/shop/pods/web/proxy/a', 'shop', 'pods', 'web', 'proxy');
    expectNames(
      'Rules 3 and 1',
      'namespaces/shop/status/a',
      'shop',
      'namespaces',
      'shop',
      'status',
    );
  });

  it('matches special words only in full and in position, since objects can have any name', () => {
    expectNames('Rule 2', 'namespaces/shop/pods/status', 'shop', 'pods', 'status', '');
    expectNames('Rule 2', 'namespaces/status/pods', 'status', 'pods', '', '');
    expectNames('Rule 3', 'namespaces/finalize', 'finalize', 'namespaces', 'finalize', '');
    expectNames('Rule 3', 'namespaces/shop/statuses/a', 'shop', 'statuses', 'a', '');
    expectNames('Rule 3', 'namespaces/shop/scale/a', 'shop', 'scale', 'a', '');
    expectNames('Rule 2', 'namespacequotas/shop/status', '', 'namespacequotas', 'shop', 'status');
    expectNames('Rule 2', 'namespaces/namespaces/pods', 'namespaces', 'pods', '', '');
    expectNames('Rule 1', 'nodes/namespaces/status', '', 'nodes', 'namespaces', 'status');
  });

  it('follows rules 1 to 3 for every ordering of the special words', () => {
    const words = ['namespaces', 'pods', 'status', 'web'];
    const extend = (lists: string[][]) =>
      lists.flatMap((list) => words.map((word) => [...list, word]));
    const one = extend([[]]);
    const all = [one, extend(one), extend(extend(one)), extend(extend(extend(one)))].flat();
    const results = callAll(all.map((names) => ({ on: readNames, args: [names] })));
    for (const [i, names] of all.entries())
      expect(results[i], 'Rules 1 to 3').toEqual(reference.readNames(names));
  });

  it("doesn't modify the array of names", () => {
    const names = ['namespaces', 'shop', 'pods', 'web'];
    expect(copyBack(readNames, names).args[0], 'Compared: the names after the call').toEqual(names);
  });
}
