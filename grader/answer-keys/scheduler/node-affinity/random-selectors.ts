import type {
  Node,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PreferredSchedulingTerm,
} from 'course/kit';
import * as fc from 'fast-check';
import { namesLike } from '#lifelike';

const key = fc.constantFrom('zone', 'zone2', 'constructor');
const value = fc.constantFrom('', 'a', 'ab', '4', '16', '016', '4294967298');
const number = fc.constantFrom('3', '4', '15', '16', '100', '2147483648');
const nodeNames = namesLike('node');

/** One to five nodes with distinct names and labels from a small set. */
export const anyNodes: fc.Arbitrary<Node[]> = fc
  .array(fc.dictionary(key, value, { maxKeys: 3, noNullPrototype: true }), {
    minLength: 1,
    maxLength: 5,
  })
  .map((labelSets) =>
    labelSets.map((labels, i) => ({ metadata: { name: nodeNames[i]!, labels } })),
  );

const values = fc.array(value, { minLength: 1, maxLength: 3 });
const expression: fc.Arbitrary<NodeSelectorRequirement> = fc.oneof(
  fc.record({ key, operator: fc.constantFrom('In', 'NotIn'), values }),
  fc.record({ key, operator: fc.constantFrom('Exists', 'DoesNotExist') }),
  fc.record({
    key,
    operator: fc.constantFrom('Gt', 'Lt'),
    values: fc.tuple(number).map((one) => [...one]),
  }),
);
const field: fc.Arbitrary<NodeSelectorRequirement> = fc.record({
  key: fc.constant('metadata.name'),
  operator: fc.constantFrom('In', 'NotIn'),
  values: fc.constantFrom(...nodeNames.slice(0, 3).map((name) => [name])),
});

/** A well-formed term, which may be empty. */
export const term: fc.Arbitrary<NodeSelectorTerm> = fc.record(
  {
    matchExpressions: fc.array(expression, { maxLength: 3 }),
    matchFields: fc.oneof(
      { weight: 3, arbitrary: fc.constant<NodeSelectorRequirement[]>([]) },
      { weight: 1, arbitrary: fc.array(field, { minLength: 1, maxLength: 2 }) },
    ),
  },
  { requiredKeys: [] },
);

/** A well-formed selector. */
export const anySelector: fc.Arbitrary<NodeSelector> = fc.record({
  nodeSelectorTerms: fc.array(term, { maxLength: 3 }),
});

/** A Pod's preferences. All are well-formed and have a nonzero weight, but some are empty. */
export const anyPreferences: fc.Arbitrary<PreferredSchedulingTerm[]> = fc.array(
  fc.record({
    weight: fc.integer({ min: 1, max: 100 }),
    preference: fc.oneof(
      term,
      expression.map((one) => ({ matchExpressions: [one] })),
    ),
  }),
  { maxLength: 6 },
);

/** A selector that mixes valid and malformed terms, with the details that the model needs. */
export interface FlawedSelector {
  readonly selector: NodeSelector;
  readonly goodTerms: NodeSelectorTerm[];
  /** The paths that the error must report. */
  readonly badPaths: string[];
}

const badExpression = fc.constantFrom<[NodeSelectorRequirement, string]>(
  [{ key: 'zone', operator: 'Equals', values: ['a'] }, 'operator'],
  [{ key: 'not a key', operator: 'Exists' }, 'key'],
  [{ key: 'zone', operator: 'In', values: [] }, 'values'],
  [{ key: 'zone', operator: 'NotIn' }, 'values'],
  [{ key: 'zone', operator: 'NotIn', values: ['a', '-1'] }, 'values'],
  [{ key: 'disk', operator: 'DoesNotExist', values: ['a'] }, 'values'],
  [{ key: 'cores', operator: 'Gt', values: ['3', '4'] }, 'values'],
  [{ key: 'cores', operator: 'Lt', values: ['v2'] }, 'values'],
);

/** A term whose last expression is malformed, and the path of the invalid field. */
const badTerm = fc
  .tuple(fc.array(expression, { maxLength: 2 }), badExpression)
  .map(([good, [bad, part]]) => ({
    term: { matchExpressions: [...good, bad] },
    bad: `matchExpressions[${good.length}].${part}`,
  }));

const goodTerm = term.map((valid) => ({ term: valid, bad: '' }));

/** A selector whose terms may be malformed. */
export const anyFlawedSelector: fc.Arbitrary<FlawedSelector> = fc
  .array(fc.oneof(goodTerm, badTerm), { minLength: 1, maxLength: 4 })
  .map((terms) => ({
    selector: { nodeSelectorTerms: terms.map(({ term }) => term) },
    goodTerms: terms.filter(({ bad }) => bad === '').map(({ term }) => term),
    badPaths: terms.flatMap(({ bad }, i) => (bad ? `nodeSelectorTerms[${i}].${bad}` : [])),
  }));
