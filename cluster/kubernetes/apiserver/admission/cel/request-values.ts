import type { AdmissionRequest, Lister, Namespace, RequestAttributes, User } from 'course/kit';
import type { Auth } from '../../auth/auth.ts';
import type { AccessCheck, Budget, EvaluationInput, VariableTypes } from '../../cel/cel.ts';
import { isNamespace } from '../request.ts';
import { buildReviewRequest } from '../webhooks/admission-review.ts';

/** The cluster state that admission expressions need. */
export interface ExpressionContext {
  readonly namespaces: Lister<Namespace>;
  readonly auth: () => Pick<Auth, 'authorize'>;
}

/**
 * The variables available to every admission expression.
 * Upstream: apiserver pkg/admission/plugin/cel/compile.go.
 */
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

/** Builds the values of `requestVariables` for a request. */
export function buildRequestValues(
  admissionRequest: AdmissionRequest,
  { namespaces, auth }: ExpressionContext,
  budget: Budget,
): EvaluationInput {
  const {
    object = null,
    oldObject = null,
    resource,
    user,
    namespace,
    name,
    subresource,
  } = admissionRequest;
  const { object: _, oldObject: __, ...request } = buildReviewRequest(admissionRequest);
  const namespaceObject = isNamespace(resource) ? undefined : namespaces.get('', namespace);
  const { group } = resource;
  return {
    variables: {
      object,
      oldObject,
      request,
      namespaceObject: namespaceObject ?? null,
      authorizer: { group, resource: resource.resource, subresource, namespace, name },
    },
    authorize: (access) => auth().authorize(toRequestAttributes(access, user)),
    budget,
  };
}

function toRequestAttributes(check: AccessCheck, requester: User): RequestAttributes {
  const { verb, path = '', group = '', resource = '', subresource = '' } = check;
  const { namespace = '', name = '', serviceAccount } = check;
  return {
    user: serviceAccount === undefined ? requester : serviceAccountUser(serviceAccount),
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

function serviceAccountUser(account: string): User {
  const [namespace] = account.split(':');
  const groups = [
    'system:serviceaccounts',
    `system:serviceaccounts:${namespace}`,
    'system:authenticated',
  ];
  return { name: `system:serviceaccount:${account}`, uid: '', groups, extra: {} };
}
