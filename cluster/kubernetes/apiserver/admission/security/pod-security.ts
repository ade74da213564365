import {
  type AdmissionPlugin,
  type AdmissionRequest,
  type Client,
  forbidden,
  type Lister,
  type Namespace,
  type PodSpec,
  type StringMap,
} from 'course/kit';
import { findPodSpec, makesPods } from '../../../objects/find-pod-spec.ts';
import { securityChecks } from './checks.ts';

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
 * Settled by pod-security-admission v0.32, admission/admission.go.
 */
export function podSecurity({ namespaces, client, warn }: SecuritySurroundings): AdmissionPlugin {
  return {
    name: 'PodSecurity',
    handles: ({ operation, resource }) =>
      (operation === 'CREATE' || operation === 'UPDATE') &&
      (resource.resource === 'namespaces' || makesPods(resource.resource)),
    check(request) {
      const { resource, name, object = {}, oldObject } = request;
      if (resource.resource === 'namespaces') {
        if (oldObject) warnOfPods(request, client(), warn);
        return;
      }
      const labels = namespaces.get('', request.namespace)?.metadata.labels ?? {};
      const { spec } = findPodSpec(resource.resource, object) ?? {};
      const isPod = resource.resource === 'pods';
      // What a Pod needs does not change after it was made.
      if (!spec || (isPod && oldObject)) return;
      const refused = isPod ? judge(spec, labels, 'enforce') : '';
      if (refused) throw forbidden(resource, name, `violates PodSecurity ${refused}`);
      const warned = judge(spec, labels, 'warn');
      if (warned) warn(`would violate PodSecurity ${warned}`);
    },
  };
}

/** `"restricted:latest": privileged (...), hostPort (...)`; empty if all is well. */
function judge(spec: PodSpec, labels: StringMap, mode: 'enforce' | 'warn'): string {
  const problems = findProblems(spec, labels[`${prefix}/${mode}`]);
  return problems && `${tellLevel(labels, mode)}: ${problems}`;
}

function findProblems(spec: PodSpec, level = 'privileged'): string {
  return securityChecks
    .filter((check) => levels.indexOf(check.level) <= levels.indexOf(level))
    .map((check) => [check.title, check.find(spec)])
    .filter(([, found]) => found)
    .map(([title, found]) => `${title} (${found})`)
    .join(', ');
}

function tellLevel(labels: StringMap, mode: string): string {
  const version = labels[`${prefix}/${mode}-version`] ?? 'latest';
  return JSON.stringify(`${labels[`${prefix}/${mode}`]}:${version}`);
}

/** Pods that run already stay when their namespace becomes stricter. */
function warnOfPods(
  { name, object, oldObject }: AdmissionRequest,
  client: Client,
  warn: SecuritySurroundings['warn'],
): void {
  const [labels = {}, before = {}] = [object?.metadata?.labels, oldObject?.metadata.labels];
  const key = `${prefix}/enforce`;
  if (!labels[key] || labels[key] === before[key]) return;
  const pods = client.list('pods', name).items;
  const found = pods.flatMap(({ metadata, spec }) => {
    const problems = spec && findProblems(spec, labels[key]);
    return problems ? [`${metadata.name}: ${problems}`] : [];
  });
  if (found.length === 0) return;
  const level = tellLevel(labels, 'enforce');
  warn(
    `existing pods in namespace ${JSON.stringify(name)} violate the new PodSecurity enforce level ${level}`,
  );
  for (const text of found) warn(text);
}
