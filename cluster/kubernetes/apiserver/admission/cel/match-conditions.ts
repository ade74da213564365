import type { EvaluationInput, VariableTypes } from '../../cel/cel.ts';
import type { ExpressionCompiler } from './expression-compiler.ts';

/** A CEL condition that a request must meet for a webhook or policy to apply. */
export interface MatchCondition {
  readonly name: string;
  readonly expression: string;
}

/**
 * Returns true if all conditions are true. A false condition takes precedence over errors in the
 * others; otherwise, an evaluation error is thrown.
 * Upstream: apiserver pkg/admission/plugin/webhook/matchconditions/matcher.go.
 */
export function meetsConditions(
  conditions: readonly MatchCondition[],
  compiler: ExpressionCompiler,
  variables: VariableTypes,
  values: EvaluationInput,
): boolean {
  const errors: string[] = [];
  for (const { expression } of conditions) {
    try {
      if (!evaluateExpression(compiler, expression, variables, values)) return false;
    } catch (error) {
      errors.push((error as Error).message);
    }
  }
  if (errors.length === 0) return true;
  throw new Error(errors.length > 1 ? `[${errors.join(', ')}]` : errors[0]);
}

/** Compiles and evaluates an expression. Errors use the real apiserver's wording. */
export function evaluateExpression(
  compiler: ExpressionCompiler,
  source: string,
  variables: VariableTypes,
  values: EvaluationInput,
): unknown {
  const expression = compiler.compile(source, variables);
  try {
    return expression.evaluate(values);
  } catch (error) {
    throw new Error(`expression '${source}' resulted in error: ${(error as Error).message}`);
  }
}
