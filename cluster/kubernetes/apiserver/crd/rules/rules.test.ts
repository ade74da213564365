import { fieldErrorText, type Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { expressions } from '../../cel/compile.ts';
import type { CrdVersion, StoredCrd } from '../crd.ts';
import type { Schema } from '../schema.ts';
import { validateCustomObject } from '../validate-custom-object.ts';
import { validateCrd } from '../validation/validate-crd.ts';

const compiler = new ExpressionCompiler(() => expressions);
const withRule = (rule: string, schema: Schema): Schema => ({
  ...schema,
  'x-kubernetes-validations': [{ rule }],
});
const versionOf = (spec: Schema) =>
  ({
    name: 'v1',
    served: true,
    storage: true,
    schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
  }) as CrdVersion;

/** Returns the errors and warnings for an object with this `spec`. */
function validate(schema: Schema, spec: unknown, old?: unknown): string[] {
  const warnings: string[] = [];
  const object = (value: unknown): Unstructured => ({ metadata: { name: 'a' }, spec: value });
  const context = { compiler, warn: (text: string) => warnings.push(`warning: ${text}`) };
  const errors = validateCustomObject(
    object(spec),
    old === undefined ? old : object(old),
    versionOf(schema),
    context,
  );
  return [...errors.map(fieldErrorText), ...warnings];
}

const positive = withRule('self > 0', { type: 'integer' });
const violation = (field: string) => `${field}: Invalid value: "integer": failed rule: self > 0`;

describe('an object that was stored before a rule was enforced', () => {
  const pair: Schema = { type: 'object', properties: { a: positive, b: positive } };

  it('can be updated in other fields, with a warning', () => {
    expect(validate(pair, { a: 0, b: 2 }, { a: 0, b: 1 })).toEqual([
      `warning: ${violation('spec.a')}`,
    ]);
  });

  it('cannot be updated to another invalid value', () => {
    expect(validate(pair, { a: -1 }, { a: 0 })).toEqual([violation('spec.a')]);
  });

  it('keeps an invalid item in a list without keys only while the list is unchanged', () => {
    const list: Schema = { type: 'array', items: positive };
    expect(validate(list, [0, 1], [0, 1])).toEqual([`warning: ${violation('spec[0]')}`]);
    expect(validate(list, [0, 2], [0, 1])).toEqual([violation('spec[0]')]);
  });
});

describe("a stored CRD with a rule that doesn't compile", () => {
  const broken = withRule('self.nothing', { type: 'object' });

  it('accepts objects, with a warning', () => {
    expect(validate(broken, {})).toEqual([
      `warning: this cluster doesn't enforce the rule "self.nothing": ERROR: <input>:1:5: undefined field 'nothing'`,
    ]);
  });

  it('can be updated but not recreated', () => {
    const names = { plural: 'as', singular: 'a', kind: 'A', listKind: 'AList' };
    const spec = { group: 'example.com', scope: 'Cluster', names, versions: [versionOf(broken)] };
    const stored = { metadata: { name: 'as.example.com' }, spec } as unknown as StoredCrd;
    const context = { compiler, warn: () => {} };
    expect(validateCrd(stored, stored, context)).toEqual([]);
    expect(validateCrd(stored, undefined, context)).toHaveLength(1);
  });
});

it('a rule that exceeds the cost limit stops all further rules', () => {
  const slow = withRule('self.all(a, self.all(b, a == b))', { type: 'array', items: positive });
  expect(validate(slow, Array(2000).fill(0))).toEqual([
    expect.stringContaining(
      'no further validation rules will be run due to call cost exceeds limit',
    ),
  ]);
});
