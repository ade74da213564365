import type { PolicyRule } from 'course/kit';

/**
 * Formats rules as the apiserver does, one line per resource: `{APIGroups:[""], Resources:["pods"],
 * Verbs:["get" "list"]}`. Each rule must have exactly one verb, group and resource.
 * Upstream: kubernetes pkg/registry/rbac/validation/policy_compact.go and CompactString in
 * pkg/apis/rbac/v1/evaluation_helpers.go.
 */
export function formatRules(rules: readonly PolicyRule[]): string {
  const verbsByTarget = new Map<string, string[]>();
  for (const rule of rules) {
    const target = formatTarget(rule);
    verbsByTarget.set(target, [...(verbsByTarget.get(target) ?? []), ...rule.verbs]);
  }
  const lines = Array.from(
    verbsByTarget,
    ([target, list]) => `{${target}, Verbs:${formatGoSlice(list)}}`,
  );
  return lines.sort().join('\n');
}

function formatTarget(rule: PolicyRule): string {
  const { apiGroups, resources, nonResourceURLs, resourceNames } = rule;
  const fields = { APIGroups: apiGroups, Resources: resources, NonResourceURLs: nonResourceURLs };
  return Object.entries({ ...fields, ResourceNames: resourceNames })
    .flatMap(([name, list]) => (list?.length ? [`${name}:${formatGoSlice(list)}`] : []))
    .join(', ');
}

/** Formats strings the way Go prints a slice: `["get" "list"]`. */
export function formatGoSlice(values: readonly string[]): string {
  return `[${values.map((text) => JSON.stringify(text)).join(' ')}]`;
}
