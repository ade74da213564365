// fast-check generators for label selectors. A selector string is assembled from the tokens of
// random requirements (terms such as `app=web`), so the expected parse result is known.
import type { LabelSelector, SelectorOperator, SelectorRequirement } from 'course/kit';
import * as fc from 'fast-check';

const key = fc.constantFrom(
  'app',
  'tier',
  'cores',
  'in',
  'notin',
  'example.com/App',
  'constructor',
);
// Two consecutive integers that are equal as doubles.
const large = ['9007199254740992', '9007199254740993'];
const value = fc.constantFrom('', 'a', 'A', 'a2', 'in', 'notin', '4', '16', '016', 'v2', ...large);
const number = fc.constantFrom('3', '4', '15', '16', '100', ...large);
const whitespace = fc.constantFrom('', '', ' ', '\t', ' \n', '\r\n  ');

/** Generates label sets for a few objects, from a small pool of keys and values. */
export const anyLabelSets: fc.Arbitrary<Record<string, string>[]> = fc.array(
  fc.dictionary(key, value, { maxKeys: 4, noNullPrototype: true }),
  { minLength: 1, maxLength: 6 },
);

/** A selector string and the requirements that it should parse to. */
export interface SelectorCase {
  readonly text: string;
  readonly requirements: SelectorRequirement[];
}

const operators: Record<string, SelectorOperator> = { '>': 'gt', '<': 'lt' };

/**
 * These generate one requirement each, along with its tokens. Whitespace may appear between tokens.
 */
const equality = fc
  .tuple(key, fc.constantFrom('=', '==', '!='), value)
  .map(([k, symbol, v]) => withTokens([k, symbol, v], k, symbol as SelectorOperator, [v]));
const comparison = fc
  .tuple(key, fc.constantFrom('>', '<'), number)
  .map(([k, symbol, v]) => withTokens([k, symbol, v], k, operators[symbol]!, [v]));
const exists = key.map((k) => withTokens([k], k, 'exists', []));
const doesNotExist = key.map((k) => withTokens(['!', k], k, '!', []));
const membership = fc
  .tuple(key, fc.constantFrom('in', 'notin'), fc.array(value, { minLength: 1, maxLength: 4 }))
  .filter(([, , values]) => values.length < 3 || values.slice(-2).some((v) => v !== ''))
  .map(([k, operator, values]) => {
    const listed = values.flatMap((v, i) => (i === 0 ? [v] : [',', v]));
    const sorted = [...new Set(values)].sort();
    const tokens = [k, ' ', operator, '(', ...listed, ')'];
    return withTokens(tokens, k, operator as SelectorOperator, sorted);
  });

function withTokens(tokens: string[], k: string, operator: SelectorOperator, values: string[]) {
  return { tokens, requirement: { key: k, operator, values } };
}

/** Generates a valid selector string, with random whitespace wherever it's allowed. */
export const anySelector: fc.Arbitrary<SelectorCase> = fc
  .tuple(
    fc.array(fc.oneof(equality, comparison, exists, doesNotExist, membership), { maxLength: 5 }),
    fc.array(whitespace, { minLength: 60, maxLength: 60 }),
  )
  .map(([pieces, gaps]) => {
    const tokens = pieces.flatMap(({ tokens: ownTokens }, i) =>
      i === 0 ? ownTokens : [',', ...ownTokens],
    );
    const text = tokens.map((token, i) => gaps[i % 60] + token).join('') + gaps[59];
    const requirements = pieces.map(({ requirement }) => requirement);
    return { text, requirements: sortByKey(requirements) };
  });

/** Sorts by key, keeping the order of requirements with the same key. */
function sortByKey(requirements: SelectorRequirement[]): SelectorRequirement[] {
  const keys = [...new Set(requirements.map((r) => r.key))].sort();
  return keys.flatMap((k) => requirements.filter((r) => r.key === k));
}

// A small pool, so that several entries often refer to the same label.
const fewKeys = fc.constantFrom('app', 'tier', 'constructor');
const fewValues = fc.constantFrom('', 'db', 'web');
const fewLabels = (maxKeys: number) =>
  fc.dictionary(fewKeys, fewValues, { maxKeys, noNullPrototype: true });
const expression = fc.oneof(
  fc.record({ key: fewKeys, operator: fc.constantFrom('Exists', 'DoesNotExist') }),
  fc.record({
    key: fewKeys,
    operator: fc.constantFrom('In', 'NotIn'),
    values: fc.array(fewValues, { minLength: 1, maxLength: 2 }),
  }),
);

/** Generates an object's labels and a LabelSelector. Either part of the selector may be missing. */
export const anySelectorObject: fc.Arbitrary<[Record<string, string>, LabelSelector]> = fc.tuple(
  fewLabels(3),
  fc.record(
    { matchLabels: fewLabels(2), matchExpressions: fc.array(expression, { maxLength: 2 }) },
    { requiredKeys: [], noNullPrototype: true },
  ),
);

const syntaxError = fc.constantFrom(
  'x,',
  ',,x',
  'x==a==b',
  '!x=a',
  '!',
  'x y',
  'x in a',
  'x in (a b)',
  'x in (a',
);

/** Generates an invalid selector string: a valid prefix, a syntax error, and an optional suffix. */
export const anyInvalidSelector: fc.Arbitrary<string> = fc
  .tuple(anySelector, syntaxError, fc.constantFrom('', ',,y'))
  .map(([{ text, requirements }, bad, suffix]) =>
    requirements.length === 0 ? bad + suffix : `${text},${bad}${suffix}`,
  );
