import type { ValidatingAdmissionPolicy } from 'course/kit';
import type { Values, VariableTypes } from '../../cel/cel.ts';
import type { ExpressionBook } from '../cel/expression-book.ts';
import { evaluateText, meetsConditions } from '../cel/match-conditions.ts';
import { requestVariables } from '../cel/request-values.ts';

/** Why a policy refuses a request. */
export interface Refusal {
  readonly message: string;
  readonly reason?: string;
}

type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type Validation = NonNullable<Spec['validations']>[number];

/** Longer messages are not told. */
const longestMessage = 5 * 1024;

/** What the expressions of a policy can use. Each variable can use those before it. */
export function listVariables({ paramKind }: Spec, names: readonly string[]): VariableTypes {
  return { ...requestVariables, ...(paramKind && { params: 'dyn' }), variables: names };
}

/** All that a policy has against a request. Upstream: apiserver pkg/admission/plugin/policy/validating/validator.go. */
export function evaluatePolicy(book: ExpressionBook, spec: Spec, values: Values): Refusal[] {
  const { matchConditions = [], validations = [], variables = [], failurePolicy } = spec;
  const fail = (error: unknown): Refusal[] =>
    failurePolicy === 'Ignore' ? [] : [{ message: (error as Error).message }];
  try {
    const known = listVariables(spec, []);
    if (!meetsConditions(matchConditions, { book, variables: known, values })) return [];
  } catch (error) {
    return fail(error);
  }
  const names = variables.map(({ name }) => name);
  const known = listVariables(spec, names);
  const all = {
    ...values,
    variables: { ...values.variables, variables: makeLazy(book, spec, values) },
  };
  return validations.flatMap((validation) => {
    try {
      const reading = { variables: known, results: ['bool'] };
      if (evaluateText(book, validation.expression, reading, all) === true) return [];
    } catch (error) {
      return fail(error);
    }
    const { reason } = validation;
    const message = tellMessage(validation, (text) =>
      evaluateText(book, text, { variables: known, results: ['string'] }, all),
    );
    return [{ message, ...(reason && { reason }) }];
  });
}

/** Each variable is evaluated when it is first looked at, and only once. */
function makeLazy(book: ExpressionBook, spec: Spec, values: Values): Record<string, () => unknown> {
  const made: Record<string, () => unknown> = {};
  for (const { name, expression } of spec.variables ?? []) {
    const before = { ...made };
    const variables = listVariables(spec, Object.keys(before));
    made[name] = once(() => {
      const own = { ...values, variables: { ...values.variables, variables: before } };
      return evaluateText(book, expression, { variables, results: ['dyn'] }, own);
    });
  }
  return made;
}

function once(make: () => unknown): () => unknown {
  let made: { readonly value: unknown } | { readonly error: unknown } | undefined;
  return () => {
    try {
      made ??= { value: make() };
    } catch (error) {
      made = { error };
    }
    if ('error' in made) throw made.error;
    return made.value;
  };
}

function tellMessage(
  { expression, message, messageExpression }: Validation,
  evaluate: (text: string) => unknown,
): string {
  const own = messageExpression ? readMessage(() => evaluate(messageExpression)) : '';
  return own || message?.trim() || `failed expression: ${expression.trim()}`;
}

/** An expression that fails, or gives no good message, counts as if it were not there. */
function readMessage(evaluate: () => unknown): string {
  try {
    const text = evaluate();
    const trimmed = typeof text === 'string' ? text.trim() : '';
    return trimmed.length > longestMessage || trimmed.includes('\n') ? '' : trimmed;
  } catch {
    return '';
  }
}
