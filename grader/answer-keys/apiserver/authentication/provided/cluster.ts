import {
  type ApiError,
  type ConfigMap,
  type DeleteOptions,
  formatTime,
  type KubernetesObject,
  type RequestAttributes,
  type Secret,
  type Stored,
} from 'course/kit';
import { FakeCluster } from '#suite';
import { now } from '../world.ts';

/** The ConfigMap `cluster-info`. */
export function clusterInfo(data: ConfigMap['data']): Stored<ConfigMap> {
  const identity = { name: 'cluster-info', namespace: 'kube-public', uid: 'uid-info' };
  const stored = { resourceVersion: '7', creationTimestamp: formatTime(now - 3_600_000) };
  return { metadata: { ...identity, ...stored }, data };
}

/** A cluster with these Secrets, and perhaps a `cluster-info`. */
export function clusterWith(secrets: readonly Secret[], info?: ConfigMap): FakeCluster {
  const cluster = new FakeCluster();
  for (const secret of secrets) cluster.server.place('secrets', secret);
  if (info) cluster.server.place('configmaps', info);
  return cluster;
}

/** The data of `cluster-info` as they are now. */
export function infoOf({ server }: FakeCluster): ConfigMap['data'] {
  return server.get('configmaps', 'kube-public', 'cluster-info').data;
}

/** The names of all Secrets, sorted. */
export function secretsOf({ server }: FakeCluster): string[] {
  return server
    .list('secrets')
    .items.map(({ metadata }) => metadata.name)
    .sort();
}

/** What was written, and on which condition. */
export function writesOf({ writes }: FakeCluster): string[] {
  return writes.map(({ verb, resource, key, body }) => {
    const { preconditions, metadata } = (body ?? {}) as DeleteOptions & KubernetesObject;
    const condition = preconditions?.uid ?? metadata?.resourceVersion ?? 'whatever is there';
    return `${verb} ${resource}/${key} if it is ${condition}`;
  });
}

/** Every write of this kind is refused from now on. */
export function refuseWrites(cluster: FakeCluster, error: ApiError): void {
  cluster.heal();
  cluster.fail({ verb: 'update', resource: 'configmaps', error });
  cluster.fail({ verb: 'delete', resource: 'secrets', error });
}

/** An authorizer that allows what `allows` says, and what it was asked. */
export function authorizer(allows: (question: string) => boolean = () => true) {
  const asked: string[] = [];
  const authorize = (attributes: RequestAttributes) => {
    const { user: who, verb, apiGroup, resource, subresource, namespace, name } = attributes;
    const where = [apiGroup, namespace, resource + (subresource && `/${subresource}`), name];
    const question = `may ${who.name} ${verb} ${where.filter(Boolean).join(' ')}`;
    asked.push(attributes.isResourceRequest ? question : `${question}, as no resource request`);
    return { allowed: allows(question), reason: '' };
  };
  return { authorize, asked };
}
