import type { PodSpec, Unstructured } from 'course/kit';

const workloads = [
  'daemonsets',
  'deployments',
  'jobs',
  'replicasets',
  'replicationcontrollers',
  'statefulsets',
];

/** The path to the Pod spec, by resource. */
const podSpecPaths: Readonly<Record<string, readonly string[]>> = {
  pods: ['spec'],
  cronjobs: ['spec', 'jobTemplate', 'spec', 'template', 'spec'],
  ...Object.fromEntries(workloads.map((each) => [each, ['spec', 'template', 'spec']])),
};

/** Returns true for Pods and for workloads that create Pods. */
export function hasPodSpec(resource: string): boolean {
  return Object.hasOwn(podSpecPaths, resource);
}

/** Returns an object's Pod spec and its path, or undefined if it has none. */
export function findPodSpec(
  resource: string,
  object: Unstructured,
): { readonly path: string; readonly spec: PodSpec } | undefined {
  const keys = hasPodSpec(resource) ? podSpecPaths[resource]! : [];
  let value: unknown = keys.length > 0 ? object : undefined;
  for (const key of keys) value = (value as Record<string, unknown> | undefined)?.[key];
  return value ? { path: keys.join('.'), spec: value as PodSpec } : undefined;
}
