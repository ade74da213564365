import { fieldErrorText, type Unstructured } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { expressions } from '../../cel/compile.ts';
import type { CrdVersion, StoredCrd } from '../crd.ts';
import type { Schema } from '../schema.ts';
import { validateCustomObject } from '../validate-custom-object.ts';
import { checkDefinition } from '../validation/check-definition.ts';

const book = new ExpressionCompiler(() => expressions);
const ruled = (rule: string, schema: Schema): Schema => ({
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

/** The errors and warnings for an object with this `spec`. */
function write(schema: Schema, spec: unknown, old?: unknown): string[] {
  const told: string[] = [];
  const object = (each: unknown): Unstructured => ({ metadata: { name: 'a' }, spec: each });
  const given = { book, warn: (text: string) => told.push(`warning: ${text}`) };
  const errors = validateCustomObject(
    object(spec),
    old === undefined ? old : object(old),
    versionOf(schema),
    given,
  );
  return [...errors.map(fieldErrorText), ...told];
}

const positive = ruled('self > 0', { type: 'integer' });
const refusal = (field: string) => `${field}: Invalid value: "integer": failed rule: self > 0`;

describe('an object that was stored before a rule counted', () => {
  const pair: Schema = { type: 'object', properties: { a: positive, b: positive } };

  it('can be changed elsewhere, with a warning', () => {
    expect(write(pair, { a: 0, b: 2 }, { a: 0, b: 1 })).toEqual([`warning: ${refusal('spec.a')}`]);
  });

  it('cannot get another wrong value', () => {
    expect(write(pair, { a: -1 }, { a: 0 })).toEqual([refusal('spec.a')]);
  });

  it('keeps a wrong entry in a list without keys only while the list is the same', () => {
    const list: Schema = { type: 'array', items: positive };
    expect(write(list, [0, 1], [0, 1])).toEqual([`warning: ${refusal('spec[0]')}`]);
    expect(write(list, [0, 2], [0, 1])).toEqual([refusal('spec[0]')]);
  });
});

describe('a definition that was stored with a rule that makes no sense', () => {
  const broken = ruled('self.nothing', { type: 'object' });

  it('takes objects, with a warning', () => {
    expect(write(broken, {})).toEqual([
      `warning: this cluster doesn't enforce the rule "self.nothing": ERROR: <input>:1:5: undefined field 'nothing'`,
    ]);
  });

  it('can be changed, but not created anew', () => {
    const names = { plural: 'as', singular: 'a', kind: 'A', listKind: 'AList' };
    const spec = { group: 'example.com', scope: 'Cluster', names, versions: [versionOf(broken)] };
    const stored = { metadata: { name: 'as.example.com' }, spec } as unknown as StoredCrd;
    const given = { book, warn: () => {} };
    expect(checkDefinition(stored, stored, given)).toEqual([]);
    expect(checkDefinition(stored, undefined, given)).toHaveLength(1);
  });
});

it('a rule that makes too much work ends all rules', () => {
  const slow = ruled('self.all(a, self.all(b, a == b))', { type: 'array', items: positive });
  expect(write(slow, Array(2000).fill(0))).toEqual([
    expect.stringContaining(
      'no further validation rules will be run due to call cost exceeds limit',
    ),
  ]);
});
