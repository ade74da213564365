import type { FieldError } from 'course/kit';
import { duplicateValue, invalidValue, requiredValue } from '#apimachinery';
import type { ExpressionBook, Reading } from '../../admission/cel/expression-book.ts';
import type { MatchCondition } from '../../admission/cel/match-conditions.ts';
import type { VariableTypes } from '../../cel/cel.ts';
import { checkRequiredText } from '../fields/rule-lists.ts';
import { qualifiedName } from '../fields/text-formats.ts';

/** What is wrong with an expression: it is missing, or makes no sense. */
export function checkExpression(
  book: ExpressionBook,
  field: string,
  text: string | undefined,
  reading: Reading,
): FieldError[] {
  if (!text?.trim()) return [requiredValue(field, `${field.split('.').at(-1)} is not specified`)];
  const { mistakes, gives, type } = book.read(text, reading);
  if (mistakes.length > 0)
    return [invalidValue(field, text, `compilation failed: ${mistakes.join('\n')}`)];
  const { results } = reading;
  const wanted = results.length > 1 ? `one of [${results.join(' ')}]` : results[0];
  return results.some(gives)
    ? []
    : [invalidValue(field, text, `must evaluate to ${wanted} but got ${type}`)];
}

/** The same for the match conditions of a policy or webhook, with their names. */
export function checkConditions(
  book: ExpressionBook,
  field: string,
  conditions: readonly MatchCondition[] = [],
  variables: VariableTypes,
): FieldError[] {
  const names = conditions.map(({ name }) => name);
  return conditions.flatMap(({ name = '', expression }, i) => {
    const at = `${field}[${i}]`;
    return [
      ...(expression?.trim()
        ? checkExpression(book, `${at}.expression`, expression, { variables, results: ['bool'] })
        : [requiredValue(`${at}.expression`)]),
      ...checkRequiredText(`${at}.name`, name, qualifiedName),
      ...(name && names.indexOf(name) < i ? [duplicateValue(`${at}.name`, name)] : []),
    ];
  });
}
