import type { PolicyRule } from 'course/kit';

/**
 * What somebody would give away, a line for each resource, in the words of the apiserver: `{APIGroups:[""], Resources:["pods"],
 * Verbs:["get" "list"]}`. Each rule must be a single piece: one verb, one group, one resource.
 * Upstream: kubernetes pkg/registry/rbac/validation/policy_compact.go and CompactString in pkg/apis/rbac/v1/evaluation_helpers.go.
 */
export function describeRules(pieces: readonly PolicyRule[]): string {
  const verbs = new Map<string, string[]>();
  for (const piece of pieces) {
    const what = describeReach(piece);
    verbs.set(what, [...(verbs.get(what) ?? []), ...piece.verbs]);
  }
  const lines = Array.from(verbs, ([what, list]) => `{${what}, Verbs:${inGo(list)}}`);
  return lines.sort().join('\n');
}

function describeReach(rule: PolicyRule): string {
  const { apiGroups, resources, nonResourceURLs, resourceNames } = rule;
  const parts = { APIGroups: apiGroups, Resources: resources, NonResourceURLs: nonResourceURLs };
  return Object.entries({ ...parts, ResourceNames: resourceNames })
    .flatMap(([name, list]) => (list?.length ? [`${name}:${inGo(list)}`] : []))
    .join(', ');
}

/** A list of texts as Go prints it: `["get" "list"]`. */
export function inGo(texts: readonly string[]): string {
  return `[${texts.map((text) => JSON.stringify(text)).join(' ')}]`;
}
