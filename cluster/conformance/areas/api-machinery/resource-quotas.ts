import type { ResourceRequirements } from 'course/kit';
import type { ConformanceCheck } from '../../conformance-check.ts';
import type { ConformanceClient } from '../../conformance-client.ts';
import { makePod, pause } from '../../pods.ts';
import { createQuota, waitForQuotaUsage } from './quotas.ts';

const suspect = 'apiserver/admission';
const extendedResource = 'example.com/dongle';
const burstableResources: ResourceRequirements = {
  requests: { cpu: '500m', memory: '200Mi' },
  limits: { cpu: '1', memory: '400Mi' },
};
const burstableUsage = {
  pods: '1',
  'requests.cpu': '500m',
  'requests.memory': '200Mi',
  'limits.cpu': '1',
  'limits.memory': '400Mi',
};

/**
 * Checks for everything about quotas except object counts. Upstream:
 * test/e2e/apimachinery/resource_quota.go.
 */
export const resourceQuotaChecks: readonly ConformanceCheck[] = [
  {
    name: 'ResourceQuota should create a ResourceQuota and ensure its status is promptly calculated.',
    async run(cluster) {
      await createQuota(cluster, 'all', { resourcequotas: '1', pods: '5' });
      await waitForQuotaUsage(cluster, 'all', { resourcequotas: '1', pods: '0' });
    },
  },
  {
    name: 'ResourceQuota should create a ResourceQuota and capture the life of a pod.',
    suspect,
    async run(cluster) {
      const extendedQuotaKey = `requests.${extendedResource}`;
      const hard = {
        cpu: '1',
        memory: '500Mi',
        'ephemeral-storage': '50Gi',
        [extendedQuotaKey]: '3',
      };
      await createQuota(cluster, 'all', { pods: '5', ...hard });
      await waitForQuotaUsage(cluster, 'all', { pods: '0' });
      const requests = { cpu: '500m', memory: '252Mi', 'ephemeral-storage': '30Gi' };
      const limits = { [extendedResource]: '2' };
      await createPod(cluster, 'web', { requests: { ...requests, ...limits }, limits });
      const used = { pods: '1', ...requests, [extendedQuotaKey]: '2' };
      await waitForQuotaUsage(cluster, 'all', used);
      await expectPodRejected(cluster, { requests: { cpu: '600m', memory: '100Mi' } });
      const small = { cpu: '500m', memory: '100Mi', 'ephemeral-storage': '10Gi' };
      await expectPodRejected(cluster, { requests: { ...small, ...limits }, limits });

      const url = cluster.url('pods', 'web');
      const changed = await cluster.get(url);
      changed.spec.containers[0].resources.requests = small;
      cluster.expect((await cluster.send('PUT', url, { body: changed })).status >= 400, true);
      await waitForQuotaUsage(cluster, 'all', used);
      await cluster.request('DELETE', url, { gracePeriodSeconds: 0 });
      const zeroEntries = Object.keys(used).map((name) => [name, '0']);
      await waitForQuotaUsage(cluster, 'all', Object.fromEntries(zeroEntries));
    },
  },
  {
    name: 'ResourceQuota should verify ResourceQuota with terminating scopes.',
    suspect,
    async run(cluster) {
      const hard = { pods: '5', 'requests.cpu': '1', 'requests.memory': '500Mi' };
      const hardWithLimits = { ...hard, 'limits.cpu': '2', 'limits.memory': '1Gi' };
      await createQuota(cluster, 'ending', hardWithLimits, ['Terminating']);
      await createQuota(cluster, 'lasting', hardWithLimits, ['NotTerminating']);
      await verifyScopes(cluster, 'lasting', 'ending', burstableResources, burstableUsage);
      await verifyScopes(cluster, 'ending', 'lasting', burstableResources, burstableUsage, 3600);
    },
  },
  {
    name: 'ResourceQuota should verify ResourceQuota with best effort scope.',
    suspect,
    async run(cluster) {
      await createQuota(cluster, 'modest', { pods: '5' }, ['BestEffort']);
      await createQuota(cluster, 'sized', { pods: '5' }, ['NotBestEffort']);
      await verifyScopes(cluster, 'modest', 'sized', {}, { pods: '1' });
      await verifyScopes(cluster, 'sized', 'modest', burstableResources, { pods: '1' });
    },
  },
  {
    name: 'ResourceQuota should be able to update and delete ResourceQuota.',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const created = await createQuota(cluster, 'all', { cpu: '1', memory: '500Mi' });
      const url = cluster.url('resourcequotas', 'all');
      cluster.expect((await cluster.get(url)).spec.hard, { cpu: '1', memory: '500Mi' });
      const hard = { cpu: '2', memory: '1Gi' };
      const { resourceVersion: _, ...metadata } = created.metadata;
      await cluster.request('PUT', url, { ...created, metadata, spec: { hard } });
      cluster.expect((await cluster.get(url)).spec.hard, hard);
      await cluster.request('DELETE', url);
      cluster.expect((await cluster.send('GET', url)).status, 404);
    },
  },
  {
    name: 'ResourceQuota should manage the lifecycle of a ResourceQuota',
    suspect: 'apiserver/registry',
    async run(cluster) {
      const labels = { mine: cluster.namespace };
      const spec = { hard: { cpu: '1', memory: '500Mi' } };
      await cluster.create('resourcequotas', { metadata: { name: 'all', labels }, spec });
      const selector = `?labelSelector=mine%3D${cluster.namespace}`;
      const allNamespaces = await cluster.get(`/api/v1/resourcequotas${selector}`);
      cluster.expect(allNamespaces.items.length, 1);
      const url = cluster.url('resourcequotas', 'all');
      const patched = await cluster.request('PATCH', url, { spec: { hard: { memory: '750Mi' } } });
      cluster.expect(patched.spec.hard, { cpu: '1', memory: '750Mi' });
      await cluster.request('DELETE', `${cluster.url('resourcequotas')}${selector}`);
      cluster.expect((await cluster.send('GET', url)).status, 404);
    },
  },
  {
    name: 'ResourceQuota should apply changes to a resourcequota status',
    async run(cluster) {
      const hard = { cpu: '500m', memory: '500Mi' };
      await createQuota(cluster, 'all', hard);
      const url = cluster.url('resourcequotas', 'all');
      const readHard = async () => (await cluster.get(`${url}/status`)).status?.hard;
      await cluster.eventually(readHard, hard);
      const raisedHard = { cpu: '2', memory: '2Gi' };
      const patched = await cluster.request('PATCH', `${url}/status`, {
        status: { hard: raisedHard },
      });
      cluster.expect(patched.status.hard, raisedHard);
      cluster.expect(patched.spec.hard, hard);
      await cluster.eventually(readHard, hard);
      await cluster.request('PATCH', url, { spec: { hard: raisedHard } });
      await cluster.eventually(readHard, raisedHard);
    },
  },
];

