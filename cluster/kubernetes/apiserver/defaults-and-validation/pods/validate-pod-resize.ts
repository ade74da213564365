// The rules of the `resize` subresource.
// Upstream: kubernetes pkg/apis/core/validation/validation.go, ValidatePodResize, and
// pkg/registry/core/pod/strategy.go, dropNonResizeUpdates.

import { type Container, deepEqual, type FieldError, type Pod, qosClass } from 'course/kit';
import { forbiddenValue } from '#apimachinery';
import { hasPodLevelResources } from '../../../objects/pod-resources.ts';
import { findNewErrors } from '../fields/new-errors.ts';
import { forbiddenIf, invalidIf } from '../fields/validators.ts';
import { validatePodSpec } from './validate-pod-spec.ts';

const lists = ['containers', 'initContainers'] as const;
type ListName = (typeof lists)[number];

/** Returns the stored Pod with the container resources of the one that was sent. */
export function dropNonResizeUpdates(sent: Pod, stored: Pod): Pod {
  const spec = { ...stored.spec! };
  for (const list of lists) {
    const [updated = [], old = []] = [sent.spec?.[list], spec[list]];
    // Containers that don't match are kept as they were sent, for validation to reject.
    if (validateOrder(list, sent, stored).length > 0) spec[list] = updated;
    else if (old.length > 0)
      spec[list] = updated.map(({ resources = {}, resizePolicy }, i) => {
        const { resizePolicy: _, ...container } = old[i]!;
        return { ...container, resources, ...(resizePolicy && { resizePolicy }) };
      });
  }
  return { ...stored, spec };
}

/** Validates a resize, in place of the rules for an ordinary update. */
export function validatePodResize(pod: Pod, old: Pod): FieldError[] {
  const unresizable = describeUnresizable(old);
  // This is how the real apiserver prints an empty path.
  if (unresizable) return [forbiddenValue('[]', `${unresizable} cannot be resized`)];
  const oldClass = old.status?.qosClass ?? qosClass(old);
  const qosMessage = 'Pod QOS Class may not change as a result of resizing';
  const running = old.status?.containerStatuses?.find(({ state }) => state?.running);
  const nodeMessage = 'Pod running on node without support for resize';
  const orderErrors = lists.flatMap((list) => validateOrder(list, pod, old));
  return [
    ...findNewErrors(({ spec }) => validatePodSpec('spec', spec!), pod, old),
    ...invalidIf(qosClass(pod) !== oldClass, 'spec', oldClass, qosMessage),
    ...forbiddenIf(running && !running.resources, 'spec', nodeMessage),
    ...(orderErrors.length > 0
      ? orderErrors
      : lists.flatMap((list) => validateContainers(list, pod, old))),
  ];
}

function describeUnresizable(pod: Pod): string | undefined {
  if (hasPodLevelResources(pod)) return 'pods with pod-level resources';
  if ('kubernetes.io/config.mirror' in (pod.metadata?.annotations ?? {})) return 'static pods';
  return pod.spec?.os?.name === 'windows' ? 'windows pods' : undefined;
}

function validateOrder(list: ListName, pod: Pod, oldPod: Pod): FieldError[] {
  const [updated = [], old = []] = [pod.spec?.[list], oldPod.spec?.[list]];
  if (updated.length !== old.length)
    return [forbiddenValue(`spec.${list}`, `${list} may not be added or removed on resize`)];
  const message = `${list} may not be renamed or reordered on resize`;
  return updated.flatMap(({ name }, i) =>
    forbiddenIf(name !== old[i]!.name, `spec.${list}[${i}].name`, message),
  );
}

function validateContainers(list: ListName, pod: Pod, oldPod: Pod): FieldError[] {
  return (pod.spec?.[list] ?? []).flatMap((container, i) => {
    const old = oldPod.spec![list]![i]!;
    const differs = (mutable: readonly string[]) =>
      !deepEqual(getImmutableFields(container, mutable), getImmutableFields(old, mutable));
    if (list === 'initContainers' && container.restartPolicy !== 'Always')
      return forbiddenIf(
        differs([]),
        'spec',
        'resources for non-sidecar init containers are immutable',
      );
    const scope = list === 'initContainers' ? ' for sidecar containers' : '';
    const message = `only cpu and memory resources${scope} are mutable`;
    return [
      ...validateNothingRemoved(`spec.${list}[${i}].resources`, container, old),
      ...forbiddenIf(differs(['cpu', 'memory']), 'spec', message),
    ];
  });
}

function validateNothingRemoved(
  path: string,
  { resources }: Container,
  old: Container,
): FieldError[] {
  return (['requests', 'limits'] as const).flatMap((field) =>
    forbiddenIf(
      Object.keys(old.resources?.[field] ?? {}).some((name) => !resources?.[field]?.[name]),
      `${path}.${field}`,
      `resource ${field} cannot be removed`,
    ),
  );
}

function getImmutableFields(
  { resources = {}, resizePolicy = [] }: Container,
  mutable: readonly string[],
): unknown[] {
  const omitMutable = (amounts: object = {}) =>
    Object.fromEntries(Object.entries(amounts).filter(([name]) => !mutable.includes(name)));
  const { requests, limits, claims = [] } = resources;
  return [omitMutable(requests), omitMutable(limits), claims, resizePolicy];
}
