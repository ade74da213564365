import type { TestResult } from '../verdict/record.ts';
import { isFailure } from '../verdict/rules/test-state.ts';
import type { Rule } from './brief-rules.ts';
import { citesRulesInNote, listCitedRules } from './cited-rules.ts';

const maxQuotedRules = 3;

/**
 * Picks the rules to quote for a failure, most likely broken first: those whose other tests fail
 * too, then those that mention the differing field.
 */
export function rankRules(
  test: TestResult,
  mentioned: readonly Rule[],
  tests: readonly TestResult[],
): Rule[] {
  const fields = listFields(test);
  const mentionsField = ({ text }: Rule): boolean =>
    listCodeWords(text).some((word) => fields.includes(word));
  const getFailureRate = measureFailureRates(tests.filter(({ id }) => id !== test.id));
  const isPlausible = (rule: Rule): boolean =>
    mentioned.length <= maxQuotedRules || mentionsField(rule) || getFailureRate(rule) > unknownRate;
  const score = (rule: Rule): number =>
    getFailureRate(rule) + (rule === mentioned[0] && citesRulesInNote(test) ? headStart : 0);
  return mentioned
    .filter(isPlausible)
    .sort((a, b) => score(b) - score(a) || +mentionsField(b) - +mentionsField(a))
    .slice(0, maxQuotedRules);
}

/** A note cites the likeliest rule first, so only a clearly higher failure rate overrules it. */
const headStart = 0.4;

/** The failure rate of a rule that no other test cites. */
const unknownRate = 0.25;

/**
 * Returns a function that tells which share of a rule's tests fail. A test that cites several rules
 * says less about each of them.
 */
function measureFailureRates(tests: readonly TestResult[]): (rule: Rule) => number {
  const outcomes = tests
    .filter((test) => test.status === 'passed' || isFailure(test))
    .map((test) => ({ cited: listCitedRules(test), hasFailed: test.status !== 'passed' }));
  return ({ number }) => {
    let failed = 0;
    let total = 0;
    for (const { cited, hasFailed } of outcomes) {
      const weight = cited.includes(number) ? 1 / cited.length ** 2 : 0;
      total += weight;
      if (hasFailed) failed += weight;
    }
    return total === 0 ? unknownRate : failed / total;
  };
}

/**
 * Returns the first differing field. For an item that only one side has, returns that item's
 * fields.
 */
function listFields({ differences: [first] = [] }: TestResult): string[] {
  if (!first) return [];
  const field = /([A-Za-z]\w*)(?:\[\d+\])*$/.exec(first.at)?.[1];
  if (field) return [field];
  if (first.expected !== null && first.received !== null) return [];
  return (first.expected ?? first.received)?.match(/\w+(?=: )/g) ?? [];
}

/** Returns the identifiers in a rule: words in backticks, and camelCase words. */
function listCodeWords(text: string): string[] {
  return (text.match(/`[^`]*`|\b[a-z]+[A-Z]\w*/g) ?? []).flatMap(
    (code) => code.match(/\w+/g) ?? [],
  );
}
