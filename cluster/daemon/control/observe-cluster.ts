import type { Node, ObjectMeta, Stored } from 'course/kit';
import type { AdminClient } from '../../supervisor/admin-client.ts';
import type { MemberView, NodeView, ObjectView } from './cluster-view.ts';

/** What a screen shows of the objects, in this order. */
const shown = [
  ['pods', '/api/v1/pods'],
  ['deployments', '/apis/apps/v1/deployments'],
  ['replicasets', '/apis/apps/v1/replicasets'],
  ['services', '/api/v1/services'],
  ['endpointslices', '/apis/discovery.k8s.io/v1/endpointslices'],
  ['configmaps', '/api/v1/configmaps'],
  ['jobs', '/apis/batch/v1/jobs'],
] as const;

const asTable = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

interface Table {
  readonly columnDefinitions: readonly { readonly name: string; readonly priority?: number }[];
  readonly rows: readonly {
    readonly cells: readonly unknown[];
    readonly object: { readonly metadata: Stored<{ metadata?: ObjectMeta }>['metadata'] };
  }[];
}

/** Columns that stand elsewhere on a screen, or are too long for it. */
const leftOut = new Set(['Name', 'Age', 'Restarts', 'Cluster-IP', 'External-IP', 'Endpoints']);

/** Reads the objects that a screen shows, as `kubectl get` would. */
export async function listObjects(client: AdminClient, now: number): Promise<ObjectView[]> {
  const lists = await Promise.all(
    shown.map(async ([resource, url]) => {
      const { columnDefinitions, rows } = await client.get<Table>(url, asTable);
      const columns = columnDefinitions.map(({ name, priority = 0 }, at) => ({
        name,
        priority,
        at,
      }));
      return rows.map(({ cells, object }): ObjectView => {
        const { namespace = '', name, creationTimestamp } = object.metadata;
        const told = columns.filter((each) => each.priority === 0 && !leftOut.has(each.name));
        const state = told.map(({ at }) => String(cells[at])).join('  ');
        const node = cells[columns.find((each) => each.name === 'Node')?.at ?? -1];
        return {
          resource,
          namespace,
          name,
          state,
          isWell: isWell(state),
          ...(typeof node === 'string' && node !== '<none>' && { node }),
          ageMs: now - Date.parse(String(creationTimestamp)),
        };
      });
    }),
  );
  return lists.flat();
}

/** `2/3` is not well, and neither is a Pod that does not run. */
function isWell(state: string): boolean {
  const [, ready, wanted] = /^(\d+)\/(\d+)\b/.exec(state) ?? [];
  return ready === wanted && !/Error|BackOff|Unknown|Failed|Evicted|Pending/.test(state);
}

/** How the nodes are. `isCut` knows those whose connection somebody has cut. */
export async function listNodes(
  client: AdminClient,
  isCut: (node: string) => boolean,
): Promise<NodeView[]> {
  const { items } = await client.get<{ items: Stored<Node>[] }>('/api/v1/nodes');
  return items.map(({ metadata: { name }, spec, status }) => ({
    name,
    cut: isCut(name),
    unschedulable: spec?.unschedulable === true,
    ready: status?.conditions?.find(({ type }) => type === 'Ready')?.status === 'True',
  }));
}

/** The members of etcd, those that are stopped too. */
export function listMembers(
  running: readonly { id: number; leader: number; term: number; revision: number }[],
): MemberView[] {
  return [1, 2, 3].map((id) => {
    const found = running.find((member) => member.id === id);
    if (!found) return { id, runs: false, leads: false, term: 0, revision: 0 };
    const { leader, term, revision } = found;
    return { id, runs: true, leads: leader === id, term, revision };
  });
}
