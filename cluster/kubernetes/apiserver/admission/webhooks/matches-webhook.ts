import {
  type ApiResource,
  type Lister,
  matchesLabelSelector,
  type Namespace,
  type RuleWithOperations,
  type Webhook,
} from 'course/kit';
import { type DetailedRequest, isNamespace } from '../request.ts';
import type { VersionSurroundings } from './versions.ts';

const group = 'admissionregistration.k8s.io';

/** The part of a webhook or policy that says in which requests it has a say. */
export type Matching = Pick<
  Webhook,
  'rules' | 'matchPolicy' | 'namespaceSelector' | 'objectSelector'
>;

/** What rules and selectors are held against. */
export interface MatchSurroundings extends Pick<VersionSurroundings, 'catalog'> {
  readonly namespaces: Lister<Namespace>;
}

/**
 * The version of the resource in which a webhook wants to see a request; undefined if it has no say in it. Nobody could ever remove
 * a broken one if it had a say in the configurations of webhooks.
 * Upstream: apiserver pkg/admission/plugin/webhook/generic/webhook.go, ShouldCallHook, and predicates/.
 */
export function matchWebhook(
  { rules = [], matchPolicy, ...selectors }: Matching,
  request: DetailedRequest,
  { namespaces, catalog }: MatchSurroundings,
): ApiResource | undefined {
  const { requested = request.resource } = request;
  if (requested.group === group || !isSelected(selectors, request, namespaces)) return undefined;
  if (rules.some((rule) => fitsRule(rule, requested, request))) return requested;
  if (matchPolicy === 'Exact') return undefined;
  const others = catalog.findEquivalents(requested);
  return rules.flatMap((rule) => others.filter((each) => fitsRule(rule, each, request)))[0];
}

function isSelected(
  { namespaceSelector = {}, objectSelector = {} }: Matching,
  { resource, namespace, object, oldObject }: DetailedRequest,
  namespaces: Lister<Namespace>,
): boolean {
  const labels = [object, oldObject].flatMap((each) => (each ? [each.metadata?.labels ?? {}] : []));
  if (!labels.some((each) => matchesLabelSelector(objectSelector, each))) return false;
  // Objects that are in no namespace are never left out. A Namespace counts as its own, with its newest labels.
  if (isNamespace(resource)) return matchesLabelSelector(namespaceSelector, labels[0]);
  if (!resource.namespaced) return true;
  const around = namespaces.get('', namespace)?.metadata.labels ?? {};
  return matchesLabelSelector(namespaceSelector, around);
}

function fitsRule(
  rule: RuleWithOperations,
  resource: ApiResource,
  { operation, subresource = '' }: DetailedRequest,
): boolean {
  const { operations = [], apiGroups = [], apiVersions = [], resources = [], scope = '*' } = rule;
  const has = (list: readonly string[], wanted: string) =>
    list.includes('*') || list.includes(wanted);
  // `pods`, `pods/attach`, `pods/*`, `*/*`.
  const means = (text: string) => {
    const [own, below = ''] = text.split('/');
    return has([own!], resource.resource) && has([below], subresource);
  };
  return (
    has(operations, operation) &&
    has(apiGroups, resource.group) &&
    has(apiVersions, resource.version) &&
    resources.some(means) &&
    (scope === '*' || (scope === 'Namespaced') === resource.namespaced)
  );
}
