import {
  ApiError,
  type ApiResource,
  type Client,
  matchesLabelSelector,
  type Stored,
  type Unstructured,
  type ValidatingAdmissionPolicy,
  type ValidatingAdmissionPolicyBinding,
} from 'course/kit';
import { nameForClient } from '../../catalog/resource-names.ts';

/** What parameters are looked for with. */
export interface ParamSurroundings {
  /** The registries, without guards. */
  readonly client: () => Client;
  /** The resource with this kind; undefined if there is none. */
  readonly findKind: (apiVersion: string, kind: string) => ApiResource | undefined;
}

/** A policy asks for something that there is not. */
export class PolicyMistake extends Error {}

/**
 * The parameters with which a policy is evaluated, once for each. Null: it has none. Throws PolicyMistake.
 * Upstream: apiserver pkg/admission/plugin/policy/generic/policy_dispatcher.go, CollectParams.
 */
export function findParams(
  { spec }: ValidatingAdmissionPolicy,
  { spec: bound }: ValidatingAdmissionPolicyBinding,
  namespace: string,
  { client, findKind }: ParamSurroundings,
): readonly (Unstructured | null)[] {
  const { paramKind } = spec ?? {};
  const { paramRef } = bound ?? {};
  if (!paramKind || !paramRef) return [null];
  const { apiVersion = '', kind = '' } = paramKind;
  const type = findKind(apiVersion, kind);
  if (!type)
    throw new PolicyMistake(
      `failed to find resource referenced by paramKind: '${apiVersion}, Kind=${kind}'`,
    );
  if (!type.namespaced && paramRef.namespace)
    throw new PolicyMistake(
      'paramRef.namespace must not be provided for a cluster-scoped `paramKind`',
    );
  const place = type.namespaced ? paramRef.namespace || namespace : '';
  if (type.namespaced && !place)
    throw new PolicyMistake(
      'cannot use namespaced paramRef in policy binding that matches cluster-scoped resources',
    );
  const found = listParams(client(), type, place, paramRef);
  if (found.length === 0 && paramRef.parameterNotFoundAction === 'Deny')
    throw new PolicyMistake(
      'no params found for policy binding with `Deny` parameterNotFoundAction',
    );
  return found;
}

type ParamRef = NonNullable<NonNullable<ValidatingAdmissionPolicyBinding['spec']>['paramRef']>;

function listParams(
  client: Client,
  type: ApiResource,
  namespace: string,
  { name, selector }: ParamRef,
): Stored<Unstructured>[] {
  const resource = nameForClient(type);
  try {
    if (name) return [client.get(resource, namespace, name) as unknown as Stored<Unstructured>];
  } catch (error) {
    if (error instanceof ApiError && error.code === 404) return [];
    throw error;
  }
  const { items } = client.list(resource, namespace);
  return (items as unknown as Stored<Unstructured>[]).filter(({ metadata }) =>
    matchesLabelSelector(selector, metadata.labels),
  );
}
