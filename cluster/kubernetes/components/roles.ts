import type { PolicyRule, Subject } from 'course/kit';
import type { ComponentRole } from '../component.ts';

export const readVerbs = ['get', 'list', 'watch'];

/** Creates an RBAC rule for resources of one API group. The core group is ''. */
export function allow(verbs: readonly string[], group: string, ...resources: string[]): PolicyRule {
  return { verbs: [...verbs], apiGroups: [group], resources };
}

export function userSubject(name: string): Subject {
  return { kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name };
}

export function groupSubject(name: string): Subject {
  return { kind: 'Group', apiGroup: 'rbac.authorization.k8s.io', name };
}

/**
 * Creates the role of a controller with its own ServiceAccount, so that it has only the permissions
 * it needs.
 */
export function controllerRole(account: string, ...rules: PolicyRule[]): ComponentRole {
  const to: Subject = { kind: 'ServiceAccount', namespace: 'kube-system', name: account };
  return { name: `system:controller:${account}`, to, rules };
}
