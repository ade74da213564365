import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type Client,
  type FieldError,
  forbidden,
  invalid,
  type Lister,
  type Namespace,
  type PodSpec,
  type StringMap,
} from 'course/kit';
import { invalidValue } from '#apimachinery';
import { findPodSpec, hasPodSpec } from '../../../objects/find-pod-spec.ts';
import { isNamespace } from '../request.ts';
import { securityChecks } from './checks.ts';
import { listContainers, pluralize } from './describe-violations.ts';

const labelPrefix = 'pod-security.kubernetes.io';
const levels = ['privileged', 'baseline', 'restricted'];

export interface PodSecurityOptions {
  readonly namespaces: Lister<Namespace>;
  readonly client: () => Client;
  readonly warn: (message: string) => void;
}

/**
 * Creates the plugin that rejects or warns about Pods that violate the Pod Security level set by
 * their namespace's labels.
 * Upstream: pod-security-admission v0.32, admission/admission.go.
 */
export function podSecurity({ namespaces, client, warn }: PodSecurityOptions): AdmissionPlugin {
  return {
    name: 'PodSecurity',
    handles: ({ operation, resource }) =>
      (operation === 'CREATE' || operation === 'UPDATE') &&
      (isNamespace(resource) || hasPodSpec(resource.resource)),
    check(request) {
      const { resource, name, object = {}, oldObject } = request;
      if (isNamespace(resource)) return validateNamespace(request, client(), warn);
      const labels = namespaces.get('', request.namespace)?.metadata.labels ?? {};
      const { spec } = findPodSpec(resource.resource, object) ?? {};
      const isPod = resource.resource === 'pods';
      if (!spec || (isPod && oldObject && hasSameImages(spec, oldObject.spec as PodSpec))) return;
      const enforceViolations = isPod
        ? describeViolations(spec, readPolicy(labels, 'enforce'))
        : '';
      if (enforceViolations)
        throw forbidden(resource, name, `violates PodSecurity ${enforceViolations}`);
      const warnViolations = describeViolations(spec, readWarnPolicy(labels));
      if (warnViolations) warn(`would violate PodSecurity ${warnViolations}`);
    },
  };
}

interface Policy {
  readonly level: string;
  readonly version: string;
}

function readPolicy(labels: StringMap, mode: string): Policy {
  const level = labels[`${labelPrefix}/${mode}`] ?? 'privileged';
  return { level, version: labels[`${labelPrefix}/${mode}-version`] ?? 'latest' };
}

/** Returns the `warn` policy, which defaults to the `enforce` policy. */
function readWarnPolicy(labels: StringMap): Policy {
  return readPolicy(labels, `${labelPrefix}/warn` in labels ? 'warn' : 'enforce');
}

/** A Pod that was already admitted is only checked again if its images change. */
function hasSameImages(spec: PodSpec, oldSpec: PodSpec): boolean {
  const imagesOf = (each: PodSpec) =>
    listContainers(each)
      .map(({ image }) => image)
      .join();
  return imagesOf(spec) === imagesOf(oldSpec);
}

/**
 * Formats the violations as `"restricted:latest": privileged (...), hostPort (...)`, or returns ''
 * if there are none.
 */
function describeViolations(spec: PodSpec, { level, version }: Policy): string {
  const violations = findViolations(spec, { level, version }).map(
    ({ title, detail }) => `${title} (${detail})`,
  );
  return violations.length > 0 ? `"${level}:${version}": ${violations.join(', ')}` : '';
}

function findViolations(
  spec: PodSpec,
  { level, version }: Policy,
): { title: string; detail: string }[] {
  const minor = Number(version.split('.')[1] ?? Infinity);
  return securityChecks
    .filter((check) => check.levels.includes(level) && minor >= (check.since ?? 0))
    .map(({ title, findViolation }) => ({ title, detail: findViolation(spec) }))
    .filter(({ detail }) => detail);
}

/**
 * Validates a Namespace's Pod Security labels. If they became stricter, warns about existing Pods
 * that violate them; those Pods keep running.
 */
function validateNamespace(
  { resource, name, object, oldObject }: AdmissionRequest,
  client: Client,
  warn: PodSecurityOptions['warn'],
): void {
  const [labels = {}, oldLabels = {}] = [object?.metadata?.labels, oldObject?.metadata.labels];
  const errors = validateLabels(labels, oldLabels);
  if (errors.length > 0) throw invalid(resource, name, errors);
  const { level, version } = readPolicy(labels, 'enforce');
  const old = readPolicy(oldLabels, 'enforce');
  const isStricter = levels.indexOf(level) > levels.indexOf(old.level) || version !== old.version;
  const warnings =
    oldObject && isStricter ? describeViolatingPods(client, name, { level, version }) : [];
  if (warnings.length === 0) return;
  warn(
    `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${level}:${version}"`,
  );
  for (const message of warnings) warn(message);
}

/** Validates only the labels that changed. */
function validateLabels(labels: StringMap, oldLabels: StringMap): FieldError[] {
  const check = (key: string, pattern: RegExp, message: string) => {
    const value = labels[key];
    if (value === undefined || value === oldLabels[key] || pattern.test(value)) return [];
    return [invalidValue(`metadata.labels[${key}]`, value, message)];
  };
  return ['enforce', 'audit', 'warn'].flatMap((mode) => [
    ...check(
      `${labelPrefix}/${mode}`,
      new RegExp(`^(${levels.join('|')})$`),
      `must be one of ${levels.join(', ')}`,
    ),
    ...check(
      `${labelPrefix}/${mode}-version`,
      /^(latest|v1\.(0|[1-9]\d*))$/,
      'must be "latest" or "v1.x"',
    ),
  ]);
}

/**
 * Returns one warning per group of Pods with the same violations: `web (and 2 other pods):
 * privileged, hostPort`.
 */
function describeViolatingPods(client: Client, namespace: string, policy: Policy): string[] {
  const groups = new Map<string, string[]>();
  for (const { metadata, spec } of client.list('pods', namespace).items) {
    const titles =
      spec &&
      findViolations(spec, policy)
        .map(({ title }) => title)
        .join(', ');
    if (titles) groups.set(titles, [...(groups.get(titles) ?? []), metadata.name]);
  }
  return [...groups].map(([titles, [first, ...others]]) => {
    const suffix =
      others.length > 0 ? ` (and ${others.length} other ${pluralize('pod', others)})` : '';
    return `${first}${suffix}: ${titles}`;
  });
}
