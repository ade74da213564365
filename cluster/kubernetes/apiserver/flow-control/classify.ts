// Assigns each request to a FlowSchema and priority level, for API Priority and Fairness. Earlier
// releases stored schemas without defaulting or validation, so any field may be missing. A missing
// list matches nothing.
import type { KubernetesObject, RequestAttributes, User } from 'course/kit';
import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
  Subject,
} from 'kubernetes-types/flowcontrol/v1';
import { mandatorySchemas } from './bootstrap.ts';

/** The FlowSchema and priority level that a request is assigned to, by name. */
export interface Classification {
  readonly schema: string;
  readonly level: string;
  /**
   * The user name or namespace, depending on the schema, or ''. A flow is a schema plus a
   * distinguisher.
   */
  readonly distinguisher: string;
  /** The flow's id: `schema/distinguisher`. */
  readonly flow: string;
}

/**
 * Sorts schemas into matching order and drops those whose priority level doesn't exist. The
 * mandatory schemas always apply, even if they've been deleted.
 * Upstream: apiserver pkg/util/flowcontrol/apf_controller.go, digestFlowSchemasLocked.
 */
export function orderSchemas(
  schemas: readonly FlowSchema[],
  hasLevel: (name: string) => boolean,
): FlowSchema[] {
  const mandatory = mandatorySchemas.map(getName);
  const rank = (each: FlowSchema) =>
    getName(each) === 'exempt' ? Number.MIN_SAFE_INTEGER : each.spec?.matchingPrecedence || 1000;
  return schemas
    .filter((each) => !mandatory.includes(getName(each)) && hasLevel(getLevelName(each)))
    .concat(mandatorySchemas)
    .sort((a, b) => rank(a) - rank(b) || (getName(a) < getName(b) ? -1 : 1));
}

/**
 * Classifies a request by the first schema that matches. `ordered` must come from `orderSchemas`.
 * Upstream: apiserver pkg/util/flowcontrol/rule.go.
 */
export function classify(
  ordered: readonly FlowSchema[],
  request: RequestAttributes,
): Classification {
  const matched = ordered.find(({ spec }) =>
    spec?.rules?.some((rule) => matchesPolicyRule(rule, request)),
  );
  const schema = matched ? getName(matched) : 'catch-all';
  const method = matched ? matched.spec?.distinguisherMethod?.type : 'ByUser';
  const distinguisher =
    method === 'ByUser' ? request.user.name : method === 'ByNamespace' ? request.namespace : '';
  const level = matched ? getLevelName(matched) : 'catch-all';
  return { schema, level, distinguisher, flow: `${schema}/${distinguisher}` };
}

/** Returns the name of the priority level that a schema assigns its requests to. */
export function getLevelName({ spec }: FlowSchema): string {
  return spec?.priorityLevelConfiguration?.name ?? '';
}

export function getName({ metadata }: KubernetesObject): string {
  return metadata?.name ?? '';
}

function matchesPolicyRule(rule: PolicyRulesWithSubjects, request: RequestAttributes): boolean {
  const { subjects, resourceRules = [], nonResourceRules = [] } = rule;
  if (!subjects?.some((subject) => matchesSubject(subject, request.user))) return false;
  if (request.isResourceRequest)
    return resourceRules.some((each) => matchesResourceRule(each, request));
  return nonResourceRules.some(
    ({ verbs, nonResourceURLs }) =>
      includesOrWildcard(verbs, request.verb) &&
      nonResourceURLs?.some((url) => matchesUrl(url, request.path)),
  );
}

function matchesSubject({ user, group, serviceAccount }: Subject, { name, groups }: User): boolean {
  if (user) return includesOrWildcard([user.name], name);
  if (group) return group.name === '*' || groups.includes(group.name);
  const prefix = `system:serviceaccount:${serviceAccount?.namespace}:`;
  return (
    name.startsWith(prefix) &&
    includesOrWildcard([serviceAccount?.name ?? ''], name.slice(prefix.length))
  );
}

function matchesResourceRule(rule: ResourcePolicyRule, request: RequestAttributes): boolean {
  const { verb, apiGroup, resource, subresource, namespace } = request;
  return (
    includesOrWildcard(rule.verbs, verb) &&
    includesOrWildcard(rule.apiGroups, apiGroup) &&
    includesOrWildcard(rule.resources, subresource ? `${resource}/${subresource}` : resource) &&
    (namespace ? includesOrWildcard(rule.namespaces, namespace) : rule.clusterScope === true)
  );
}

/**
 * Matches a path against a non-resource URL. Unlike in RBAC, a URL without `*` also covers the
 * paths below it.
 */
function matchesUrl(url: string, path: string): boolean {
  return url === '*' || url === path || path.startsWith(url.replace(/\/?\*?$/, '/'));
}

function includesOrWildcard(list: readonly string[] | undefined, value: string): boolean {
  return list?.some((each) => each === '*' || each === value) ?? false;
}
