import type { Lease, Node } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import {
  deploymentsUrl,
  isReady,
  type List,
  listPods,
  makeDeployment,
  nameOf,
} from '../objects.ts';
import { nodes } from '../placing.ts';

/** Without nodes, there is nothing else to see. */
export const startChecks: readonly DiagnosisCheck[] = [
  {
    name: 'Nodes register and become ready.',
    suspect: 'kubelet/node-registration-heartbeat',
    look: (cluster) => cluster.await(() => findNodes(cluster, isReady), nodes),
  },
  {
    name: 'Ready nodes have no taints.',
    suspect: 'controllers/node-lifecycle',
    look: (cluster) => cluster.await(() => findNodes(cluster, hasNoTaint), nodes),
  },
  {
    name: 'A kubelet keeps sending heartbeats for its node.',
    suspect: 'kubelet/node-registration-heartbeat',
    async look(cluster) {
      const url = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/node-1';
      const { spec: before } = await cluster.get<Lease>(url);
      cluster.expect(before?.holderIdentity, 'node-1');
      await cluster.pass(15);
      const { spec: after } = await cluster.get<Lease>(url);
      const isNewer = String(after?.renewTime) > String(before?.renewTime);
      cluster.expect(isNewer ? 'a new renewTime' : 'the old renewTime', 'a new renewTime');
    },
  },
  {
    name: 'A Node reports its conditions, when they last changed, and its resources.',
    suspect: 'kubelet/node-registration-heartbeat',
    async look(cluster) {
      const read = async () => (await cluster.get<Node>('/api/v1/nodes/node-1')).status ?? {};
      const before = await read();
      await cluster.pass(15);
      const { conditions = [], capacity, allocatable } = await read();
      const told = conditions.map(({ type, status }) => `${type} ${status}`).sort();
      const healthy = ['DiskPressure False', 'MemoryPressure False', 'PIDPressure False'];
      cluster.expect(told, [...healthy, 'Ready True']);
      const since = conditions.map(({ type, lastTransitionTime }) => [type, lastTransitionTime]);
      const earlier = (before.conditions ?? []).map((each) => [each.type, each.lastTransitionTime]);
      cluster.expect(since, earlier);
      cluster.expect(allocatable, capacity);
    },
  },
];

async function findNodes(cluster: DiagnosisCluster, isWanted: (node: Node) => boolean) {
  const { items } = await cluster.get<List<Node>>('/api/v1/nodes');
  return items.filter(isWanted).map(nameOf);
}

function hasNoTaint({ spec }: Node): boolean {
  return (spec?.taints ?? []).length === 0;
}

/** What becomes of the Pods of a node that is lost. */
export const nodeChecks: readonly DiagnosisCheck[] = [
  {
    name: 'If a node stops sending heartbeats, its Pods are replaced on other nodes.',
    suspect: 'controllers/node-lifecycle',
    async look(cluster) {
      const deployment = makeDeployment('mover', { replicas: 3 });
      deployment.spec!.template.spec!.tolerations = ['not-ready', 'unreachable'].map((what) => ({
        key: `node.kubernetes.io/${what}`,
        operator: 'Exists',
        effect: 'NoExecute',
        tolerationSeconds: 20,
      }));
      await cluster.do('POST', deploymentsUrl, deployment);
      await cluster.await(async () => (await readyPlaces(cluster)).length, 3);
      const [lost = ''] = await readyPlaces(cluster);
      await cluster.interfere({ do: 'cut-node', node: lost });
      await cluster.pass(20);
      cluster.expect(await tellNode(cluster, lost), 'Ready True, taints: none');
      const silent = 'Ready Unknown, taints: node.kubernetes.io/unreachable';
      await cluster.await(() => tellNode(cluster, lost), silent, 60);
      await cluster.pass(10);
      cluster.expect((await readyPlaces(cluster)).length < 3 ? 'not yet' : 'too early', 'not yet');
      const isReplaced = async () => {
        const places = await readyPlaces(cluster);
        return places.length === 3 && !places.includes(lost);
      };
      await cluster.await(isReplaced, true, 60);
      await cluster.interfere({ do: 'reconnect-node', node: lost });
      await cluster.await(() => tellNode(cluster, lost), 'Ready True, taints: none', 60);
    },
  },
];

async function tellNode(cluster: DiagnosisCluster, name: string): Promise<string> {
  const { spec, status } = await cluster.get<Node>(`/api/v1/nodes/${name}`);
  const ready = status?.conditions?.find(({ type }) => type === 'Ready')?.status;
  const keys = new Set((spec?.taints ?? []).map(({ key }) => key));
  return `Ready ${ready}, taints: ${[...keys].join(', ') || 'none'}`;
}

/** The nodes of the Pods that are ready. */
async function readyPlaces(cluster: DiagnosisCluster): Promise<(string | undefined)[]> {
  return (await listPods(cluster, 'mover')).filter(isReady).map(({ spec }) => spec?.nodeName);
}
