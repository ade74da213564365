import {
  apiResources,
  type Client,
  deepEqual,
  forbidden,
  type Pod,
  type PodSpec,
} from 'course/kit';
import { findObject } from '#small-cluster';

/**
 * What its RuntimeClass adds to a new Pod: what the runtime itself needs, and the nodes that have it. Throws ApiError 403 if there
 * is no such class, or if the Pod says something else. Upstream: kubernetes plugin/pkg/admission/runtimeclass/admission.go.
 */
export function applyRuntimeClass(pod: Pod, registries: Client): Partial<PodSpec> {
  const { runtimeClassName: name, overhead: own, tolerations = [], ...spec } = pod.spec!;
  const refuse = (why: string) => forbidden(apiResources.pods, pod.metadata?.name ?? '', why);
  const found = name ? findObject(registries, 'runtimeclasses', '', name) : undefined;
  if (name && !found) throw refuse(`pod rejected: RuntimeClass "${name}" not found`);
  const overhead = found?.overhead?.podFixed;
  if (own && !overhead)
    throw refuse(
      'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead',
    );
  if (own && !deepEqual(own, overhead))
    throw refuse("pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
  const { nodeSelector, tolerations: more = [] } = found?.scheduling ?? {};
  for (const [key, value] of Object.entries(nodeSelector ?? {})) {
    const wanted = spec.nodeSelector?.[key] ?? value;
    if (wanted === value) continue;
    throw refuse(
      `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${value}; pod.spec.nodeSelector[${key}] = ${wanted}`,
    );
  }
  const added = more.filter((each) => !tolerations.some((other) => deepEqual(each, other)));
  return {
    ...(overhead && { overhead }),
    ...(nodeSelector && { nodeSelector: { ...spec.nodeSelector, ...nodeSelector } }),
    ...(added.length > 0 && { tolerations: [...tolerations, ...added] }),
  };
}
