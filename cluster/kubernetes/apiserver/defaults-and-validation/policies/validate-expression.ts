import type { FieldError } from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import type {
  ExpressionCompiler,
  ExpressionSignature,
} from '../../admission/cel/expression-compiler.ts';
import type { MatchCondition } from '../../admission/cel/match-conditions.ts';
import type { VariableTypes } from '../../cel/cel.ts';
import { qualifiedName } from '../fields/text-formats.ts';
import { duplicateIf, invalidIf, validateRequiredString } from '../fields/validators.ts';

/**
 * Validates that a CEL expression is present, compiles, and has one of the allowed result types.
 */
export function validateExpression(
  compiler: ExpressionCompiler,
  field: string,
  text: string | undefined,
  { variables, results }: ExpressionSignature,
): FieldError[] {
  if (!text?.trim()) return [requiredValue(field, `${field.split('.').at(-1)} is not specified`)];
  const { errors, canReturn, type } = compiler.compile(text, variables);
  if (errors.length > 0)
    return [invalidValue(field, text, `compilation failed: ${errors.join('\n')}`)];
  const expected = results.length > 1 ? `one of [${results.join(' ')}]` : results[0];
  return invalidIf(
    !results.some(canReturn),
    field,
    text,
    `must evaluate to ${expected} but got ${type}`,
  );
}

/** Validates the names and expressions of a policy's or webhook's match conditions. */
export function validateMatchConditions(
  compiler: ExpressionCompiler,
  field: string,
  conditions: readonly MatchCondition[] = [],
  variables: VariableTypes,
): FieldError[] {
  const names = conditions.map(({ name }) => name);
  return conditions.flatMap(({ name = '', expression }, i) => {
    const conditionField = `${field}[${i}]`;
    return [
      ...(expression?.trim()
        ? validateExpression(compiler, `${conditionField}.expression`, expression, {
            variables,
            results: ['bool'],
          })
        : [requiredValue(`${conditionField}.expression`)]),
      ...validateRequiredString(`${conditionField}.name`, name, qualifiedName),
      ...duplicateIf(name && names.indexOf(name) < i, `${conditionField}.name`, name),
    ];
  });
}
