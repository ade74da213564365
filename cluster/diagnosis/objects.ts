import type {
  Container,
  Deployment,
  KubernetesObject,
  Node,
  Pod,
  PodSpec,
  Stored,
} from 'course/kit';
import type { DiagnosisCluster } from './diagnosis-cluster.ts';

/** Where the tour's Pods are. */
export const podsUrl = '/api/v1/namespaces/default/pods';
export const deploymentsUrl = '/apis/apps/v1/namespaces/default/deployments';

/** A Pod of one container. */
export function makePod(
  name: string,
  spec: Partial<PodSpec> = {},
  container: Partial<Container> = {},
): Pod {
  return {
    metadata: { name, labels: { app: name } },
    spec: { containers: [{ name: 'main', image: 'web', ...container }], ...spec },
  };
}

/** A Deployment whose Pods have the label `app=name`. */
export function makeDeployment(
  name: string,
  spec: Partial<Deployment['spec']>,
  container: Partial<Container> = {},
): Deployment {
  const { metadata, spec: pod } = makePod(name, {}, container);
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

/** For Pods and nodes. */
export function isReady({ status }: Pick<Pod, 'status'> | Pick<Node, 'status'>): boolean {
  return (
    status?.conditions?.some(({ type, status: is }) => type === 'Ready' && is === 'True') ?? false
  );
}

export const nameOf = ({ metadata }: Stored<object>): string => metadata.name;

/** The Pods with the label `app=name`, by name. */
export async function listPods(
  cluster: DiagnosisCluster,
  app: string,
): Promise<List<Pod>['items']> {
  return (await cluster.get<List<Pod>>(`${podsUrl}?labelSelector=app%3D${app}`)).items;
}

/** Wants another number of Pods of a Deployment. */
export async function scale(
  cluster: DiagnosisCluster,
  name: string,
  replicas: number,
): Promise<void> {
  await cluster.do('PATCH', `${deploymentsUrl}/${name}`, { spec: { replicas } });
}
