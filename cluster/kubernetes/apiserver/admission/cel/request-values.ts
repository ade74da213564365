import type { AdmissionRequest, Lister, Namespace, User } from 'course/kit';
import type { Auth } from '../../auth/auth.ts';
import { toRequestAttributes } from '../../auth/request-attributes.ts';
import type { Budget, EvaluationInput, VariableTypes } from '../../cel/cel.ts';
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
    authorize({ serviceAccount, ...access }) {
      const subject = serviceAccount === undefined ? user : serviceAccountUser(serviceAccount);
      return auth().authorize(toRequestAttributes(subject, access));
    },
    budget,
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
