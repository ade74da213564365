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
import { findPodSpec, makesPods } from '../../../objects/find-pod-spec.ts';
import { isNamespace } from '../request.ts';
import { securityChecks } from './checks.ts';
import { listContainers, many } from './setters.ts';

const prefix = 'pod-security.kubernetes.io';
const levels = ['privileged', 'baseline', 'restricted'];

/** What the plugin works with. */
export interface SecuritySurroundings {
  readonly namespaces: Lister<Namespace>;
  readonly client: () => Client;
  readonly warn: (text: string) => void;
}

/**
 * Refuses Pods that are more dangerous than the labels of their namespace allow, or warns of them.
 * Upstream: pod-security-admission v0.32, admission/admission.go.
 */
export function podSecurity({ namespaces, client, warn }: SecuritySurroundings): AdmissionPlugin {
  return {
    name: 'PodSecurity',
    handles: ({ operation, resource }) =>
      (operation === 'CREATE' || operation === 'UPDATE') &&
      (isNamespace(resource) || makesPods(resource.resource)),
    check(request) {
      const { resource, name, object = {}, oldObject } = request;
      if (isNamespace(resource)) return checkNamespace(request, client(), warn);
      const labels = namespaces.get('', request.namespace)?.metadata.labels ?? {};
      const { spec } = findPodSpec(resource.resource, object) ?? {};
      const isPod = resource.resource === 'pods';
      if (!spec || (isPod && oldObject && hasSameImages(spec, oldObject.spec as PodSpec))) return;
      const refused = isPod ? judge(spec, readPolicy(labels, 'enforce')) : '';
      if (refused) throw forbidden(resource, name, `violates PodSecurity ${refused}`);
      const warned = judge(spec, readWarnPolicy(labels));
      if (warned) warn(`would violate PodSecurity ${warned}`);
    },
  };
}

interface Policy {
  readonly level: string;
  readonly version: string;
}

function readPolicy(labels: StringMap, mode: string): Policy {
  const level = labels[`${prefix}/${mode}`] ?? 'privileged';
  return { level, version: labels[`${prefix}/${mode}-version`] ?? 'latest' };
}

/** A namespace that does not say of what to warn warns of what it refuses. */
function readWarnPolicy(labels: StringMap): Policy {
  return readPolicy(labels, `${prefix}/warn` in labels ? 'warn' : 'enforce');
}

/** A Pod that was let in is judged again only if it runs something else. */
function hasSameImages(spec: PodSpec, before: PodSpec): boolean {
  const imagesOf = (each: PodSpec) =>
    listContainers(each)
      .map(({ image }) => image)
      .join();
  return imagesOf(spec) === imagesOf(before);
}

/** `"restricted:latest": privileged (...), hostPort (...)`; empty if all is well. */
function judge(spec: PodSpec, { level, version }: Policy): string {
  const problems = findProblems(spec, level).map(({ title, found }) => `${title} (${found})`);
  return problems.length > 0 ? `"${level}:${version}": ${problems.join(', ')}` : '';
}

function findProblems(spec: PodSpec, level: string): { title: string; found: string }[] {
  return securityChecks
    .filter((check) => check.levels.includes(level))
    .map(({ title, find }) => ({ title, found: find(spec) }))
    .filter(({ found }) => found);
}

/** Pods that run already stay when their namespace becomes stricter. */
function checkNamespace(
  { resource, name, object, oldObject }: AdmissionRequest,
  client: Client,
  warn: SecuritySurroundings['warn'],
): void {
  const [labels = {}, before = {}] = [object?.metadata?.labels, oldObject?.metadata.labels];
  const errors = checkLabels(labels, before);
  if (errors.length > 0) throw invalid(resource, name, errors);
  const [{ level, version }, old] = [readPolicy(labels, 'enforce'), readPolicy(before, 'enforce')];
  const isStricter = levels.indexOf(level) > levels.indexOf(old.level) || version !== old.version;
  const found = oldObject && isStricter ? tellViolators(client, name, level) : [];
  if (found.length === 0) return;
  warn(
    `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${level}:${version}"`,
  );
  for (const text of found) warn(text);
}

/** Only of those that have changed. */
function checkLabels(labels: StringMap, before: StringMap): FieldError[] {
  const check = (key: string, form: RegExp, text: string) => {
    const value = labels[key];
    if (value === undefined || value === before[key] || form.test(value)) return [];
    return [invalidValue(`metadata.labels[${key}]`, value, text)];
  };
  return ['enforce', 'audit', 'warn'].flatMap((mode) => [
    ...check(
      `${prefix}/${mode}`,
      new RegExp(`^(${levels.join('|')})$`),
      `must be one of ${levels.join(', ')}`,
    ),
    ...check(
      `${prefix}/${mode}-version`,
      /^(latest|v1\.(0|[1-9]\d*))$/,
      'must be "latest" or "v1.x"',
    ),
  ]);
}

/** `web (and 2 other pods): privileged, hostPort`, for each group of Pods with the same problems. */
function tellViolators(client: Client, namespace: string, level: string): string[] {
  const groups = new Map<string, string[]>();
  for (const { metadata, spec } of client.list('pods', namespace).items) {
    const titles =
      spec &&
      findProblems(spec, level)
        .map(({ title }) => title)
        .join(', ');
    if (titles) groups.set(titles, [...(groups.get(titles) ?? []), metadata.name]);
  }
  return [...groups].map(([titles, [first, ...others]]) => {
    const more = others.length > 0 ? ` (and ${others.length} other ${many('pod', others)})` : '';
    return `${first}${more}: ${titles}`;
  });
}
