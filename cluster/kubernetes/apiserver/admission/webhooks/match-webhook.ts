import {
  type ApiResource,
  type Lister,
  matchesLabelSelector,
  type Namespace,
  type RuleWithOperations,
  type Webhook,
} from 'course/kit';
import { type DetailedRequest, isNamespace } from '../request.ts';
import type { ConversionContext } from './convert-request.ts';

const registrationGroup = 'admissionregistration.k8s.io';

/** The fields of a webhook or policy that select which requests it applies to. */
export type MatchCriteria = Pick<
  Webhook,
  'rules' | 'matchPolicy' | 'namespaceSelector' | 'objectSelector'
>;

/** The cluster state needed to evaluate rules and selectors. */
export interface MatchContext extends Pick<ConversionContext, 'catalog'> {
  readonly namespaces: Lister<Namespace>;
}

/**
 * Returns the API version in which a webhook matches a request, or undefined if it doesn't
 * match. Requests for webhook configurations never match; otherwise, a broken webhook could block
 * its own removal.
 * Upstream: apiserver pkg/admission/plugin/webhook/generic/webhook.go, ShouldCallHook, and
 * predicates/.
 */
export function matchWebhook(
  { rules = [], matchPolicy, ...selectors }: MatchCriteria,
  request: DetailedRequest,
  { namespaces, catalog }: MatchContext,
): ApiResource | undefined {
  const { requested = request.resource } = request;
  if (requested.group === registrationGroup || !matchesSelectors(selectors, request, namespaces))
    return undefined;
  if (rules.some((rule) => matchesRule(rule, requested, request))) return requested;
  if (matchPolicy === 'Exact') return undefined;
  const equivalents = catalog.findEquivalents(requested);
  return rules.flatMap((rule) => equivalents.filter((each) => matchesRule(rule, each, request)))[0];
}

function matchesSelectors(
  { namespaceSelector = {}, objectSelector = {} }: MatchCriteria,
  { resource, namespace, object, oldObject }: DetailedRequest,
  namespaces: Lister<Namespace>,
): boolean {
  const labels = [object, oldObject].flatMap((each) => (each ? [each.metadata?.labels ?? {}] : []));
  if (!labels.some((each) => matchesLabelSelector(objectSelector, each))) return false;
  // Cluster-scoped objects always pass the namespace selector, except for a Namespace, which is
  // matched on its own newest labels.
  if (isNamespace(resource)) return matchesLabelSelector(namespaceSelector, labels[0]);
  if (!resource.namespaced) return true;
  const namespaceLabels = namespaces.get('', namespace)?.metadata.labels ?? {};
  return matchesLabelSelector(namespaceSelector, namespaceLabels);
}

function matchesRule(
  rule: RuleWithOperations,
  resource: ApiResource,
  { operation, subresource = '' }: DetailedRequest,
): boolean {
  const { operations = [], apiGroups = [], apiVersions = [], resources = [], scope = '*' } = rule;
  const allows = (list: readonly string[], value: string) =>
    list.includes('*') || list.includes(value);
  // Matches patterns such as `pods`, `pods/attach` or `pods/*`. The resource can be a wildcard too.
  const matchesResource = (pattern: string) => {
    const [resourcePattern, subresourcePattern = ''] = pattern.split('/');
    return (
      allows([resourcePattern!], resource.resource) && allows([subresourcePattern], subresource)
    );
  };
  return (
    allows(operations, operation) &&
    allows(apiGroups, resource.group) &&
    allows(apiVersions, resource.version) &&
    resources.some(matchesResource) &&
    (scope === '*' || (scope === 'Namespaced') === resource.namespaced)
  );
}
