import type { ResultRecord, TestResult } from './record.ts';
import { getAwaitedStep } from './rules/test-state.ts';

/**
 * How much of a group a learner in a class may see. `group`: its name and the numbers of its failed
 * tests. `names`: the test names too. `values`: everything shown when practicing at home, including
 * the suite's values.
 */
export type Visibility = 'group' | 'names' | 'values';

/** Returns a group's visibility, or undefined for the default, `names`. */
export type GetVisibility = (group: string) => Visibility | undefined;

const defaultVisibility: Visibility = 'names';

/**
 * Redacts a record for a learner in a class. It keeps the verdict, the points, the learner's
 * console output, where their code threw, and which stub step a test needs. The suite's inputs,
 * expected values and messages are removed, unless the author makes them visible.
 */
export function redactForClass(
  record: ResultRecord,
  getVisibility: GetVisibility = () => undefined,
): ResultRecord {
  const numbers = new Map<string, number>();
  const tests = record.tests.map((test) => {
    const number = (numbers.get(test.group) ?? 0) + 1;
    numbers.set(test.group, number);
    return redactTest(test, number, getVisibility(test.group) ?? defaultVisibility);
  });
  // The seed would let a learner reproduce the suite's random input at home.
  return { ...record, seed: 0, problem: redactProblem(record), tests };
}

function redactTest(test: TestResult, number: number, visibility: Visibility): TestResult {
  if (visibility === 'values') return test;
  const { group, name, status, at, output, isRootCause, trap } = test;
  const title = visibility === 'names' ? { id: test.id, name } : anonymizeTitle(group, number);
  const hidden = {
    did: [],
    expected: null,
    received: formatNotImplemented(test),
    message: '',
    seed: null,
  };
  // Other traps depend on the values that the test used, so they would reveal something about those.
  const optional = { ...(isRootCause && { isRootCause }), ...(trap?.isAsync && { trap }) };
  return { ...title, group, status, at, output, ...hidden, ...optional };
}

/** Matches a step's number and name as stubs write them. */
const stepNamePattern = /^step \d+: #?[a-z][\w.]*(?:(?:,| and) #?[a-z][\w.]*)*/i;

/**
 * Reduces a NotImplemented error to its step name, so that a waiting test can still be told apart
 * from a failing one.
 */
function formatNotImplemented(test: TestResult): string | null {
  const step = getAwaitedStep(test);
  if (step === null) return null;
  return `NotImplemented: not implemented yet: ${stepNamePattern.exec(step)?.[0] ?? 'one of your own steps'}`;
}

function anonymizeTitle(group: string, number: number): { id: string; name: string } {
  return { id: `${group} > test ${number}`, name: `test ${number}` };
}

/** An error in the engine or the suite can quote the suite. Problems with the learner's file can't. */
function redactProblem({ problem }: ResultRecord): ResultRecord['problem'] {
  return problem?.kind === 'engine' || problem?.kind === 'suite'
    ? { ...problem, message: 'the grader failed' }
    : problem;
}
