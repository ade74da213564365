import type { AdmissionRequest, Lister, Namespace, RequestAttributes, User } from 'course/kit';
import type { Auth } from '../../auth/auth.ts';
import type { AskedAccess, Budget, Values, VariableTypes } from '../../cel/cel.ts';
import { isNamespace } from '../request.ts';
import { describeReview } from '../webhooks/admission-review.ts';

/** What expressions about requests have to know of the cluster. */
export interface ExpressionSurroundings {
  readonly namespaces: Lister<Namespace>;
  readonly guards: () => Pick<Auth, 'authorize'>;
}

/** What every expression about a request can use. Upstream: apiserver pkg/admission/plugin/cel/compile.go. */
export const requestVariables: VariableTypes = {
  object: 'dyn',
  oldObject: 'dyn',
  request: [
    'kind',
    'resource',
    'subResource',
    'requestKind',
    'requestResource',
    'requestSubResource',
    'name',
    'namespace',
    'operation',
    'userInfo',
    'dryRun',
    'options',
  ],
  namespaceObject: ['metadata', 'spec', 'status'],
  authorizer: 'dyn',
};

/** The values of these variables for a request. */
export function describeValues(
  asked: AdmissionRequest,
  { namespaces, guards }: ExpressionSurroundings,
  budget: Budget,
): Values {
  const { object = null, oldObject = null, resource, user, namespace, name, subresource } = asked;
  const { object: _, oldObject: __, ...request } = describeReview(asked);
  const around = isNamespace(resource) ? undefined : namespaces.get('', namespace);
  const { group } = resource;
  return {
    variables: {
      object,
      oldObject,
      request,
      namespaceObject: around ?? null,
      authorizer: { group, resource: resource.resource, subresource, namespace, name },
    },
    authorize: (access) => guards().authorize(describeAccess(access, user)),
    budget,
  };
}

function describeAccess(asked: AskedAccess, sender: User): RequestAttributes {
  const { verb, path = '', group = '', resource = '', subresource = '' } = asked;
  const { namespace = '', name = '', serviceAccount } = asked;
  return {
    user: serviceAccount === undefined ? sender : describeAccount(serviceAccount),
    isResourceRequest: resource !== '',
    path,
    verb,
    apiPrefix: group ? 'apis' : 'api',
    apiGroup: group,
    apiVersion: '*',
    namespace,
    resource,
    subresource,
    name,
  };
}

function describeAccount(account: string): User {
  const [namespace] = account.split(':');
  const groups = [
    'system:serviceaccounts',
    `system:serviceaccounts:${namespace}`,
    'system:authenticated',
  ];
  return { name: `system:serviceaccount:${account}`, uid: '', groups, extra: {} };
}
