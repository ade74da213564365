import type {
  Container,
  Deployment,
  KubernetesObject,
  Node,
  Pod,
  PodSpec,
  Stored,
} from 'course/kit';
import { isConditionTrue } from '../kubernetes/objects/conditions.ts';
import type { DiagnosisCluster } from './diagnosis-cluster.ts';

export const podsUrl = '/api/v1/namespaces/default/pods';
export const deploymentsUrl = '/apis/apps/v1/namespaces/default/deployments';

/** Builds a Pod with a single container. */
export function buildPod(
  name: string,
  spec: Partial<PodSpec> = {},
  container: Partial<Container> = {},
): Pod {
  return {
    metadata: { name, labels: { app: name } },
    spec: { containers: [{ name: 'main', image: 'web', ...container }], ...spec },
  };
}

/** Builds a Deployment whose Pods have the label `app=<name>`. */
export function buildDeployment(
  name: string,
  spec: Partial<Deployment['spec']>,
  container: Partial<Container> = {},
): Deployment {
  const { metadata, spec: pod } = buildPod(name, {}, container);
  const template = { metadata: { labels: metadata!.labels! }, spec: pod! };
  return {
    metadata: { name },
    spec: { selector: { matchLabels: { app: name } }, template, ...spec },
  };
}

export interface List<T extends KubernetesObject> {
  readonly metadata: { readonly resourceVersion: string; readonly continue?: string };
  readonly items: readonly Stored<T>[];
}

/** Returns whether a Pod's or Node's Ready condition is True. */
export function isReady(object: Pick<Pod, 'status'> | Pick<Node, 'status'>): boolean {
  return isConditionTrue(object, 'Ready');
}

export const nameOf = ({ metadata }: Stored<object>): string => metadata.name;

/** Lists the Pods with the label `app=<app>`, sorted by name. */
export async function listPods(
  cluster: DiagnosisCluster,
  app: string,
): Promise<List<Pod>['items']> {
  return (await cluster.get<List<Pod>>(`${podsUrl}?labelSelector=app%3D${app}`)).items;
}

/** Sets a Deployment's replica count. */
export async function scale(
  cluster: DiagnosisCluster,
  name: string,
  replicas: number,
): Promise<void> {
  await cluster.request('PATCH', `${deploymentsUrl}/${name}`, { spec: { replicas } });
}
