import type { PodSpec } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildPod, podsUrl } from '../objects.ts';
import {
  createPods,
  getPlacement,
  hostnameLabel,
  nodes,
  removePods,
  setTaints,
  waitForPlacement,
  waitForSpread,
} from '../placement.ts';

/**
 * Checks how the scheduler chooses a node for a Pod in a simulated cluster. A placement maps Pod
 * names to node names, or to `none` for a Pod without a node. `suspect` is the exercise most likely
 * at fault if a check fails.
 */
export const schedulingChecks: readonly DiagnosisCheck[] = [
  {
    name: 'A Pod is only scheduled on a node that its node affinity allows.',
    suspect: 'scheduler/node-affinity',
    async run(cluster) {
      const preferredTerm = { weight: 100, preference: termFor('In', ['node-3']) };
      const preferred = { preferredDuringSchedulingIgnoredDuringExecution: [preferredTerm] };
      await createPods(cluster, {
        near: requireTerm(termFor('In', ['node-2'])),
        far: requireTerm(termFor('NotIn', ['node-1', 'node-3'])),
        wish: { affinity: { nodeAffinity: preferred } },
      });
      await waitForPlacement(cluster, { near: 'node-2', far: 'node-2', wish: 'node-3' });
    },
  },
  {
    name: 'A Pod is only scheduled on a node whose taints it tolerates.',
    suspect: 'scheduler/taints-tolerations',
    async run(cluster) {
      const closed = { key: 'tour', value: 'closed', effect: 'NoSchedule' };
      await setTaints(cluster, 'node-1', [closed]);
      await setTaints(cluster, 'node-2', [closed, { key: 'other', effect: 'NoSchedule' }]);
      await cluster.advanceSeconds(1);
      const tolerations = [{ ...closed, operator: 'Equal' }];
      const wrongTolerations = [{ ...closed, key: 'strange', operator: 'Equal' }];
      await createPods(cluster, {
        plain: {},
        guest: { nodeSelector: { [hostnameLabel]: 'node-1' }, tolerations },
        stranger: { nodeSelector: { [hostnameLabel]: 'node-1' }, tolerations: wrongTolerations },
        half: { nodeSelector: { [hostnameLabel]: 'node-2' }, tolerations },
      });
      const expectedNodes = { plain: 'node-3', guest: 'node-1', stranger: 'none', half: 'none' };
      await waitForPlacement(cluster, expectedNodes);
      for (const node of ['node-1', 'node-2']) await setTaints(cluster, node, []);
      await waitForPlacement(cluster, { stranger: 'node-1', half: 'node-2' }, 60);
    },
  },
  {
    name: 'A node only gets as many Pods as its resources allow.',
    suspect: 'scheduler/node-resources-fit',
    async run(cluster) {
      const big = ['big-1', 'big-2', 'big-3'];
      for (const name of [...big, 'too-much']) {
        await createBigPod(cluster, name);
        await cluster.advanceSeconds(1);
      }
      await waitForSpread(cluster, big, nodes);
      await waitForPlacement(cluster, { 'too-much': 'none' });
      const requests = { cpu: '1500m' };
      const onFirstNode = { nodeSelector: { [hostnameLabel]: 'node-1' } };
      const exact = buildPod('exact', onFirstNode, { resources: { requests } });
      await cluster.request('POST', podsUrl, exact);
      await waitForPlacement(cluster, { exact: 'node-1' });
      const { 'big-2': freedNode = '' } = await getPlacement(cluster, big);
      await cluster.request('DELETE', `${podsUrl}/big-2`);
      await waitForPlacement(cluster, { 'too-much': freedNode }, 60);
      await removePods(cluster);
    },
  },
  {
    name: 'When room frees up, the Pod with the highest priority gets it first.',
    suspect: 'scheduler/scheduling-cycle',
    async run(cluster) {
      // Disable preemption. Otherwise the Pod would get the node regardless of queue order.
      await createPriorityClass(cluster, 'patient', 1000, 'Never');
      const nodeSelector = { [hostnameLabel]: 'node-1' };
      await createBigPod(cluster, 'holder', { nodeSelector });
      await waitForPlacement(cluster, { holder: 'node-1' });
      await createBigPod(cluster, 'usual', { nodeSelector });
      await createBigPod(cluster, 'patient', { nodeSelector, priorityClassName: 'patient' });
      await cluster.advanceSeconds(60);
      cluster.expect(await getPlacement(cluster, ['usual', 'patient']), {
        usual: 'none',
        patient: 'none',
      });
      await cluster.request('DELETE', `${podsUrl}/holder`);
      await waitForPlacement(cluster, { usual: 'none', patient: 'node-1' }, 60);
      await removePods(cluster);
    },
  },
  {
    name: 'A Pod is only preempted for a higher-priority Pod when necessary.',
    suspect: 'scheduler/preemption',
    async run(cluster) {
      await createPriorityClass(cluster, 'useful', 500);
      await createPriorityClass(cluster, 'urgent', 1000);
      const nodeSelector = { [hostnameLabel]: 'node-1' };
      const resources = { requests: { cpu: '1250m' } };
      const useful = { nodeSelector, priorityClassName: 'useful' };
      await cluster.request('POST', podsUrl, buildPod('useful', useful, { resources }));
      await cluster.request('POST', podsUrl, buildPod('spare', { nodeSelector }, { resources }));
      await waitForPlacement(cluster, { useful: 'node-1', spare: 'node-1' });
      await createBigPod(cluster, 'urgent', { nodeSelector, priorityClassName: 'urgent' });
      await waitForPlacement(cluster, { useful: 'node-1', spare: 'none', urgent: 'node-1' }, 60);
      await removePods(cluster);
    },
  },
];

async function createPriorityClass(
  cluster: DiagnosisCluster,
  name: string,
  value: number,
  preemptionPolicy = 'PreemptLowerPriority',
): Promise<void> {
  const body = { metadata: { name }, value, preemptionPolicy };
  await cluster.request('POST', '/apis/scheduling.k8s.io/v1/priorityclasses', body);
}

function termFor(operator: string, values: string[]) {
  const hasNoLabel = { key: 'tour/closed', operator: 'NotIn', values: ['yes'] };
  return { matchExpressions: [{ key: hostnameLabel, operator, values }, hasNoLabel] };
}

function requireTerm(term: ReturnType<typeof termFor>): Partial<PodSpec> {
  const required = { nodeSelectorTerms: [term] };
  return {
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: required } },
  };
}

/** Creates a Pod so large that only one fits on a node. */
async function createBigPod(
  cluster: DiagnosisCluster,
  name: string,
  spec: Partial<PodSpec> = {},
): Promise<void> {
  const resources = { requests: { cpu: '2500m', memory: '1Gi' } };
  await cluster.request('POST', podsUrl, buildPod(name, spec, { resources }));
}
