import type { Container, PodSpec, SecurityContext } from 'course/kit';

type ViolationTest = (context: SecurityContext) => unknown;

/** Returns all of a Pod's containers, in startup order. */
export function listContainers(spec: PodSpec): Container[] {
  const { initContainers = [], containers = [], ephemeralContainers = [] } = spec;
  return [...initContainers, ...containers, ...ephemeralContainers];
}

/**
 * Returns a message like `containers "a", "b" must ...`, or '' if no container violates the rule.
 */
export function describeContainerViolations(
  spec: PodSpec,
  violates: ViolationTest,
  message: string,
): string {
  const names = listContainers(spec)
    .filter(({ securityContext = {} }) => violates(securityContext))
    .map(({ name }) => name);
  return names.length > 0 ? `${pluralize('container', names)} ${quoteAll(names)} ${message}` : '';
}

/**
 * Returns a message like `pod and container "a" must not ...`, or '' if neither the Pod nor a
 * container violates the rule.
 */
export function describePodViolations(
  spec: PodSpec,
  violates: ViolationTest,
  message: string,
): string {
  const containerMessage = describeContainerViolations(spec, violates, message);
  if (!violates(spec.securityContext ?? {})) return containerMessage;
  return containerMessage ? `pod and ${containerMessage}` : `pod ${message}`;
}

/**
 * Returns a message like `pod or container "a" must ...` if a required field is set neither on the
 * Pod nor on every container.
 */
export function describeMissingField(
  spec: PodSpec,
  field: 'runAsNonRoot' | 'seccompProfile',
  message: string,
): string {
  if (spec.securityContext?.[field]) return '';
  const containerMessage = describeContainerViolations(spec, (context) => !context[field], message);
  return containerMessage && `pod or ${containerMessage}`;
}

export function pluralize(noun: string, names: readonly string[]): string {
  return names.length > 1 ? `${noun}s` : noun;
}

/** Formats names as `"a", "b"`. */
export function quoteAll(names: readonly string[]): string {
  return names.map((name) => JSON.stringify(name)).join(', ');
}
