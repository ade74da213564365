import { formatTime, type Pod, type Stored } from 'course/kit';
import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { listPods, makeWorkload, waitForReadyPods } from '../../workloads.ts';

const selector = { matchLabels: { name: 'web' } };

async function createBudget(cluster: ConformanceClient, minAvailable: number | string) {
  await cluster.create('poddisruptionbudgets', {
    metadata: { name: 'budget' },
    spec: { minAvailable, selector },
  });
  return cluster.url('poddisruptionbudgets', 'budget');
}

async function startPods(cluster: ConformanceClient, replicas: number): Promise<void> {
  await cluster.create('replicasets', makeWorkload('web', { replicas }));
  await waitForReadyPods(cluster, 'web', replicas);
}

/** Evicts a Pod. Returns the cause if the eviction is denied. */
async function evict(cluster: ConformanceClient, pod: Stored<Pod>): Promise<string | undefined> {
  const { name } = pod.metadata;
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name } };
  const url = `${cluster.url('pods', name)}/eviction`;
  const { status, body } = await cluster.send('POST', url, { body: eviction });
  return status === 201 ? undefined : body.details?.causes?.[0]?.reason;
}

/** Upstream: test/e2e/apps/disruption.go. */
export const disruptionChecks: readonly ConformanceCheck[] = [
  {
    name: 'DisruptionController should create a PodDisruptionBudget',
    async run(cluster) {
      const url = await createBudget(cluster, '1%');
      await cluster.eventually(async () => (await cluster.get(url)).status?.observedGeneration, 1);
      const updated = await cluster.update(url, ({ spec }) => {
        spec.minAvailable = '2%';
      });
      cluster.expect(updated.spec.minAvailable, '2%');
      const patched = await cluster.request('PATCH', url, { spec: { minAvailable: '3%' } });
      cluster.expect(patched.spec.minAvailable, '3%');
      await cluster.request('DELETE', url);
      await cluster.waitForStatusCode(url, 404);
    },
  },
  {
    name: 'DisruptionController Listing PodDisruptionBudgets for all namespaces should list and delete a collection of PodDisruptionBudgets',
    suspect: 'apiserver/registry',
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('poddisruptionbudgets'),
        build: () => ({ spec: { minAvailable: 1, selector } }),
      }),
  },
  {
    name: 'DisruptionController should observe PodDisruptionBudget status updated',
    async run(cluster) {
      await startPods(cluster, 3);
      const url = await createBudget(cluster, 1);
      const getDisruptionsAllowed = async () => (await cluster.get(url)).status?.disruptionsAllowed;
      await cluster.eventually(getDisruptionsAllowed, 2);
    },
  },
  {
    name: 'DisruptionController should update/patch PodDisruptionBudget status',
    async run(cluster) {
      await startPods(cluster, 1);
      const [pod] = await listPods(cluster, 'web');
      const url = await createBudget(cluster, 1);
      await cluster.eventually(async () => (await cluster.get(url)).status?.currentHealthy, 1);
      // The controller drops entries whose Pod is gone, or still exists after two minutes.
      const disrupted = { [pod!.metadata.name]: formatTime(Date.now()) };
      await cluster.update(`${url}/status`, ({ status }) => {
        status.disruptedPods = disrupted;
      });
      cluster.expect((await cluster.get(`${url}/status`)).status.disruptedPods, disrupted);
      const patched = await cluster.request('PATCH', `${url}/status`, {
        status: { disruptedPods: null },
      });
      cluster.expect(patched.status.disruptedPods, undefined);
    },
  },
  {
    name: 'DisruptionController should block an eviction until the PDB is updated to allow it',
    async run(cluster) {
      await startPods(cluster, 3);
      const url = await createBudget(cluster, 3);
      await cluster.eventually(async () => (await cluster.get(url)).status?.currentHealthy, 3);
      const [first] = await waitForReadyPods(cluster, 'web', 3);
      cluster.expect(await evict(cluster, first!), 'DisruptionBudget');
      await cluster.update(url, ({ spec }) => {
        spec.minAvailable = 2;
      });
      await cluster.eventually(() => evict(cluster, first!), undefined);

      const [second] = await waitForReadyPods(cluster, 'web', 3);
      await cluster.request('PATCH', url, { spec: { minAvailable: null, maxUnavailable: 0 } });
      cluster.expect(await evict(cluster, second!), 'DisruptionBudget');
      await cluster.request('DELETE', url);
      await waitForReadyPods(cluster, 'web', 3);
      cluster.expect(await evict(cluster, second!), undefined);
    },
  },
];
