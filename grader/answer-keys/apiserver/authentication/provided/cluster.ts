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
import { now } from '../fixtures.ts';

/** Builds the `cluster-info` ConfigMap. */
export function clusterInfo(data: ConfigMap['data']): Stored<ConfigMap> {
  const identity = { name: 'cluster-info', namespace: 'kube-public', uid: 'uid-info' };
  const stored = { resourceVersion: '7', creationTimestamp: formatTime(now - 3_600_000) };
  return { metadata: { ...identity, ...stored }, data };
}

/** Creates a fake cluster with these Secrets and an optional `cluster-info` ConfigMap. */
export function createCluster(secrets: readonly Secret[], info?: ConfigMap): FakeCluster {
  const cluster = new FakeCluster();
  for (const secret of secrets) cluster.server.place('secrets', secret);
  if (info) cluster.server.place('configmaps', info);
  return cluster;
}

/** Returns the current data of `cluster-info`. */
export function getClusterInfoData({ server }: FakeCluster): ConfigMap['data'] {
  return server.get('configmaps', 'kube-public', 'cluster-info').data;
}

/** Returns the names of all Secrets, sorted. */
export function listSecretNames({ server }: FakeCluster): string[] {
  return server
    .list('secrets')
    .items.map(({ metadata }) => metadata.name)
    .sort();
}

/** Formats each recorded write with its precondition. */
export function formatWrites({ writes }: FakeCluster): string[] {
  return writes.map(({ verb, resource, key, body }) => {
    const { preconditions, metadata } = (body ?? {}) as DeleteOptions & KubernetesObject;
    const condition = preconditions?.uid ?? metadata?.resourceVersion ?? 'whatever is there';
    return `${verb} ${resource}/${key} if it is ${condition}`;
  });
}

/** Makes all further ConfigMap updates and Secret deletions fail with this error. */
export function rejectWrites(cluster: FakeCluster, error: ApiError): void {
  cluster.heal();
  cluster.fail({ verb: 'update', resource: 'configmaps', error });
  cluster.fail({ verb: 'delete', resource: 'secrets', error });
}

/** Creates a fake authorizer that records each check as a sentence and passes it to `allows`. */
export function createAuthorizer(allows: (check: string) => boolean = () => true) {
  const checks: string[] = [];
  const authorize = (attributes: RequestAttributes) => {
    const { user: caller, verb, apiGroup, resource, subresource, namespace, name } = attributes;
    const target = [apiGroup, namespace, resource + (subresource && `/${subresource}`), name];
    const check = `may ${caller.name} ${verb} ${target.filter(Boolean).join(' ')}`;
    checks.push(attributes.isResourceRequest ? check : `${check}, as no resource request`);
    return { allowed: allows(check), reason: '' };
  };
  return { authorize, checks };
}
