import type { ValidatingAdmissionPolicy } from 'course/kit';
import type { EvaluationInput, VariableTypes } from '../../cel/cel.ts';
import { toMessage } from '../../crd/rules/evaluate-rules.ts';
import type { ExpressionCompiler } from '../cel/expression-compiler.ts';
import { evaluateExpression, meetsConditions } from '../cel/match-conditions.ts';
import { requestVariables } from '../cel/request-values.ts';

/** A reason why a policy rejects a request. */
export interface PolicyViolation {
  readonly message: string;
  readonly reason?: string;
}

type PolicySpec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type Validation = NonNullable<PolicySpec['validations']>[number];

/**
 * Returns the CEL variables available to a policy. `names` are its `spec.variables` in scope: each
 * of those can only use the ones before it.
 */
export function getPolicyVariableTypes(
  { paramKind }: PolicySpec,
  names: readonly string[],
): VariableTypes {
  return { ...requestVariables, ...(paramKind && { params: 'dyn' }), variables: names };
}

/**
 * Evaluates a ValidatingAdmissionPolicy against a request and returns all violations. The policy is
 * skipped unless its match conditions hold. An expression that fails to evaluate counts as a
 * violation, unless `failurePolicy` is `Ignore`.
 * Upstream: apiserver pkg/admission/plugin/policy/validating/validator.go.
 */
export function evaluatePolicy(
  compiler: ExpressionCompiler,
  spec: PolicySpec,
  values: EvaluationInput,
): PolicyViolation[] {
  const { matchConditions = [], validations = [], variables = [], failurePolicy } = spec;
  const fail = (error: unknown): PolicyViolation[] =>
    failurePolicy === 'Ignore' ? [] : [{ message: (error as Error).message }];
  try {
    const variableTypes = getPolicyVariableTypes(spec, []);
    if (!meetsConditions(matchConditions, compiler, variableTypes, values)) return [];
  } catch (error) {
    return fail(error);
  }
  const names = variables.map(({ name }) => name);
  const variableTypes = getPolicyVariableTypes(spec, names);
  const allValues = {
    ...values,
    variables: { ...values.variables, variables: createLazyVariables(compiler, spec, values) },
  };
  const evaluate = (text: string) => evaluateExpression(compiler, text, variableTypes, allValues);
  return validations.flatMap((validation) => {
    try {
      if (evaluate(validation.expression) === true) return [];
    } catch (error) {
      return fail(error);
    }
    const { reason } = validation;
    const message = getViolationMessage(validation, evaluate);
    return [{ message, ...(reason && { reason }) }];
  });
}

/** Returns a getter for each of `spec.variables`, which evaluates it once, on first use. */
function createLazyVariables(
  compiler: ExpressionCompiler,
  spec: PolicySpec,
  values: EvaluationInput,
): Record<string, () => unknown> {
  const getters: Record<string, () => unknown> = {};
  for (const { name, expression } of spec.variables ?? []) {
    const earlier = { ...getters };
    const variables = getPolicyVariableTypes(spec, Object.keys(earlier));
    getters[name] = once(() => {
      const scopedValues = { ...values, variables: { ...values.variables, variables: earlier } };
      return evaluateExpression(compiler, expression, variables, scopedValues);
    });
  }
  return getters;
}

function once(compute: () => unknown): () => unknown {
  let outcome: { readonly value: unknown } | { readonly error: unknown } | undefined;
  return () => {
    try {
      outcome ??= { value: compute() };
    } catch (error) {
      outcome = { error };
    }
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  };
}

function getViolationMessage(
  { expression, message, messageExpression }: Validation,
  evaluate: (text: string) => unknown,
): string {
  const computed = messageExpression ? evaluateMessage(() => evaluate(messageExpression)) : '';
  return computed || message?.trim() || `failed expression: ${expression.trim()}`;
}

/**
 * Returns '' if the expression fails or its result isn't a usable message, so that the caller falls
 * back to `message`.
 */
function evaluateMessage(evaluate: () => unknown): string {
  try {
    return toMessage(evaluate());
  } catch {
    return '';
  }
}
