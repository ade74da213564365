import type { Container, EnvFromSource, EnvVar, EnvVarSource, Pod } from 'course/kit';
import { completionIndex, indexVariable } from './completion-index.ts';
import { readField, readResource } from './downward-api.ts';
import { expandVariables } from './expand-variables.ts';
import { serviceVariables } from './service-variables.ts';
import {
  type ContainerSources,
  MissingSource,
  readStrings,
  type SourceReference,
} from './sources.ts';

/**
 * Resolves a container's environment variables. `env` overrides `envFrom`, and both override the
 * Service variables. Those of its devices come last. Throws MissingSource.
 * Upstream: kubernetes pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables.
 */
export function makeEnvironment(
  pod: Pod,
  container: Container,
  sources: ContainerSources,
): Map<string, string> {
  const namespace = pod.metadata?.namespace ?? 'default';
  const withLinks = pod.spec?.enableServiceLinks ?? true;
  const variables = serviceVariables(sources.services(), namespace, withLinks);
  for (const from of container.envFrom ?? []) {
    for (const [key, text] of Object.entries(readEnvFrom(from, namespace, sources)))
      variables.set(`${from.prefix ?? ''}${key}`, text);
  }
  const index = pod.metadata?.annotations?.[completionIndex];
  if (index !== undefined) variables.set(indexVariable, index);
  for (const variable of container.env ?? []) {
    const value = resolveValue(variable, pod, container, sources, variables);
    if (value !== undefined) variables.set(variable.name, value);
  }
  for (const [name, value] of sources.deviceVariables?.(pod, container) ?? [])
    variables.set(name, value);
  return variables;
}

function readEnvFrom(
  { configMapRef, secretRef }: EnvFromSource,
  namespace: string,
  sources: ContainerSources,
): Readonly<Record<string, string>> {
  const kind = configMapRef ? 'ConfigMap' : 'Secret';
  const { name = '', optional } = configMapRef ?? secretRef ?? {};
  return readStrings(sources, { kind, namespace, name, optional }) ?? {};
}

/** Resolves one variable. Returns undefined if its optional source is missing. */
function resolveValue(
  { value, valueFrom }: EnvVar,
  pod: Pod,
  container: Container,
  sources: ContainerSources,
  variables: ReadonlyMap<string, string>,
): string | undefined {
  if (value || !valueFrom) return expandVariables(value ?? '', variables);
  const { fieldRef, resourceFieldRef } = valueFrom;
  if (fieldRef) return readField(pod, fieldRef);
  if (resourceFieldRef)
    return readResource(pod, container, resourceFieldRef, sources.allocatable());
  return readKey(valueFrom, pod.metadata?.namespace ?? 'default', sources);
}

function readKey(
  { configMapKeyRef, secretKeyRef }: EnvVarSource,
  namespace: string,
  sources: ContainerSources,
): string | undefined {
  const selector = configMapKeyRef ?? secretKeyRef;
  if (!selector) return '';
  const { name = '', key, optional } = selector;
  const kind = configMapKeyRef ? 'ConfigMap' : 'Secret';
  const reference: SourceReference = { kind, namespace, name, optional };
  const text = readStrings(sources, reference)?.[key];
  if (text === undefined && !optional)
    throw new MissingSource(`couldn't find key ${key} in ${kind} ${namespace}/${name}`);
  return text;
}
