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
import type { ExpressionCompiler } from '../cel/expression-compiler.ts';
import { buildRequestValues, type ExpressionContext } from '../cel/request-values.ts';
import { type ConversionContext, convertRequest } from '../webhooks/convert-request.ts';
import { collectParams, type ParamContext, PolicyConfigError } from './collect-params.ts';
import { evaluatePolicy, type PolicyViolation } from './evaluate-policy.ts';
import { matchResources } from './match-resources.ts';

/** The dependencies for evaluating ValidatingAdmissionPolicies. */
export interface PolicyContext extends ExpressionContext, ParamContext, ConversionContext {
  readonly compiler: ExpressionCompiler;
  readonly policies: Lister<ValidatingAdmissionPolicy>;
  readonly bindings: Lister<ValidatingAdmissionPolicyBinding>;
  readonly warn: (text: string) => void;
}

/** The CEL cost budget that all of a policy's expressions share for one request. */
const policyCostBudget = 200_000;

const statusCodesByReason: Readonly<Record<string, number>> = {
  Unauthorized: 401,
  Forbidden: 403,
  RequestEntityTooLarge: 413,
};

/** A violation, with the policy and binding that it came from. */
interface Denial extends PolicyViolation {
  readonly policy: string;
  readonly binding: string;
}

/**
 * Creates a single plugin that enforces all ValidatingAdmissionPolicies.
 * Upstream: apiserver pkg/admission/plugin/policy/validating/dispatcher.go.
 */
export function policyPlugin(context: PolicyContext): AdmissionPlugin {
  return {
    name: 'ValidatingAdmissionPolicy',
    handles: () => true,
    check(request) {
      const [first] = context.policies
        .list()
        .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
        .flatMap((policy) => findPolicyDenials(policy, request, context));
      if (first) throw denialError(request, first);
    },
  };
}

function findPolicyDenials(
  policy: Stored<ValidatingAdmissionPolicy>,
  request: AdmissionRequest,
  context: PolicyContext,
): Denial[] {
  const { spec, metadata } = policy;
  const version = spec?.matchConstraints && matchResources(spec.matchConstraints, request, context);
  if (!version) return [];
  return context.bindings
    .list()
    .filter(({ spec: bindingSpec }) => bindingSpec?.policyName === metadata.name)
    .filter(({ spec: bindingSpec }) =>
      matchResources(bindingSpec?.matchResources ?? {}, request, context),
    )
    .flatMap((binding) =>
      findBindingDenials(policy, binding, convertRequest(request, version, context), context),
    );
}

function findBindingDenials(
  policy: Stored<ValidatingAdmissionPolicy>,
  binding: Stored<ValidatingAdmissionPolicyBinding>,
  request: AdmissionRequest,
  context: PolicyContext,
): Denial[] {
  const spec = policy.spec!;
  const names = { policy: policy.metadata.name, binding: binding.metadata.name };
  const { validationActions = [] } = binding.spec ?? {};
  try {
    const violations = collectParams(policy, binding, request.namespace, context).flatMap(
      (params) => {
        const values = buildRequestValues(request, context, { left: policyCostBudget });
        const variables = { ...values.variables, params };
        return evaluatePolicy(context.compiler, spec, { ...values, variables });
      },
    );
    const prefix = `Validation failed for ValidatingAdmissionPolicy '${names.policy}' with binding '${names.binding}'`;
    if (validationActions.includes('Warn')) {
      for (const { message } of violations) context.warn(`${prefix}: ${message}`);
    }
    return validationActions.includes('Deny')
      ? violations.map((each) => ({ ...each, ...names }))
      : [];
  } catch (error) {
    if (!(error instanceof PolicyConfigError)) throw error;
    if (spec.failurePolicy === 'Ignore') return [];
    return [{ ...names, message: `failed to configure binding: ${error.message}` }];
  }
}

function denialError(
  { resource, name }: AdmissionRequest,
  { policy, binding, ...violation }: Denial,
): ApiError {
  const { message, reason = 'Invalid' } = violation;
  const description = `ValidatingAdmissionPolicy '${policy}' with binding '${binding}' denied request: ${message}`;
  const { status } = forbidden(resource, name, description);
  const details = { ...status.details, causes: [{ message: description }] };
  return new ApiError({ ...status, reason, code: statusCodesByReason[reason] ?? 422, details });
}
