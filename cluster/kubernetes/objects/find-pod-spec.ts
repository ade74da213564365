import type { PodSpec, Unstructured } from 'course/kit';

const workloads = [
  'daemonsets',
  'deployments',
  'jobs',
  'replicasets',
  'replicationcontrollers',
  'statefulsets',
];

/** Where the spec of Pods is, by the resource that is one or makes them. */
const places: Readonly<Record<string, readonly string[]>> = {
  pods: ['spec'],
  cronjobs: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  ...Object.fromEntries(workloads.map((each) => [each, ['spec', 'template', 'spec']])),
};

/** Whether objects of a resource are Pods or make some. */
export function makesPods(resource: string): boolean {
  return Object.hasOwn(places, resource);
}

/** What the Pods of an object shall be, and where it says so. */
export function findPodSpec(
  resource: string,
  object: Unstructured,
): { readonly path: string; readonly spec: PodSpec } | undefined {
  const place = makesPods(resource) ? places[resource]! : [];
  let value: unknown = place.length > 0 ? object : undefined;
  for (const key of place) value = (value as Record<string, unknown> | undefined)?.[key];
  return value ? { path: place.join('.'), spec: value as PodSpec } : undefined;
}
