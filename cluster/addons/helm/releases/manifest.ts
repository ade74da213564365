import { groupOf, type ReleaseObject } from 'course/kit';
import type { RenderedObject } from '../charts/render-chart.ts';
import type { KnownKinds } from '../cluster/known-kinds.ts';
import { readYaml, writeYaml } from '../yaml/yaml.ts';
import type { Release } from './release.ts';

/** What others need comes first. Upstream: helm pkg/release/v1/util/kind_sorter.go. */
const order = [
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

/** Brings objects into the order in which they are created. */
export function sortObjects(objects: readonly RenderedObject[]): RenderedObject[] {
  const placeOf = ({ object: { kind = '' } }: RenderedObject) =>
    order.includes(kind) ? order.indexOf(kind) : order.length;
  return objects.toSorted((a, b) => placeOf(a) - placeOf(b));
}

/** Objects as Helm shows and stores them. */
export function writeManifest(objects: readonly RenderedObject[]): string {
  return objects
    .map(({ source, object }) => `---\n# Source: ${source}\n${writeYaml(object)}\n`)
    .join('');
}

/** All objects that a release can have in the cluster: those of the revision that works, and of later ones that have failed. */
export function readInstalled(revisions: readonly Release[], kinds: KnownKinds): ReleaseObject[] {
  const place = revisions.findIndex(({ info }) => info.status === 'deployed');
  const later = place < 0 ? revisions : revisions.slice(0, place + 1);
  const objects = new Map<string, ReleaseObject>();
  // The newest first, so that in the end the revision that works counts.
  for (const { manifest, namespace } of later)
    for (const each of readYaml('the last release', manifest) as ReleaseObject[]) {
      const object = placeObject(each, kinds, namespace);
      const { metadata, kind } = object;
      objects.set(`${groupOf(object)}/${kind}/${metadata.namespace}/${metadata.name}`, object);
    }
  return [...objects.values()];
}

/** With the namespace of its release, if its kind has namespaces and it names no other one. */
export function placeObject(
  object: ReleaseObject,
  kinds: KnownKinds,
  namespace: string,
): ReleaseObject {
  if (!kinds.isNamespaced(object)) return object;
  return { ...object, metadata: { namespace, ...object.metadata } };
}
