import type { Values, VariableTypes } from '../../cel/cel.ts';
import type { ExpressionBook, Reading } from './expression-book.ts';

/** A condition that a request must meet. */
export interface MatchCondition {
  readonly name: string;
  readonly expression: string;
}

/**
 * Whether all conditions are true. One that is false decides, whatever is wrong with others. Throws Error if one of them cannot be
 * evaluated. Upstream: apiserver pkg/admission/plugin/webhook/matchconditions/matcher.go.
 */
export function meetsConditions(
  conditions: readonly MatchCondition[],
  {
    book,
    variables,
    values,
  }: {
    readonly book: ExpressionBook;
    readonly variables: VariableTypes;
    readonly values: Values;
  },
): boolean {
  const problems: string[] = [];
  for (const { expression } of conditions)
    try {
      if (!evaluateText(book, expression, { variables, results: ['bool'] }, values)) return false;
    } catch (error) {
      problems.push((error as Error).message);
    }
  if (problems.length === 0) return true;
  throw new Error(problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]);
}

/** The result of an expression. Throws Error with the text of the real server. */
export function evaluateText(
  book: ExpressionBook,
  text: string,
  reading: Reading,
  values: Values,
): unknown {
  const expression = book.read(text, reading);
  try {
    return expression.evaluate(values);
  } catch (error) {
    throw new Error(`expression '${text}' resulted in error: ${(error as Error).message}`);
  }
}
