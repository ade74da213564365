import { type Markup, markup } from '../../text/index.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { stepWaitedFor } from '../verdict/rules/judge-tests.ts';
import { formatFailure } from './format-failure.ts';
import { type Graded, isTrouble } from './graded.ts';
import { words } from './wording.ts';

/** One learner's graded exercises; `name` stands before each suite's name, empty for none. */
export interface JunitSection {
  readonly name: string;
  readonly graded: readonly Graded[];
  readonly ungraded?: readonly UngradedExercise[];
}

/** An exercise without a verdict on a file, with what it counts all the same. */
export interface UngradedExercise {
  readonly exercise: string;
  /** Null where nobody knows, or where the learner needs none. */
  readonly points: number | null;
  readonly maxPoints: number;
  /** Why there is no verdict. */
  readonly message: string;
  /** Whether the learner needs none. */
  readonly isExcused?: boolean;
}

/**
 * JUnit XML: a testsuite for each exercise, a testcase for each test, `classname` being its group. A test that waits for a
 * step of the stub counts as a failure, since nothing else keeps a pipeline red; its `type` tells it from a wrong one.
 */
export function junitXml(sections: readonly JunitSection[]): string {
  const suites = sections.flatMap(({ name, graded, ungraded = [] }) => {
    const nameOf = (exercise: string) => (name ? `${name}: ${exercise}` : exercise);
    return [
      ...graded.map(({ exercise, record }) => suiteOf(nameOf(exercise.id), record)),
      ...ungraded.map((one) => ungradedSuite(nameOf(one.exercise), one)),
    ];
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n${markup`<testsuites name="course">${suites}\n</testsuites>`.text}\n`;
}

function suiteOf(name: string, record: ResultRecord): Markup {
  const cases = record.problem
    ? [problemCase(record), ...record.tests.map(caseOf)]
    : record.tests.map(caseOf);
  const skipped = record.tests.filter(({ status }) => status === 'not-run').length;
  const errors = record.problem && isTrouble(record) ? 1 : 0;
  const passed = record.tests.filter(({ status }) => status === 'passed').length;
  const failed = cases.length - passed - skipped - errors;
  const seconds = (record.durationMs / 1000).toFixed(3);
  return markup`
  <testsuite name="${name}" tests="${cases.length}" failures="${failed}" errors="${errors}" skipped="${skipped}" time="${seconds}">
    <properties><property name="points" value="${record.points}"/><property name="maxPoints" value="${record.maxPoints}"/><property name="sandbox" value="${record.sandbox}"/></properties>${cases}
  </testsuite>`;
}

/** Full points, which a teacher gave by hand, are no failure. Without points, it is not the learner who failed. */
function ungradedSuite(name: string, ungraded: UngradedExercise): Markup {
  const { exercise, message, points, maxPoints } = ungraded;
  const how = howUngraded(ungraded);
  const inside = {
    failure: markup`<failure type="no-verdict" message="${message}"/>`,
    error: markup`<error type="no-verdict" message="${message}"/>`,
    skipped: markup`<skipped message="${message}"/>`,
    passed: false,
  } as const;
  const count = (what: keyof typeof inside) => Number(how === what);
  return markup`
  <testsuite name="${name}" tests="1" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="0.000">
    <properties>${points !== null && markup`<property name="points" value="${points}"/>`}<property name="maxPoints" value="${maxPoints}"/></properties>
    <testcase classname="${exercise}" name="the exercise earns full points">${inside[how]}</testcase>
  </testsuite>`;
}

function howUngraded({ points, maxPoints, isExcused }: UngradedExercise) {
  if (points === null) return isExcused ? 'skipped' : 'error';
  return points < maxPoints ? 'failure' : 'passed';
}

/** What stopped the whole grading, as a case of its own. */
function problemCase(record: ResultRecord): Markup {
  const text = words.problem(record.problem!);
  const inside = isTrouble(record)
    ? markup`<error message="${text}"/>`
    : markup`<failure type="${record.problem!.kind}" message="${text}"/>`;
  return markup`
    <testcase classname="${record.exercise}" name="the file can be graded">${inside}</testcase>`;
}

function caseOf(test: TestResult): Markup {
  if (test.status === 'passed')
    return markup`
    <testcase classname="${test.group}" name="${test.name}"/>`;
  return markup`
    <testcase classname="${test.group}" name="${test.name}">${test.status === 'not-run' ? markup`<skipped/>` : failureOf(test)}</testcase>`;
}

function failureOf(test: TestResult): Markup {
  const step = stepWaitedFor(test);
  if (step !== null)
    return markup`<failure type="not-written-yet" message="${words.notWritten(step)}"/>`;
  return markup`<failure type="${test.status}" message="${test.message || words.status.failed}">${formatFailure(test)}</failure>`;
}
