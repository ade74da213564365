import type { Rule } from '../report/brief-rules.ts';
import { splitFailure } from '../report/failure-parts.ts';
import { formatFailure } from '../report/format-failure.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';

/** What the tests found wrong with a changed file. */
export interface Answer {
  /** The rules that the change breaks, such as `rule 3`, or the test's id if it has no rule. */
  readonly topics: readonly string[];
  /** One failed test: its rule, its input, and the expected and the wrong result. */
  readonly failure: string;
  /** The names of the other failed tests, followed by any further rules that they check. */
  readonly others: readonly string[];
}

/** If more tests fail, or most of a small suite, almost any input shows the mistake. */
export const maxFailedTests = 8;

/**
 * Explains a changed file's record by its first failure, since suites start with simple cases.
 * Returns null if the change makes a poor question: it breaks nothing or too much, or crashes.
 */
export function explainChange(
  record: ResultRecord,
  getRules: (test: TestResult) => readonly Rule[],
): Answer | null {
  const broken = record.tests.filter(({ status }) => status !== 'passed');
  if (record.status !== 'failed' || record.problem || record.boxesEnded > 0) return null;
  if (broken.length > Math.min(maxFailedTests, record.tests.length / 2)) return null;
  if (broken.some(isCrash)) return null;
  const failures = broken
    .filter(({ status }) => status === 'failed')
    .map((test) => describeFailure(test, getRules(test)));
  // A test with random input checks many rules at once, so it's the last resort.
  const [chosen] = failures
    .filter(({ topics }) => topics.length > 0)
    .sort((a, b) => +a.isRandom - +b.isRandom);
  if (!chosen) return null;
  const others = failures.filter((other) => other !== chosen && !other.isRandom);
  const rules = others.flatMap((other) => other.rules.slice(0, 1));
  const quotes = rules
    .filter(({ number }) => !chosen.rules.some((quoted) => quoted.number === number))
    .map(({ number, text }) => `Rule ${number}: ${text}`);
  const { topics, failure } = chosen;
  return {
    topics,
    failure,
    others: [...others.map(({ name }) => `✗ ${name}`), ...new Set(quotes)],
  };
}

function isCrash({ status, message, received }: TestResult): boolean {
  return status === 'timed-out' || /\b(Type|Reference|Range)Error\b/.test(`${message} ${received}`);
}

function describeFailure(test: TestResult, rules: readonly Rule[]) {
  const { rules: checked, mostRelevant, input } = splitFailure(test, rules);
  // The differences replace the full values, and the rest only helps with debugging.
  const values = test.differences?.length ? { expected: null, received: null } : {};
  // A location would refer to the changed file, whose lines are numbered differently.
  const shown = { ...test, ...values, output: '', seed: null, at: null };
  return {
    name: test.name,
    rules: mostRelevant,
    isRandom: input !== '' || test.seed !== null,
    topics: checked.length > 0 ? mostRelevant.map(({ number }) => `rule ${number}`) : [test.id],
    failure: formatFailure(shown, { rules }),
  };
}
