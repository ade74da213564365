import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { OpenCluster } from '../open-cluster.ts';
import type { ClusterView, ComponentView, PartView } from './cluster-view.ts';
import { listMembers, listNodes, listObjects } from './observe-cluster.ts';

/**
 * Builds the snapshot of a cluster that the UI shows. If a debugger has paused the cluster, returns
 * a partial view instead of waiting for it.
 */
export async function getClusterView(cluster: OpenCluster): Promise<ClusterView> {
  const { debugServer } = cluster;
  const finished = new AbortController();
  const observed = observeCluster(cluster);
  const view = debugServer
    ? await Promise.race([observed, debugServer.whenPaused(finished.signal)]).finally(() =>
        finished.abort(),
      )
    : await observed;
  return view ?? getPausedView(cluster);
}

function getPausedView(cluster: OpenCluster): ClusterView {
  const { activity, addons, core, debugServer } = cluster;
  const location = debugServer?.pausedAt ? core.locate(debugServer.pausedAt) : null;
  return {
    at: clusterNow(),
    objects: [],
    nodes: [],
    members: [],
    halt: location ?? { file: "one of the course's files", line: 0 },
    addons: addons.views,
    happenings: activity.latest,
    parts: listParts(cluster),
    components: listComponents(cluster),
  };
}

async function observeCluster(cluster: OpenCluster): Promise<ClusterView> {
  const { admin, core, activity, addons } = cluster;
  const at = clusterNow();
  let apiError: string | undefined;
  const [objects, nodes, status] = await Promise.all([
    // The apiserver can't respond without etcd, authentication and authorization, but the rest of
    // the view is still useful.
    listObjects(admin, at).catch(() => []),
    listNodes(admin, (name) =>
      core.interferences.some((action) => action.do === 'cut-node' && action.node === name),
    ).catch((error: Error) => {
      apiError = error.message;
      return [];
    }),
    core.send({ etcd: { call: 'status' } }),
  ]);
  const runningMembers = 'etcd' in status && 'value' in status.etcd ? status.etcd.value : [];
  return {
    at,
    objects,
    nodes,
    addons: addons.views,
    happenings: activity.latest,
    ...(apiError && { trouble: apiError }),
    parts: listParts(cluster),
    components: listComponents(cluster),
    members: listMembers(runningMembers as Parameters<typeof listMembers>[0]),
  };
}

/** Explains why the reference solution has replaced a learner's file that passed its tests. */
export function describeExcludedPart(id: string, { faults }: Pick<OpenCluster, 'faults'>): string {
  const fault = faults.lastOf(id)?.message;
  const reason = fault
    ? `the cluster can't start with it: ${fault}`
    : 'it brought down the whole cluster';
  return `${reason}\n    The cluster will use the reference solution until you save the file again.`;
}

function listParts(cluster: OpenCluster): PartView[] {
  const { exercises, core, partProblems } = cluster;
  return exercises.map(({ id, title }) => {
    const own = core.learnerIds.includes(id);
    const note = core.excluded.has(id) ? describeExcludedPart(id, cluster) : partProblems.get(id);
    return { exercise: id, title, own, ...(note && { note }) };
  });
}

function listComponents({ core, faults }: OpenCluster): ComponentView[] {
  return core.components.map(({ name, parts }) => {
    const until = core.waitingUntil(name);
    const fault = faults.lastOf(name)?.message;
    const stopped = core.interferences.some(
      (action) => action.do === 'stop-component' && action.component === name,
    );
    return {
      name,
      parts,
      ...(stopped && { stopped }),
      restarts: faults.countOf(name),
      ...(until && { backsOffUntil: until }),
      ...(fault && { fault }),
    };
  });
}
