// Checks that run against a simulated cluster with the learner's code. `suspect` is the exercise
// most likely at fault if a check fails.
import type { Lease, Node } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import {
  buildDeployment,
  deploymentsUrl,
  isReady,
  type List,
  listPods,
  nameOf,
} from '../objects.ts';
import { nodes } from '../placement.ts';

/** Checks that nodes register and stay healthy. The checks of Pods and workloads depend on this. */
export const nodeStartupChecks: readonly DiagnosisCheck[] = [
  {
    name: 'Nodes register and become ready.',
    suspect: 'kubelet/node-registration-heartbeat',
    run: (cluster) => cluster.eventually(() => findNodes(cluster, isReady), nodes),
  },
  {
    name: 'Ready nodes have no taints.',
    suspect: 'controllers/node-lifecycle',
    run: (cluster) => cluster.eventually(() => findNodes(cluster, hasNoTaint), nodes),
  },
  {
    name: 'A kubelet keeps sending heartbeats for its node.',
    suspect: 'kubelet/node-registration-heartbeat',
    async run(cluster) {
      const url = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1';
      const { spec: before } = await cluster.get<Lease>(url);
      cluster.expect(before?.holderIdentity, 'node-1');
      await cluster.advanceSeconds(15);
      const { spec: after } = await cluster.get<Lease>(url);
      const isNewer = String(after?.renewTime) > String(before?.renewTime);
      cluster.expect(isNewer ? 'a new renewTime' : 'the old renewTime', 'a new renewTime');
    },
  },
  {
    name: 'A Node reports its conditions, when they last changed, and its resources.',
    suspect: 'kubelet/node-registration-heartbeat',
    async run(cluster) {
      const read = async () => (await cluster.get<Node>('/api/v1/nodes/node-1')).status ?? {};
      const before = await read();
      await cluster.advanceSeconds(15);
      const { conditions = [], capacity, allocatable } = await read();
      const summaries = conditions.map(({ type, status }) => `${type} ${status}`).sort();
      const healthy = ['DiskPressure False', 'MemoryPressure False', 'PIDPressure False'];
      cluster.expect(summaries, [...healthy, 'Ready True']);
      const transitionTimes = conditions.map(({ type, lastTransitionTime }) => [
        type,
        lastTransitionTime,
      ]);
      const previousTransitionTimes = (before.conditions ?? []).map((each) => [
        each.type,
        each.lastTransitionTime,
      ]);
      cluster.expect(transitionTimes, previousTransitionTimes);
      cluster.expect(allocatable, capacity);
    },
  },
];

async function findNodes(cluster: DiagnosisCluster, predicate: (node: Node) => boolean) {
  const { items } = await cluster.get<List<Node>>('/api/v1/nodes');
  return items.filter(predicate).map(nameOf);
}

function hasNoTaint({ spec }: Node): boolean {
  return (spec?.taints ?? []).length === 0;
}

/** Checks that the Pods of an unreachable node are replaced. */
export const nodeFailureChecks: readonly DiagnosisCheck[] = [
  {
    name: 'If a node stops sending heartbeats, its Pods are replaced on other nodes.',
    suspect: 'controllers/node-lifecycle',
    async run(cluster) {
      const deployment = buildDeployment('mover', { replicas: 3 });
      deployment.spec!.template.spec!.tolerations = ['not-ready', 'unreachable'].map(
        (taintName) => ({
          key: `node.kubernetes.io/${taintName}`,
          operator: 'Exists',
          effect: 'NoExecute',
          tolerationSeconds: 20,
        }),
      );
      await cluster.request('POST', deploymentsUrl, deployment);
      await cluster.eventually(async () => (await getReadyPodNodes(cluster)).length, 3);
      const [lostNode = ''] = await getReadyPodNodes(cluster);
      await cluster.interfere({ do: 'cut-node', node: lostNode });
      await cluster.advanceSeconds(20);
      cluster.expect(await describeNode(cluster, lostNode), 'Ready True, taints: none');
      const unreachable = 'Ready Unknown, taints: node.kubernetes.io/unreachable';
      await cluster.eventually(() => describeNode(cluster, lostNode), unreachable, 60);
      await cluster.advanceSeconds(10);
      cluster.expect(
        (await getReadyPodNodes(cluster)).length < 3 ? 'not yet' : 'too early',
        'not yet',
      );
      const isReplaced = async () => {
        const podNodes = await getReadyPodNodes(cluster);
        return podNodes.length === 3 && !podNodes.includes(lostNode);
      };
      await cluster.eventually(isReplaced, true, 60);
      await cluster.interfere({ do: 'reconnect-node', node: lostNode });
      await cluster.eventually(
        () => describeNode(cluster, lostNode),
        'Ready True, taints: none',
        60,
      );
    },
  },
];

async function describeNode(cluster: DiagnosisCluster, name: string): Promise<string> {
  const { spec, status } = await cluster.get<Node>(`/api/v1/nodes/${name}`);
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  const keys = new Set((spec?.taints ?? []).map(({ key }) => key));
  return `Ready ${ready}, taints: ${[...keys].join(', ') || 'none'}`;
}

/** Returns the node names of the Deployment's ready Pods. */
async function getReadyPodNodes(cluster: DiagnosisCluster): Promise<(string | undefined)[]> {
  return (await listPods(cluster, 'mover')).filter(isReady).map(({ spec }) => spec?.nodeName);
}
