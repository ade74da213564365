import {
  type AdmissionRequest,
  type Lister,
  matchesLabelSelector,
  type Namespace,
  type RuleWithOperations,
  type Webhook,
} from 'course/kit';

const group = 'admissionregistration.k8s.io';

/** The part of a webhook that says in which requests it has a say. */
export type Matching = Pick<Webhook, 'rules' | 'namespaceSelector' | 'objectSelector'>;

/**
 * Whether a webhook has a say in a request. Nobody could ever remove a broken one if it had a say in the configurations of webhooks.
 * Settled by apiserver pkg/admission/plugin/webhook/generic/webhook.go, ShouldCallHook, and predicates/.
 */
export function matchesWebhook(
  { rules = [], namespaceSelector = {}, objectSelector = {} }: Matching,
  request: AdmissionRequest,
  namespaces: Lister<Namespace>,
): boolean {
  const { resource, object, oldObject } = request;
  if (resource.group === group || !rules.some((rule) => fitsRule(rule, request))) return false;
  const labels = [object, oldObject].flatMap((each) => (each ? [each.metadata?.labels ?? {}] : []));
  if (!labels.some((each) => matchesLabelSelector(objectSelector, each))) return false;
  // Objects that are in no namespace are never left out. A Namespace counts as its own.
  const isNamespace = resource.group === '' && resource.resource === 'namespaces';
  if (isNamespace) return labels.some((each) => matchesLabelSelector(namespaceSelector, each));
  if (!resource.namespaced) return true;
  const around = namespaces.get('', request.namespace)?.metadata.labels ?? {};
  return matchesLabelSelector(namespaceSelector, around);
}

function fitsRule(rule: RuleWithOperations, request: AdmissionRequest): boolean {
  const { operation, resource, subresource = '' } = request;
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
