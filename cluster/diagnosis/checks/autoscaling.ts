import type { Deployment } from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';
import { buildDeployment, deploymentsUrl, scale } from '../objects.ts';

const autoscalersUrl = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';

/** Checks the replica counts that a HorizontalPodAutoscaler chooses. */
export const autoscalingChecks: readonly DiagnosisCheck[] = [
  {
    name: 'An autoscaler doubles a Deployment whose Pods use twice their target.',
    suspect: 'addons/horizontal-pod-autoscaler',
    async run(cluster) {
      const machines = Object.values(cluster.machines);
      for (const machine of machines) machine.memoryBytes = 100 * 2 ** 20;
      await createAutoscaledDeployment(cluster, 'busy', 2, {
        minReplicas: 1,
        maxReplicas: 4,
        metrics: [{ type: 'Resource', resource: { name: 'memory', target: halfOfUsage } }],
      });
      await cluster.eventually(() => countReplicas(cluster, 'busy'), 4, 60);
      for (const machine of machines) machine.memoryBytes = 0;
    },
  },
  {
    name: 'An autoscaler keeps a Deployment within its bounds, and ignores one that is scaled to 0.',
    suspect: 'addons/horizontal-pod-autoscaler',
    async run(cluster) {
      await createAutoscaledDeployment(cluster, 'elastic', 1, { minReplicas: 2, maxReplicas: 3 });
      await cluster.eventually(() => countReplicas(cluster, 'elastic'), 2);
      await scale(cluster, 'elastic', 5);
      await cluster.eventually(() => countReplicas(cluster, 'elastic'), 3);
      await scale(cluster, 'elastic', 0);
      await cluster.advanceSeconds(20);
      cluster.expect(await countReplicas(cluster, 'elastic'), 0);
    },
  },
];

const halfOfUsage = { type: 'AverageValue', averageValue: '50Mi' };

async function createAutoscaledDeployment(
  cluster: DiagnosisCluster,
  name: string,
  replicas: number,
  spec: object,
): Promise<void> {
  await cluster.request('POST', deploymentsUrl, buildDeployment(name, { replicas }));
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name };
  await cluster.request('POST', autoscalersUrl, {
    metadata: { name },
    spec: { scaleTargetRef, ...spec },
  });
}

async function countReplicas(cluster: DiagnosisCluster, name: string): Promise<number | undefined> {
  return (await cluster.get<Deployment>(`${deploymentsUrl}/${name}`)).spec?.replicas;
}
