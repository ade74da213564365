import {
  type KubernetesObject,
  type LabelSelector,
  matchesLabelSelector,
  type StringMap,
} from 'course/kit';

/**
 * Reports whether an object's labels match a workload's selector. A missing or empty selector
 * matches nothing.
 */
export function selectsObject(workload: KubernetesObject, { metadata }: KubernetesObject): boolean {
  const { selector } = (workload as { spec?: { selector?: LabelSelector | StringMap } }).spec ?? {};
  // A ReplicationController's selector is a plain label map, because it predates match expressions.
  const isLabelMap = workload.kind === 'ReplicationController';
  const labelSelector = isLabelMap && selector ? { matchLabels: selector as StringMap } : selector;
  const isEmpty = Object.values(labelSelector ?? {}).every(
    (part) => Object.keys(part).length === 0,
  );
  return !isEmpty && matchesLabelSelector(labelSelector as LabelSelector, metadata?.labels);
}
