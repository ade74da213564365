import {
  type AdmissionPlugin,
  type AdmissionRequest,
  ApiError,
  forbidden,
  type Lister,
  type Stored,
  type ValidatingAdmissionPolicy,
  type ValidatingAdmissionPolicyBinding,
} from 'course/kit';
import type { ExpressionBook } from '../cel/expression-book.ts';
import { describeValues, type ExpressionSurroundings } from '../cel/request-values.ts';
import { inVersion, type VersionSurroundings } from '../webhooks/versions.ts';
import { evaluatePolicy, type Refusal } from './evaluate-policy.ts';
import { findParams, type ParamSurroundings, PolicyMistake } from './find-params.ts';
import { matchResources } from './match-resources.ts';

/** What policies are evaluated with. */
export interface PolicySurroundings
  extends ExpressionSurroundings,
    ParamSurroundings,
    VersionSurroundings {
  readonly book: ExpressionBook;
  readonly policies: Lister<ValidatingAdmissionPolicy>;
  readonly bindings: Lister<ValidatingAdmissionPolicyBinding>;
  readonly warn: (text: string) => void;
}

/** So much work may all expressions of a policy make for a request. */
const policyBudget = 200_000;

const codes: Readonly<Record<string, number>> = {
  Unauthorized: 401,
  Forbidden: 403,
  RequestEntityTooLarge: 413,
};

/** What a binding has against a request. */
interface Denial extends Refusal {
  readonly policy: string;
  readonly binding: string;
}

/** All ValidatingAdmissionPolicies as one plugin. Upstream: apiserver pkg/admission/plugin/policy/validating/dispatcher.go. */
export function policyPlugin(given: PolicySurroundings): AdmissionPlugin {
  return {
    name: 'ValidatingAdmissionPolicy',
    handles: () => true,
    check(request) {
      const [first] = given.policies
        .list()
        .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
        .flatMap((policy) => judge(policy, request, given));
      if (first) throw refuse(request, first);
    },
  };
}

function judge(
  policy: Stored<ValidatingAdmissionPolicy>,
  request: AdmissionRequest,
  given: PolicySurroundings,
): Denial[] {
  const { spec, metadata } = policy;
  const version = spec?.matchConstraints && matchResources(spec.matchConstraints, request, given);
  if (!version) return [];
  return given.bindings
    .list()
    .filter(({ spec: bound }) => bound?.policyName === metadata.name)
    .filter(({ spec: bound }) => matchResources(bound?.matchResources ?? {}, request, given))
    .flatMap((binding) => judgeWith(policy, binding, inVersion(request, version, given), given));
}

function judgeWith(
  policy: Stored<ValidatingAdmissionPolicy>,
  binding: Stored<ValidatingAdmissionPolicyBinding>,
  request: AdmissionRequest,
  given: PolicySurroundings,
): Denial[] {
  const spec = policy.spec!;
  const names = { policy: policy.metadata.name, binding: binding.metadata.name };
  const { validationActions = [] } = binding.spec ?? {};
  try {
    const refusals = findParams(policy, binding, request.namespace, given).flatMap((params) => {
      const values = describeValues(request, given, { left: policyBudget });
      const variables = { ...values.variables, params };
      return evaluatePolicy(given.book, spec, { ...values, variables });
    });
    const start = `Validation failed for ValidatingAdmissionPolicy '${names.policy}' with binding '${names.binding}'`;
    if (validationActions.includes('Warn'))
      for (const { message } of refusals) given.warn(`${start}: ${message}`);
    return validationActions.includes('Deny')
      ? refusals.map((each) => ({ ...each, ...names }))
      : [];
  } catch (error) {
    if (!(error instanceof PolicyMistake)) throw error;
    if (spec.failurePolicy === 'Ignore') return [];
    return [{ ...names, message: `failed to configure binding: ${error.message}` }];
  }
}

function refuse(
  { resource, name }: AdmissionRequest,
  { policy, binding, ...refusal }: Denial,
): ApiError {
  const { message, reason = 'Invalid' } = refusal;
  const why = `ValidatingAdmissionPolicy '${policy}' with binding '${binding}' denied request: ${message}`;
  const { status } = forbidden(resource, name, why);
  const details = { ...status.details, causes: [{ message: why }] };
  return new ApiError({ ...status, reason, code: codes[reason] ?? 422, details });
}
