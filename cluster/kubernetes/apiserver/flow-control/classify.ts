// Earlier releases stored schemas without defaults and validation, so each field can be absent. An absent list matches nothing.
import type { RequestAttributes, User } from 'course/kit';
import type {
  FlowSchema,
  PolicyRulesWithSubjects,
  ResourcePolicyRule,
  Subject,
} from 'kubernetes-types/flowcontrol/v1';
import { mandatorySchemas } from './bootstrap.ts';

/** Where a request belongs: the names of its FlowSchema and its priority level. */
export interface Classification {
  readonly schema: string;
  readonly level: string;
  /** The user or the namespace, as the schema says, or ''. A flow is a schema with one such value. */
  readonly distinguisher: string;
  /** Schema and distinguisher in one text. */
  readonly flow: string;
}

/**
 * The schemas in the order in which they are tried, without those whose level does not exist. The mandatory ones count even
 * while they are deleted. Upstream: apiserver pkg/util/flowcontrol/apf_controller.go, digestFlowSchemasLocked.
 */
export function orderSchemas(
  schemas: readonly FlowSchema[],
  hasLevel: (name: string) => boolean,
): FlowSchema[] {
  const mandatory = mandatorySchemas.map(nameOf);
  const rank = (each: FlowSchema) =>
    nameOf(each) === 'exempt' ? Number.MIN_SAFE_INTEGER : each.spec?.matchingPrecedence || 1000;
  return schemas
    .filter((each) => !mandatory.includes(nameOf(each)) && hasLevel(levelOf(each)))
    .concat(mandatorySchemas)
    .sort((a, b) => rank(a) - rank(b) || (nameOf(a) < nameOf(b) ? -1 : 1));
}

/** The first schema that matches decides. `ordered` is from `orderSchemas`. Upstream: apiserver pkg/util/flowcontrol/rule.go. */
export function classify(
  ordered: readonly FlowSchema[],
  request: RequestAttributes,
): Classification {
  const found = ordered.find(({ spec }) => spec?.rules?.some((rule) => matches(rule, request)));
  const schema = found ? nameOf(found) : 'catch-all';
  const method = found ? found.spec?.distinguisherMethod?.type : 'ByUser';
  const distinguisher =
    method === 'ByUser' ? request.user.name : method === 'ByNamespace' ? request.namespace : '';
  const level = found ? levelOf(found) : 'catch-all';
  return { schema, level, distinguisher, flow: `${schema}/${distinguisher}` };
}

/** The name of the priority level to which a schema sends its requests. */
export function levelOf({ spec }: FlowSchema): string {
  return spec?.priorityLevelConfiguration?.name ?? '';
}

function nameOf({ metadata }: FlowSchema): string {
  return metadata?.name ?? '';
}

function matches(rule: PolicyRulesWithSubjects, request: RequestAttributes): boolean {
  const { subjects, resourceRules = [], nonResourceRules = [] } = rule;
  if (!subjects?.some((subject) => means(subject, request.user))) return false;
  if (request.isResourceRequest) return resourceRules.some((each) => covers(each, request));
  return nonResourceRules.some(
    ({ verbs, nonResourceURLs }) =>
      has(verbs, request.verb) && nonResourceURLs?.some((url) => leadsTo(url, request.path)),
  );
}

function means({ user, group, serviceAccount }: Subject, { name, groups }: User): boolean {
  if (user) return has([user.name], name);
  if (group) return group.name === '*' || groups.includes(group.name);
  const prefix = `system:serviceaccount:${serviceAccount?.namespace}:`;
  return name.startsWith(prefix) && has([serviceAccount?.name ?? ''], name.slice(prefix.length));
}

function covers(rule: ResourcePolicyRule, request: RequestAttributes): boolean {
  const { verb, apiGroup, resource, subresource, namespace } = request;
  return (
    has(rule.verbs, verb) &&
    has(rule.apiGroups, apiGroup) &&
    has(rule.resources, subresource ? `${resource}/${subresource}` : resource) &&
    (namespace ? has(rule.namespaces, namespace) : rule.clusterScope === true)
  );
}

/** Unlike in RBAC, a URL without `*` also covers the paths below it. */
function leadsTo(url: string, path: string): boolean {
  return url === '*' || url === path || path.startsWith(url.replace(/\/?\*?$/, '/'));
}

function has(list: readonly string[] | undefined, value: string): boolean {
  return list?.some((each) => each === '*' || each === value) ?? false;
}
