import { clusterNow } from '../../supervisor/steady-clock.ts';
import type { OpenCluster } from '../open-cluster.ts';
import type { ClusterView, ComponentView, PartView } from './cluster-view.ts';
import { listMembers, listNodes, listObjects } from './observe-cluster.ts';

/** Looks at everything that a screen shows of a cluster. Where a debugger has stopped it, nobody waits for its answers. */
export async function viewCluster(cluster: OpenCluster): Promise<ClusterView> {
  const { debugServer } = cluster;
  const answered = new AbortController();
  const observed = observeCluster(cluster);
  const view = debugServer
    ? await Promise.race([observed, debugServer.whenPaused(answered.signal)]).finally(() =>
        answered.abort(),
      )
    : await observed;
  return view ?? viewHalted(cluster);
}

function viewHalted(cluster: OpenCluster): ClusterView {
  const { activity, addons, core, debugServer } = cluster;
  const place = debugServer?.pausedAt ? core.place(debugServer.pausedAt) : null;
  return {
    at: clusterNow(),
    objects: [],
    nodes: [],
    members: [],
    halt: place ?? { file: "one of the course's files", line: 0 },
    addons: addons.views,
    happenings: activity.latest,
    parts: listParts(cluster),
    components: listComponents(cluster),
  };
}

async function observeCluster(cluster: OpenCluster): Promise<ClusterView> {
  const { admin, core, activity, addons } = cluster;
  const at = clusterNow();
  let trouble: string | undefined;
  const [objects, nodes, status] = await Promise.all([
    // Without etcd or its guards, the apiserver gives nothing. The rest can be shown all the same.
    listObjects(admin, at).catch(() => []),
    listNodes(admin, (name) =>
      core.deeds.some((deed) => deed.do === 'cut-node' && deed.node === name),
    ).catch((error: Error) => {
      trouble = error.message;
      return [];
    }),
    core.ask({ etcd: { call: 'status' } }),
  ]);
  const running = 'etcd' in status && 'value' in status.etcd ? status.etcd.value : [];
  return {
    at,
    objects,
    nodes,
    addons: addons.views,
    happenings: activity.latest,
    ...(trouble && { trouble }),
    parts: listParts(cluster),
    components: listComponents(cluster),
    members: listMembers(running as Parameters<typeof listMembers>[0]),
  };
}

/** Why the course's own plays the part of a file that has passed once. */
export function leftOutNote(id: string, { faults }: Pick<OpenCluster, 'faults'>): string {
  const fault = faults.lastOf(id)?.message;
  const what = fault
    ? `the cluster can't start with it: ${fault}`
    : 'it brought down the whole cluster';
  return `${what}\n    The cluster will use the reference solution until you save the file again.`;
}

function listParts(cluster: OpenCluster): PartView[] {
  const { exercises, core, partProblems } = cluster;
  return exercises.map(({ id, title }) => {
    const own = core.own.includes(id);
    const note = core.leftOut.has(id) ? leftOutNote(id, cluster) : partProblems.get(id);
    return { exercise: id, title, own, ...(note && { note }) };
  });
}

function listComponents({ core, faults }: OpenCluster): ComponentView[] {
  return core.components.map(({ name, parts }) => {
    const until = core.waitingUntil(name);
    const fault = faults.lastOf(name)?.message;
    const stopped = core.deeds.some(
      (deed) => deed.do === 'stop-component' && deed.component === name,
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
