import type { PolicyRule, RequestAttributes, RoleBinding } from 'course/kit';
import { formatRuleSet } from './model.ts';
import type { RbacObjects } from './objects.ts';

/** Formats a cluster with one line per object, for failure messages. */
export function formatCluster(cluster: RbacObjects): string {
  const { roles = [], clusterRoles = [], roleBindings = [], clusterRoleBindings = [] } = cluster;
  return [
    ...roleBindings.map((each) => formatBinding('RoleBinding', each)),
    ...clusterRoleBindings.map((each) => formatBinding('ClusterRoleBinding', each)),
    ...roles.map(({ metadata, rules }) => formatRole(`Role ${formatKey(metadata)}`, rules)),
    ...clusterRoles.map(({ metadata, rules }) =>
      formatRole(`ClusterRole ${formatKey(metadata)}`, rules),
    ),
  ].join('\n');
}

/** Formats a request as `ann (in devs): get jobs/scale, apiGroup 'batch', namespace 'dev'`. */
export function formatRequest(attributes: RequestAttributes, groupPrefix = 'in'): string {
  const { user, verb, path, apiGroup, resource, subresource, name, namespace } = attributes;
  const caller =
    user.groups.length > 0 ? `${user.name} (${groupPrefix} ${user.groups.join(', ')})` : user.name;
  if (!attributes.isResourceRequest) return `${caller}: ${verb} ${path}`;
  const fullResource = subresource ? `${resource}/${subresource}` : resource;
  const details = `${name && ` named '${name}'`}${apiGroup && `, apiGroup '${apiGroup}'`}`;
  return `${caller}: ${verb} ${fullResource}${details}, namespace '${namespace}'`;
}

export function formatRules(rules: readonly PolicyRule[]): string {
  return formatRuleSet(rules).join('; ');
}

function formatKey(metadata: { namespace?: string; name?: string } = {}): string {
  const { namespace, name } = metadata;
  return namespace ? `${namespace}/${name}` : `${name}`;
}

function formatRole(title: string, rules: readonly PolicyRule[] = []): string {
  return `${title}: ${formatRules(rules) || 'no rules'}`;
}

function formatBinding(
  kind: string,
  { metadata, roleRef, subjects = [] }: Pick<RoleBinding, 'metadata' | 'roleRef' | 'subjects'>,
): string {
  const subjectList =
    subjects.map((each) => `${each.kind} ${formatKey(each)}`).join(', ') || 'nobody';
  return `${kind} ${formatKey(metadata)}: ${roleRef.kind} ${roleRef.name} to ${subjectList}`;
}
