import { groupOf, type ReleaseObject } from 'course/kit';
import type { RenderedObject } from '../charts/render-chart.ts';
import type { KnownKinds } from '../cluster/known-kinds.ts';
import { formatYaml, parseYamlDocuments } from '../yaml/yaml.ts';
import type { Release } from './release.ts';

/** Kinds that others depend on come first. Upstream: helm pkg/release/v1/util/kind_sorter.go. */
const installOrder = [
  'PriorityClass',
  'Namespace',
  'NetworkPolicy',
  'ResourceQuota',
  'LimitRange',
  'PodDisruptionBudget',
  'ServiceAccount',
  'Secret',
  'ConfigMap',
  'StorageClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'CustomResourceDefinition',
  'ClusterRole',
  'ClusterRoleBinding',
  'Role',
  'RoleBinding',
  'Service',
  'DaemonSet',
  'Pod',
  'ReplicationController',
  'ReplicaSet',
  'Deployment',
  'HorizontalPodAutoscaler',
  'StatefulSet',
  'Job',
  'CronJob',
  'IngressClass',
  'Ingress',
  'APIService',
];

/** Sorts objects into the order in which they are created. */
export function sortByInstallOrder(objects: readonly RenderedObject[]): RenderedObject[] {
  const rankOf = ({ object: { kind = '' } }: RenderedObject) =>
    installOrder.includes(kind) ? installOrder.indexOf(kind) : installOrder.length;
  return objects.toSorted((a, b) => rankOf(a) - rankOf(b));
}

/** Formats objects as the multi-document YAML that Helm prints and stores. */
export function formatManifest(objects: readonly RenderedObject[]): string {
  return objects
    .map(({ source, object }) => `---\n# Source: ${source}\n${formatYaml(object)}\n`)
    .join('');
}

/**
 * Lists every object that a release may have in the cluster: those of the deployed revision and of
 * any failed revisions after it.
 */
export function listInstalledObjects(
  revisions: readonly Release[],
  kinds: KnownKinds,
): ReleaseObject[] {
  const deployedIndex = revisions.findIndex(({ info }) => info.status === 'deployed');
  const sinceDeployed = deployedIndex < 0 ? revisions : revisions.slice(0, deployedIndex + 1);
  const objects = new Map<string, ReleaseObject>();
  // Revisions are sorted newest first, so the deployed revision comes last and wins.
  for (const { manifest, namespace } of sinceDeployed) {
    for (const document of parseYamlDocuments('the last release', manifest) as ReleaseObject[]) {
      const object = withDefaultNamespace(document, kinds, namespace);
      const { metadata, kind } = object;
      objects.set(`${groupOf(object)}/${kind}/${metadata.namespace}/${metadata.name}`, object);
    }
  }
  return [...objects.values()];
}

/** Sets the release's namespace on a namespaced object that doesn't specify one. */
export function withDefaultNamespace(
  object: ReleaseObject,
  kinds: KnownKinds,
  namespace: string,
): ReleaseObject {
  if (!kinds.isNamespaced(object)) return object;
  return { ...object, metadata: { namespace, ...object.metadata } };
}
