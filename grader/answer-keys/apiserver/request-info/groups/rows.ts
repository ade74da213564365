import { type APIResource, noResource, type RequestInfo } from 'course/kit';
import { expect, it } from 'vitest';
import { callFindRow } from '../lookup-calls.ts';
import { createRow, lists } from '../table.ts';

/** Builds a request from a string such as `apps/v1 deployments/scale`. */
function requestFor(text: string): RequestInfo {
  const [groupVersion = '', names = ''] = text.split(' ');
  const [apiVersion = '', apiGroup = ''] = groupVersion.split('/').reverse();
  const [resource = '', subresource = ''] = names.split('/');
  return {
    ...noResource,
    isResourceRequest: true,
    path: '/',
    verb: 'get',
    name: 'web',
    apiPrefix: apiGroup ? 'apis' : 'api',
    apiGroup,
    apiVersion,
    resource,
    subresource,
  };
}

/**
 * Checks that the request resolves to the discovery table's row at these indexes, or to undefined
 * if they're omitted.
 */
function expectRow(text: string, listIndex?: number, rowIndex?: number): void {
  const expected = listIndex === undefined ? undefined : lists[listIndex]!.resources[rowIndex!];
  const [groupVersion, name] = text.split(' ');
  const note = `Rule 10: The table has ${expected ? 'a' : 'no'} row named ${name} under ${groupVersion}. Compared: the result of findRow`;
  expect(callFindRow(lists, requestFor(text)), note).toEqual(expected);
}

/** Tests looking up a request's resource in the discovery table (rule 10). */
export function testRowLookup(): void {
  it("finds a resource's row", () => {
    expectRow('v1 pods', 0, 5);
    expectRow('v1 secrets', 0, 6);
  });

  it("finds a subresource's own row", () => {
    expectRow('v1 pods/log', 0, 4);
    expectRow('apps/v1 deployments/scale', 1, 1);
  });

  it('distinguishes the same resource in different groups', () => {
    expectRow('metrics.k8s.io/v1beta1 pods', 2, 0);
    expectRow('v1.example/v1 pods', 3, 0);
    const row = callFindRow(lists.toReversed(), requestFor('v1 pods'));
    expect(
      row,
      'Rule 10: The request is for v1, whose list comes last. v1.example/v1 also has a row named pods',
    ).toEqual(lists[0]!.resources[5]);
  });

  it("returns undefined for a resource that isn't in the group or version", () => {
    const others = ['v1 deployments', 'apps/v1 pods', 'v2 pods', 'apps/v2 deployments'];
    for (const text of [...others, 'metrics.k8s.io/v1 pods', 'v1 crontabs']) expectRow(text);
  });

  it("handles a table that's long or that changes", () => {
    const things = Array.from({ length: 12 }, (_, i) => createRow(`things${i}`, `Thing${i}`));
    const table = (resources: APIResource[]) => [{ groupVersion: 'acme.com/v1', resources }];
    const last = requestFor('acme.com/v1 things11');
    expect(callFindRow(table(things), last), 'Rule 10').toEqual(things[11]);
    expect(
      callFindRow(table([]), last),
      'Rule 10: The row was removed after the previous call',
    ).toBeUndefined();
    const other = createRow('things11', 'Other');
    expect(
      callFindRow(table([other]), last),
      'Rule 10: The row was added after the previous call',
    ).toEqual(other);
  });

  it('returns undefined for an unknown subresource', () => {
    for (const text of ['v1 pods/scale', 'v1 secrets/status', 'apps/v1 deployments/log'])
      expectRow(text);
  });

  it("returns undefined for short names, which aren't valid in URLs", () => {
    for (const text of ['v1 po', 'v1 pod', 'v1 Pod', 'v1 constructor']) expectRow(text);
  });

  it('ignores the verb', () => {
    const request = { ...requestFor('v1 pods/log'), verb: 'delete' };
    expect(
      callFindRow(lists, request),
      "Rule 10: The row pods/log exists, though delete isn't in its verbs",
    ).toEqual(lists[0]!.resources[4]);
  });
}