/** Creates a Pod, verifies that only one of two scoped quotas counts it, and deletes it. */
async function verifyScopes(
  cluster: ConformanceClient,
  matchingQuota: string,
  otherQuota: string,
  resources: ResourceRequirements,
  used: Readonly<Record<string, string>>,
  activeDeadlineSeconds?: number,
): Promise<void> {
  const zeroUsage = Object.fromEntries(Object.keys(used).map((name) => [name, '0']));
  const deadlineSpec = activeDeadlineSeconds === undefined ? {} : { activeDeadlineSeconds };
  await createPod(cluster, 'web', resources, deadlineSpec);
  await waitForQuotaUsage(cluster, matchingQuota, used);
  await waitForQuotaUsage(cluster, otherQuota, zeroUsage);
  await cluster.request('DELETE', cluster.url('pods', 'web'), { gracePeriodSeconds: 0 });
  await waitForQuotaUsage(cluster, matchingQuota, zeroUsage);
}

async function createPod(
  cluster: ConformanceClient,
  name: string,
  resources: ResourceRequirements,
  spec: object = {},
): Promise<void> {
  await cluster.create('pods', makePod(name, { image: pause, resources }, spec));
}

async function expectPodRejected(cluster: ConformanceClient, resources: ResourceRequirements) {
  const body = makePod('more', { image: pause, resources });
  cluster.expect((await cluster.send('POST', cluster.url('pods'), { body })).status, 403);
}
