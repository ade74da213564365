import { fieldErrorText } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { applyDefaults } from '../apply-defaults.ts';
import type { Schema } from '../schema.ts';
import { validateValue } from '../validate-value.ts';
import { matchesPattern } from './pattern.ts';
import { validateStructuralSchema } from './validate-structural-schema.ts';

const root = (fields: Readonly<Record<string, object>>): Schema => ({
  type: 'object',
  properties: fields as Record<string, Schema>,
});
const errorsFor = (value: unknown, schema: Schema) =>
  validateValue(value, schema, 'x').map(fieldErrorText);

describe('a pattern', () => {
  it('that would cause catastrophic backtracking in JavaScript still terminates', () => {
    const input = `${'a'.repeat(50_000)}!`;
    for (const pattern of ['^(a+)+$', '^(a|aa)+$', '(.*)*b$', '^([a-z]+)*\\d$'])
      expect(matchesPattern(input, pattern), pattern).toBe(false);
  });

  it("uses Go's syntax", () => {
    expect(matchesPattern('WEB', '(?i)^web$')).toBe(true);
    expect(matchesPattern('ä', '^\\p{L}$')).toBe(true);
    expect(matchesPattern('a\n', '^a\\z')).toBe(false);
  });

  it('that is invalid matches nothing', () => {
    expect(errorsFor('a', { type: 'string', pattern: '([' })).toEqual([
      'x: Invalid value: "a": x in body should match \'([\'',
    ]);
  });
});

// The messages come from apiextensions-apiserver and Go's regexp package.
it.each<[string, Schema]>([
  [
    's.properties[a].pattern: Invalid value: "([": must be a valid regular expression, but isn\'t: error parsing regexp: missing closing ]: `[`',
    root({ a: { type: 'string', pattern: '([' } }),
  ],
  [
    's.properties[a].anyOf[0].pattern: Invalid value: "a(?=b)": must be a valid regular expression, but isn\'t: error parsing regexp: invalid or unsupported Perl syntax: `(?=`',
    root({ a: { type: 'string', anyOf: [{ pattern: 'a(?=b)' }] } }),
  ],
  ['s.type: Required value: must not be empty at the root', {}],
  ['s.type: Invalid value: "string": must be object at the root', { type: 'string' }],
  [
    's.properties[a].type: Required value: must not be empty for specified object fields',
    root({ a: { description: 'A field.' } }),
  ],
  ['s.properties[a].items: Required value: must be specified', root({ a: { type: 'array' } })],
  [
    's.properties[a].type: Unsupported value: "int": supported values: "array", "boolean", "integer", "number", "object", "string"',
    root({ a: { type: 'int' } }),
  ],
  [
    's.properties[a].$ref: Forbidden: $ref is not supported',
    root({ a: { type: 'string', $ref: '#/b' } }),
  ],
  [
    's.properties[a].default: Invalid value: "string": s.properties[a].default in body must be of type integer: "string"',
    root({ a: { type: 'integer', default: 'one' } }),
  ],
])('rejects an invalid schema: %s', (message, schema) => {
  expect(validateStructuralSchema('s', schema).map(fieldErrorText)).toEqual([message]);
});

it.each<[unknown, Schema, string]>([
  [
    5,
    { maximum: 5, exclusiveMaximum: true },
    'x: Invalid value: 5: x in body should be less than 5',
  ],
  [5, { multipleOf: 2 }, 'x: Invalid value: 5: x in body should be a multiple of 2'],
  [{}, { minProperties: 1 }, 'x: Invalid value: 0: x in body should have at least 1 properties'],
  [
    'a',
    { oneOf: [{ type: 'string' }, { minLength: 1 }] },
    '<nil>: Invalid value: "": "x" must validate one and only one schema (oneOf). Found 2 valid alternatives',
  ],
  [
    'a',
    { not: { type: 'string' } },
    '<nil>: Invalid value: "": "x" must not validate the schema (not)',
  ],
])('%j is invalid for the schema %j', (value, schema, message) => {
  expect(errorsFor(value, schema)).toEqual([message]);
});

it('treats null as missing unless the field is nullable', () => {
  const schema = root({
    a: { type: 'string' },
    b: { type: 'string', default: 'x' },
    c: { type: 'string', nullable: true },
  });
  expect(applyDefaults({ a: null, b: null, c: null, d: null }, schema)).toEqual({
    b: 'x',
    c: null,
    d: null,
  });
});
