import type { PolicyRule, RequestAttributes, RoleBinding } from 'course/kit';
import { formatRuleSet } from './model.ts';
import type { RbacObjects } from './objects.ts';

/** Formats a cluster with one line per object, for the failure message of a random test. */
export function formatCluster(cluster: RbacObjects): string {
  const { roles = [], clusterRoles = [], roleBindings = [], clusterRoleBindings = [] } = cluster;
  return [
    ...roles.map(({ metadata, rules }) => formatRole(`Role ${formatKey(metadata)}`, rules)),
    ...clusterRoles.map(({ metadata, rules }) =>
      formatRole(`ClusterRole ${formatKey(metadata)}`, rules),
    ),
    ...roleBindings.map((each) => formatBinding('RoleBinding', each)),
    ...clusterRoleBindings.map((each) => formatBinding('ClusterRoleBinding', each)),
  ].join('\n');
}

/**
 * Formats a request as `ann (devs): get jobs/scale named 'web', group 'batch', namespace 'dev'`.
 */
export function formatRequest(attributes: RequestAttributes): string {
  const { user, verb, path, apiGroup, resource, subresource, name, namespace } = attributes;
  const caller = `${user.name} (${user.groups.join(', ')})`;
  if (!attributes.isResourceRequest) return `${caller}: ${verb} ${path}`;
  const fullResource = subresource ? `${resource}/${subresource}` : resource;
  return `${caller}: ${verb} ${fullResource} named '${name}', group '${apiGroup}', namespace '${namespace}'`;
}

export function formatRules(rules: readonly PolicyRule[]): string {
  return formatRuleSet(rules).join('; ');
}

function formatKey(metadata: { namespace?: string; name?: string } = {}): string {
  const { namespace, name } = metadata;
  return namespace ? `${namespace}/${name}` : `${name}`;
}

function formatRole(title: string, rules: readonly PolicyRule[] = []): string {
  return `${title}: ${formatRules(rules)}`;
}

function formatBinding(
  kind: string,
  { metadata, roleRef, subjects = [] }: Pick<RoleBinding, 'metadata' | 'roleRef' | 'subjects'>,
): string {
  const subjectList =
    subjects.map((each) => `${each.kind} ${formatKey(each)}`).join(', ') || 'nobody';
  return `${kind} ${formatKey(metadata)}: ${roleRef.kind} ${roleRef.name} to ${subjectList}`;
}
