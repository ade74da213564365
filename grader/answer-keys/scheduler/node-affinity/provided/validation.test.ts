import type { FieldError, NodeSelector } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { allOf, anyOf, expression, node, nodeName } from '../objects.ts';
import { matchNodeSelector } from '../reference.ts';
import { getErrorFields } from '../selector-errors.ts';

// Tests the selector validation that the kit provides. The hidden suite covers only what learners
// write.

const matches = (selector: NodeSelector, labels: Record<string, string>) =>
  matchNodeSelector(selector, node('node-1', labels));

describe('selector validation', () => {
  /** Returns the outcome of matching a single expression against a node without labels. */
  const tryExpression = (key: string, operator: string, values?: string[]) =>
    captureOutcome(() => matches(allOf({ key, operator, ...(values && { values }) }), {}));
  /** Returns the outcome of matching a single `matchFields` requirement on the node's name. */
  const tryField = (operator: string, values?: string[]) => {
    const requirement = { key: 'metadata.name', operator, ...(values && { values }) };
    return captureOutcome(() => matches(anyOf({ matchFields: [requirement] }), {}));
  };
  const expressionError = (part: string) =>
    invalidSelectorOutcome(`nodeSelectorTerms[0].matchExpressions[0].${part}`);
  const fieldError = (part: string) =>
    invalidSelectorOutcome(`nodeSelectorTerms[0].matchFields[0].${part}`);

  it('reports an unknown operator as an error, not a mismatch', () => {
    for (const operator of ['Equals', 'in', 'NotExists', '', 'constructor'])
      expect(tryExpression('zone', operator, ['eu-1']), `"${operator}" is not an operator`).toEqual(
        expressionError('operator'),
      );
  });

  it('rejects too few or too many values for the operator', () => {
    for (const operator of ['In', 'NotIn', 'Gt', 'Lt']) {
      expect(tryExpression('zone', operator, []), `${operator} with an empty list`).toEqual(
        expressionError('values'),
      );
      expect(tryExpression('zone', operator), `${operator} without values`).toEqual(
        expressionError('values'),
      );
    }
    for (const operator of ['Exists', 'DoesNotExist'])
      expect(tryExpression('zone', operator, ['a']), `${operator} with a value`).toEqual(
        expressionError('values'),
      );
    for (const operator of ['Gt', 'Lt'])
      expect(tryExpression('zone', operator, ['4', '8']), `${operator} with two values`).toEqual(
        expressionError('values'),
      );
  });

  it('requires an integer for Gt and Lt', () => {
    for (const bound of ['', 'many', '8.0', '8e0', '0x8', '1_0', '-1', '9223372036854775808']) {
      expect(tryExpression('cores', 'Gt', [bound]), `Gt "${bound}"`).toEqual(
        expressionError('values'),
      );
      expect(tryExpression('cores', 'Lt', [bound]), `Lt "${bound}"`).toEqual(
        expressionError('values'),
      );
    }
    expect(tryExpression('cores', 'Gt', ['9223372036854775807'])).toEqual({ returned: false });
  });

  it('requires a valid label key', () => {
    for (const key of ['', 'two words', '/zone', 'a/b/c', 'z'.repeat(64)])
      expect(tryExpression(key, 'DoesNotExist'), `key "${key}"`).toEqual(expressionError('key'));
    expect(tryExpression('topology.kubernetes.io/zone', 'Exists')).toEqual({ returned: false });
  });

  it('requires valid label values', () => {
    expect(tryExpression('zone', 'NotIn', ['___@#$%^'])).toEqual(expressionError('values'));
    expect(tryExpression('zone', 'NotIn', ['eu-1', '-1'])).toEqual(expressionError('values'));
  });

  it('allows only In and NotIn with exactly one value in matchFields', () => {
    for (const operator of ['Exists', 'DoesNotExist', 'Gt', 'Lt', 'Equals'])
      expect(tryField(operator, ['a']), `${operator} on a field`).toEqual(fieldError('operator'));
    for (const operator of ['In', 'NotIn'])
      for (const names of [undefined, [], ['node-1', 'node-2']])
        expect(
          tryField(operator, names),
          `${operator} with ${names?.length ?? 'no'} values`,
        ).toEqual(fieldError('values'));
  });

  it('allows a node name in matchFields to be longer than a label value', () => {
    const long = `${'n'.repeat(60)}.example.com`;
    const selector = anyOf({ matchFields: [nodeName('In', long)] });
    expect(matchNodeSelector(selector, node(long))).toBe(true);
  });

  it('gives each error a type (unsupported or invalid) and a detail', () => {
    const selector = allOf(expression('zone', 'Equals', 'eu-1'), expression('two words', 'Exists'));
    const nonEmpty = expect.stringMatching(/\S/);
    expect(captureErrors(() => matches(selector, {}))).toEqual([
      expect.objectContaining({ type: 'FieldValueNotSupported', detail: nonEmpty }),
      expect.objectContaining({ type: 'FieldValueInvalid', detail: nonEmpty }),
    ]);
  });
});

function captureErrors(call: () => unknown): readonly FieldError[] {
  try {
    call();
    return [];
  } catch (error) {
    return (error as { errors: readonly FieldError[] }).errors;
  }
}

/** Runs `call` and returns either its result or the fields named by its InvalidSelectorError. */
function captureOutcome(call: () => unknown): unknown {
  try {
    return { returned: call() };
  } catch (error) {
    return invalidSelectorOutcome(...getErrorFields(error));
  }
}

/** Returns the expected outcome of a call that throws an InvalidSelectorError for these fields. */
function invalidSelectorOutcome(...fields: string[]): unknown {
  return { thrown: 'InvalidSelectorError', fields };
}
