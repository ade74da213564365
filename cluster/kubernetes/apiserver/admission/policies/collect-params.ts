import {
  type ApiResource,
  type Client,
  matchesLabelSelector,
  type Stored,
  type Unstructured,
  unlessGone,
  type ValidatingAdmissionPolicy,
  type ValidatingAdmissionPolicyBinding,
} from 'course/kit';
import { clientResourceName } from '../../catalog/resource-names.ts';

/** The dependencies for looking up a policy's parameter objects. */
export interface ParamContext {
  /** Returns a client that bypasses authentication and authorization. */
  readonly client: () => Client;
  /** Returns the resource for a kind, or undefined if there is none. */
  readonly findKind: (apiVersion: string, kind: string) => ApiResource | undefined;
}

/**
 * A policy or its binding is misconfigured, for example because it refers to something that doesn't
 * exist.
 */
export class PolicyConfigError extends Error {}

/**
 * Returns the parameter objects for a binding. The policy is evaluated once for each, or once with
 * null if it has no parameters. Throws PolicyConfigError.
 * Upstream: apiserver pkg/admission/plugin/policy/generic/policy_dispatcher.go, CollectParams.
 */
export function collectParams(
  { spec }: ValidatingAdmissionPolicy,
  { spec: bindingSpec }: ValidatingAdmissionPolicyBinding,
  namespace: string,
  { client, findKind }: ParamContext,
): readonly (Unstructured | null)[] {
  const { paramKind } = spec ?? {};
  const { paramRef } = bindingSpec ?? {};
  if (!paramKind || !paramRef) return [null];
  const { apiVersion = '', kind = '' } = paramKind;
  const type = findKind(apiVersion, kind);
  if (!type)
    throw new PolicyConfigError(
      `failed to find resource referenced by paramKind: '${apiVersion}, Kind=${kind}'`,
    );
  if (!type.namespaced && paramRef.namespace)
    throw new PolicyConfigError(
      'paramRef.namespace must not be provided for a cluster-scoped `paramKind`',
    );
  const paramNamespace = type.namespaced ? paramRef.namespace || namespace : '';
  if (type.namespaced && !paramNamespace)
    throw new PolicyConfigError(
      'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
    );
  const params = listParams(client(), type, paramNamespace, paramRef);
  if (params.length === 0 && paramRef.parameterNotFoundAction === 'Deny')
    throw new PolicyConfigError(
      'no params found for policy binding with `Deny` parameterNotFoundAction',
    );
  return params;
}

type ParamRef = NonNullable<NonNullable<ValidatingAdmissionPolicyBinding['spec']>['paramRef']>;

function listParams(
  client: Client,
  type: ApiResource,
  namespace: string,
  { name, selector }: ParamRef,
): Stored<Unstructured>[] {
  const resource = clientResourceName(type);
  if (name) {
    const param = unlessGone(() => client.get(resource, namespace, name));
    return param ? [param as unknown as Stored<Unstructured>] : [];
  }
  const { items } = client.list(resource, namespace);
  return (items as unknown as Stored<Unstructured>[]).filter(({ metadata }) =>
    matchesLabelSelector(selector, metadata.labels),
  );
}
