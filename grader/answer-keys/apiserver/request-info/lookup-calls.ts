import type { APIResource, APIResourceList, RequestInfo } from 'course/kit';
import { findPath, findRow } from '#exercise/apiserver/request-info';
import { attachCalls } from '#suite';

type Lists = readonly APIResourceList[];

/** Calls the learner's `findRow` and attaches a summary of the discovery table to any failure. */
export function callFindRow(lists: Lists, info: RequestInfo): APIResource | undefined {
  const { verb, apiGroup, apiVersion, resource, subresource } = info;
  const parts = `{ verb: "${verb}", apiGroup: "${apiGroup}", apiVersion: "${apiVersion}", resource: "${resource}", subresource: "${subresource}" }`;
  return withCallSummary(`findRow(lists, ${parts})`, lists, () => findRow(lists, info));
}

/** Calls the learner's `findPath` and attaches a summary of the discovery table to any failure. */
export function callFindPath(
  lists: Lists,
  word: string,
  namespace: string,
  name: string,
): string | undefined {
  const args = [word, namespace, name].map((each) => JSON.stringify(each)).join(', ');
  const run = () => findPath(lists, word, namespace, name);
  return withCallSummary(`findPath(lists, ${args})`, lists, run);
}

function withCallSummary<T>(call: string, lists: Lists, run: () => T): T {
  const legend = '  lists, with each row as name (kind, short names):';
  attachCalls(() => [[call, legend, ...lists.map(formatResourceList)].join('\n')]);
  return run();
}

/** Formats a resource list as `v1: namespaces (Namespace, ns), pods/log (Pod)`. */
function formatResourceList({ groupVersion, resources }: APIResourceList): string {
  const rows = resources.map(
    ({ name, kind, shortNames = [] }) => `${name} (${[kind, ...shortNames].join(', ')})`,
  );
  return `    ${groupVersion}: ${rows.join(', ')}`;
}
