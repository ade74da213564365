import {
  type ConfigMap,
  type Deployment,
  type KubernetesList,
  type Website,
  websiteDefinition,
  websiteDirectory,
  websiteLabel,
} from 'course/kit';
import type { DiagnosisCheck, DiagnosisCluster } from '../diagnosis-cluster.ts';

const crdsUrl = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const websitesUrl = '/apis/course.example/v1/namespaces/default/websites';
const directoryUrl = `/api/v1/namespaces/${websiteDirectory.namespace}/configmaps/${websiteDirectory.name}`;
const deploymentsUrl = '/apis/apps/v1/namespaces/default/deployments';
const childUrls = [
  '/api/v1/namespaces/default/configmaps',
  deploymentsUrl,
  '/api/v1/namespaces/default/services',
];

/** Generous, because an operator may resync periodically instead of watching everything. */
const timeoutSeconds = 130;

/**
 * Checks the Website operator. It's free to choose the names and owners of its objects, so they're
 * found by label.
 */
export const operatorChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Website's objects are created and restored. Deleting the Website removes them all.",
    suspect: 'controllers/operator',
    async run(cluster) {
      await cluster.request('POST', crdsUrl, websiteDefinition);
      const spec = { html: 'Open today', replicas: 2, image: 'web' };
      const site = { apiVersion: 'course.example/v1', kind: 'Website', spec };
      await cluster.request('POST', websitesUrl, { ...site, metadata: { name: 'kiosk' } });
      await cluster.eventually(() => getReadyStatus(cluster), 'True', timeoutSeconds);
      await cluster.eventually(() => countChildren(cluster), [1, 1, 1], timeoutSeconds);
      await cluster.eventually(
        () => listDirectoryEntries(cluster),
        ['default.kiosk'],
        timeoutSeconds,
      );
      const [first] = await listChildren<Deployment>(cluster, deploymentsUrl);
      await cluster.request('DELETE', `${deploymentsUrl}/${first!.metadata!.name}`);
      await cluster.eventually(() => countAvailable(cluster), [2], timeoutSeconds);
      await cluster.request('DELETE', `${websitesUrl}/kiosk`);
      await cluster.waitForStatusCode(`${websitesUrl}/kiosk`, 404, timeoutSeconds);
      await cluster.eventually(() => countChildren(cluster), [0, 0, 0], timeoutSeconds);
      await cluster.eventually(() => listDirectoryEntries(cluster), [], timeoutSeconds);
      await cluster.request('DELETE', `${crdsUrl}/${websiteDefinition.metadata!.name}`);
    },
  },
];

async function getReadyStatus(cluster: DiagnosisCluster): Promise<string | undefined> {
  const { status } = await cluster.get<Website>(`${websitesUrl}/kiosk`);
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
}

async function listChildren<T extends object>(cluster: DiagnosisCluster, url: string) {
  const selector = encodeURIComponent(`${websiteLabel}=kiosk`);
  return (await cluster.get<KubernetesList<T>>(`${url}?labelSelector=${selector}`)).items;
}

/** Counts the Website's ConfigMaps, Deployments and Services. */
async function countChildren(cluster: DiagnosisCluster): Promise<number[]> {
  const counts: number[] = [];
  for (const url of childUrls) counts.push((await listChildren(cluster, url)).length);
  return counts;
}

async function countAvailable(cluster: DiagnosisCluster): Promise<(number | undefined)[]> {
  const items = await listChildren<Deployment>(cluster, deploymentsUrl);
  return items.map(({ status }) => status?.availableReplicas);
}

async function listDirectoryEntries(cluster: DiagnosisCluster): Promise<string[]> {
  const { data = {} }: ConfigMap = (await cluster.send('GET', directoryUrl)).body;
  return Object.keys(data);
}
