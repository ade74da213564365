import type { PolicyRule, Subject } from 'course/kit';
import type { ComponentRole } from '../component.ts';

/** To look at things. */
export const read = ['get', 'list', 'watch'];

/** A rule about resources of one group; the core group is ''. */
export function allow(verbs: readonly string[], group: string, ...resources: string[]): PolicyRule {
  return { verbs: [...verbs], apiGroups: [group], resources };
}

export function userSubject(name: string): Subject {
  return { kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name };
}

export function groupSubject(name: string): Subject {
  return { kind: 'Group', apiGroup: 'rbac.authorization.k8s.io', name };
}

/** The role of a controller with a ServiceAccount of its own, so that it may do no more than it has to. */
export function controllerRole(account: string, ...rules: PolicyRule[]): ComponentRole {
  const to: Subject = { kind: 'ServiceAccount', namespace: 'kube-system', name: account };
  return { name: `system:controller:${account}`, to, rules };
}
