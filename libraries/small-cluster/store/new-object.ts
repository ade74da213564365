import { type ApiResource, apiResources, formatTime, type KubernetesObject } from 'course/kit';
import type { AnyObject } from './object-log.ts';

/**
 * The resources whose `metadata.generation` counts spec changes. Real Pods have one too, but nothing
 * in the small cluster reads it.
 */
const resourcesWithGeneration: ReadonlySet<string> = new Set([
  'daemonsets',
  'deployments',
  'endpointslices',
  'ingresses',
  'jobs',
  'networkpolicies',
  'poddisruptionbudgets',
  'replicasets',
  'replicationcontrollers',
  'statefulsets',
]);

/** Reports whether a resource's objects have a `metadata.generation`. All custom resources do. */
export function hasGeneration({ resource }: ApiResource): boolean {
  return resourcesWithGeneration.has(resource) || !Object.hasOwn(apiResources, resource);
}

/**
 * Builds the object to store for a create. `serial` makes the uid and the suffix of a generated
 * name unique.
 */
export function buildNewObject(
  type: ApiResource,
  { status: _, ...object }: KubernetesObject & { status?: unknown },
  serial: number,
  now: number,
): AnyObject {
  const { apiVersion, kind, namespaced } = type;
  const { generateName = '', namespace = 'default', ...clientMetadata } = object.metadata ?? {};
  const metadata = {
    ...clientMetadata,
    ...(generateName && { generateName }),
    ...(namespaced && { namespace }),
    name: clientMetadata.name || (generateName && generateName + makeSuffix(serial)),
    uid: `uid-${serial}`,
    creationTimestamp: formatTime(now),
    resourceVersion: '',
    ...(hasGeneration(type) && { generation: 1 }),
  };
  return { apiVersion, kind, ...object, metadata };
}

/**
 * Upstream's alphabet, which has no vowels so that suffixes can't spell words (apimachinery
 * pkg/util/rand/rand.go).
 */
const alphabet = 'bcdfghjklmnpqrstvwxz2456789';

function makeSuffix(serial: number): string {
  let text = '';
  for (let rest = serial, i = 0; i < 5; i++, rest = Math.floor(rest / alphabet.length))
    text = alphabet[rest % alphabet.length] + text;
  return text;
}
