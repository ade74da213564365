import type { FieldError, NodeSelector } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { outcomeOf, throwsFor } from '../bad-fields.ts';
import { allOf, anyOf, expression, node, nodeName } from '../objects.ts';
import { matchNodeSelector } from '../reference.ts';

// What the kit gives. The suite tests only what learners write.

const matches = (selector: NodeSelector, labels: Record<string, string>) =>
  matchNodeSelector(selector, node('node-1', labels));

describe('Malformed selectors', () => {
  /** The paths reported for one expression alone, on a node without labels. */
  const alone = (key: string, operator: string, values?: string[]) =>
    outcomeOf(() => matches(allOf({ key, operator, ...(values && { values }) }), {}));
  /** The same for one requirement on the node's name. */
  const fieldAlone = (operator: string, values?: string[]) => {
    const requirement = { key: 'metadata.name', operator, ...(values && { values }) };
    return outcomeOf(() => matches(anyOf({ matchFields: [requirement] }), {}));
  };
  const inExpression = (part: string) =>
    throwsFor(`nodeSelectorTerms[0].matchExpressions[0].${part}`);
  const inField = (part: string) => throwsFor(`nodeSelectorTerms[0].matchFields[0].${part}`);

  it('an unknown operator is an error, not a mismatch', () => {
    for (const operator of ['Equals', 'in', 'NotExists', '', 'constructor'])
      expect(alone('zone', operator, ['eu-1']), `"${operator}" is no operator`).toEqual(
        inExpression('operator'),
      );
  });

  it('too few or too many values for the operator are an error', () => {
    for (const operator of ['In', 'NotIn', 'Gt', 'Lt']) {
      expect(alone('zone', operator, []), `${operator} with an empty list`).toEqual(
        inExpression('values'),
      );
      expect(alone('zone', operator), `${operator} without values`).toEqual(inExpression('values'));
    }
    for (const operator of ['Exists', 'DoesNotExist'])
      expect(alone('zone', operator, ['a']), `${operator} with a value`).toEqual(
        inExpression('values'),
      );
    for (const operator of ['Gt', 'Lt'])
      expect(alone('zone', operator, ['4', '8']), `${operator} with two values`).toEqual(
        inExpression('values'),
      );
  });

  it('Gt and Lt take only an integer', () => {
    for (const bound of ['', 'many', '8.0', '8e0', '0x8', '1_0', '-1', '9223372036854775808']) {
      expect(alone('cores', 'Gt', [bound]), `Gt "${bound}"`).toEqual(inExpression('values'));
      expect(alone('cores', 'Lt', [bound]), `Lt "${bound}"`).toEqual(inExpression('values'));
    }
    expect(alone('cores', 'Gt', ['9223372036854775807'])).toEqual({ returned: false });
  });

  it('a key must be a legal label key', () => {
    for (const key of ['', 'two words', '/zone', 'a/b/c', 'z'.repeat(64)])
      expect(alone(key, 'DoesNotExist'), `key "${key}"`).toEqual(inExpression('key'));
    expect(alone('topology.kubernetes.io/zone', 'Exists')).toEqual({ returned: false });
  });

  it('every value must be a legal label value', () => {
    expect(alone('zone', 'NotIn', ['___@#$%^'])).toEqual(inExpression('values'));
    expect(alone('zone', 'NotIn', ['eu-1', '-1'])).toEqual(inExpression('values'));
  });

  it('matchFields takes only In and NotIn, with exactly one value', () => {
    for (const operator of ['Exists', 'DoesNotExist', 'Gt', 'Lt', 'Equals'])
      expect(fieldAlone(operator, ['a']), `${operator} on a field`).toEqual(inField('operator'));
    for (const operator of ['In', 'NotIn'])
      for (const names of [undefined, [], ['node-1', 'node-2']])
        expect(
          fieldAlone(operator, names),
          `${operator} with ${names?.length ?? 'no'} values`,
        ).toEqual(inField('values'));
  });

  it('a node name in matchFields may be longer than a label value', () => {
    const long = `${'n'.repeat(60)}.example.com`;
    const selector = anyOf({ matchFields: [nodeName('In', long)] });
    expect(matchNodeSelector(selector, node(long))).toBe(true);
  });

  it('each error says whether a value is unsupported or invalid, and why', () => {
    const selector = allOf(expression('zone', 'Equals', 'eu-1'), expression('two words', 'Exists'));
    const because = expect.stringMatching(/\S/);
    expect(errorsOf(() => matches(selector, {}))).toEqual([
      expect.objectContaining({ type: 'FieldValueNotSupported', detail: because }),
      expect.objectContaining({ type: 'FieldValueInvalid', detail: because }),
    ]);
  });
});

function errorsOf(call: () => unknown): readonly FieldError[] {
  try {
    call();
    return [];
  } catch (error) {
    return (error as { errors: readonly FieldError[] }).errors;
  }
}
