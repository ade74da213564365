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

const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const websites = '/apis/course.example/v1/namespaces/default/websites';
const directory = `/api/v1/namespaces/${websiteDirectory.namespace}/configmaps/${websiteDirectory.name}`;
const deployments = '/apis/apps/v1/namespaces/default/deployments';
const children = [
  '/api/v1/namespaces/default/configmaps',
  deployments,
  '/api/v1/namespaces/default/services',
];

/** An operator need not watch everything. It can look again after a while. */
const seconds = 130;

/** What becomes of a Website. Names and owners of its objects are the operator's choice, so only their label counts. */
export const operatorChecks: readonly DiagnosisCheck[] = [
  {
    name: "A Website's objects are created and restored. Deleting the Website removes them all.",
    suspect: 'controllers/operator',
    async look(cluster) {
      await cluster.do('POST', definitions, websiteDefinition);
      const spec = { html: 'Open today', replicas: 2, image: 'web' };
      const site = { apiVersion: 'course.example/v1', kind: 'Website', spec };
      await cluster.do('POST', websites, { ...site, metadata: { name: 'kiosk' } });
      await cluster.await(() => findReady(cluster), 'True', seconds);
      await cluster.await(() => countChildren(cluster), [1, 1, 1], seconds);
      await cluster.await(() => listEntries(cluster), ['default.kiosk'], seconds);
      const [first] = await listChildren<Deployment>(cluster, deployments);
      await cluster.do('DELETE', `${deployments}/${first!.metadata!.name}`);
      await cluster.await(() => countAvailable(cluster), [2], seconds);
      await cluster.do('DELETE', `${websites}/kiosk`);
      await cluster.await(
        async () => (await cluster.ask('GET', `${websites}/kiosk`)).status,
        404,
        seconds,
      );
      await cluster.await(() => countChildren(cluster), [0, 0, 0], seconds);
      await cluster.await(() => listEntries(cluster), [], seconds);
      await cluster.do('DELETE', `${definitions}/${websiteDefinition.metadata!.name}`);
    },
  },
];

async function findReady(cluster: DiagnosisCluster): Promise<string | undefined> {
  const { status } = await cluster.get<Website>(`${websites}/kiosk`);
  return status?.conditions?.find(({ type }) => type === 'Ready')?.status;
}

async function listChildren<T extends object>(cluster: DiagnosisCluster, url: string) {
  const selector = encodeURIComponent(`${websiteLabel}=kiosk`);
  return (await cluster.get<KubernetesList<T>>(`${url}?labelSelector=${selector}`)).items;
}

/** ConfigMaps, Deployments and Services. */
async function countChildren(cluster: DiagnosisCluster): Promise<number[]> {
  const counts: number[] = [];
  for (const url of children) counts.push((await listChildren(cluster, url)).length);
  return counts;
}

async function countAvailable(cluster: DiagnosisCluster): Promise<(number | undefined)[]> {
  const found = await listChildren<Deployment>(cluster, deployments);
  return found.map(({ status }) => status?.availableReplicas);
}

async function listEntries(cluster: DiagnosisCluster): Promise<string[]> {
  const { data = {} }: ConfigMap = (await cluster.ask('GET', directory)).body;
  return Object.keys(data);
}
