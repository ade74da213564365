import { type Markup, markup } from '../../text/index.ts';
import type { ResultRecord, TestResult } from '../verdict/record.ts';
import { getAwaitedStep, isGraderFailure } from '../verdict/rules/test-state.ts';
import { formatFailure } from './format-failure.ts';
import type { GradedExercise } from './graded-exercise.ts';
import { wording } from './wording.ts';

/** One learner's exercises. `name`, unless empty, prefixes each suite's name. */
export interface JunitSection {
  readonly name: string;
  readonly graded: readonly GradedExercise[];
  readonly ungraded?: readonly UngradedExercise[];
}

/** An exercise that has no graded file, and the points that it counts for anyway. */
export interface UngradedExercise {
  readonly exercise: string;
  /** Null if the points are unknown or the learner is excused. */
  readonly points: number | null;
  readonly maxPoints: number;
  /** Why there is no verdict. */
  readonly message: string;
  readonly isExcused?: boolean;
}

/**
 * Formats JUnit XML with a testsuite per exercise and a testcase per test, whose `classname` is its
 * group. A test that needs an unimplemented step counts as a failure, because nothing else keeps a
 * pipeline red. Its `type` distinguishes it from a wrong result.
 */
export function formatJunitXml(sections: readonly JunitSection[]): string {
  const suites = sections.flatMap(({ name, graded, ungraded = [] }) => {
    const getSuiteName = (exercise: string) => (name ? `${name}: ${exercise}` : exercise);
    return [
      ...graded.map(({ exercise, record }) => renderSuite(getSuiteName(exercise.id), record)),
      ...ungraded.map((one) => renderUngradedSuite(getSuiteName(one.exercise), one)),
    ];
  });
  return `<?xml version="1.0" encoding="UTF-8"?>\n${markup`<testsuites name="course">${suites}\n</testsuites>`.text}\n`;
}

function renderSuite(name: string, record: ResultRecord): Markup {
  const cases = record.problem
    ? [renderProblemCase(record), ...record.tests.map(renderTestCase)]
    : record.tests.map(renderTestCase);
  const skipped = record.tests.filter(({ status }) => status === 'not-run').length;
  const errors = record.problem && isGraderFailure(record) ? 1 : 0;
  const passed = record.tests.filter(({ status }) => status === 'passed').length;
  const failed = cases.length - passed - skipped - errors;
  const seconds = (record.durationMs / 1000).toFixed(3);
  return markup`
  <testsuite name="${name}" tests="${cases.length}" failures="${failed}" errors="${errors}" skipped="${skipped}" time="${seconds}">
    <properties><property name="points" value="${record.points}"/><property name="maxPoints" value="${record.maxPoints}"/><property name="sandbox" value="${record.sandbox}"/></properties>${cases}
  </testsuite>`;
}

/**
 * Formats an ungraded exercise. Full points that a teacher set manually count as a pass. Unknown
 * points aren't the learner's failure.
 */
function renderUngradedSuite(name: string, ungraded: UngradedExercise): Markup {
  const { exercise, message, points, maxPoints } = ungraded;
  const outcome = getUngradedOutcome(ungraded);
  const bodies = {
    failure: markup`<failure type="no-verdict" message="${message}"/>`,
    error: markup`<error type="no-verdict" message="${message}"/>`,
    skipped: markup`<skipped message="${message}"/>`,
    passed: false,
  } as const;
  const count = (kind: keyof typeof bodies) => Number(outcome === kind);
  return markup`
  <testsuite name="${name}" tests="1" failures="${count('failure')}" errors="${count('error')}" skipped="${count('skipped')}" time="0.000">
    <properties>${points !== null && markup`<property name="points" value="${points}"/>`}<property name="maxPoints" value="${maxPoints}"/></properties>
    <testcase classname="${exercise}" name="the exercise earns full points">${bodies[outcome]}</testcase>
  </testsuite>`;
}

function getUngradedOutcome({ points, maxPoints, isExcused }: UngradedExercise) {
  if (points === null) return isExcused ? 'skipped' : 'error';
  return points < maxPoints ? 'failure' : 'passed';
}

/** Reports a problem that stopped the whole grading as its own testcase. */
function renderProblemCase(record: ResultRecord): Markup {
  const text = wording.problem(record.problem!);
  const body = isGraderFailure(record)
    ? markup`<error message="${text}"/>`
    : markup`<failure type="${record.problem!.kind}" message="${text}"/>`;
  return markup`
    <testcase classname="${record.exercise}" name="the file can be graded">${body}</testcase>`;
}

function renderTestCase(test: TestResult): Markup {
  if (test.status === 'passed')
    return markup`
    <testcase classname="${test.group}" name="${test.name}"/>`;
  return markup`
    <testcase classname="${test.group}" name="${test.name}">${test.status === 'not-run' ? markup`<skipped/>` : renderFailure(test)}</testcase>`;
}

function renderFailure(test: TestResult): Markup {
  const step = getAwaitedStep(test);
  if (step !== null)
    return markup`<failure type="not-written-yet" message="${wording.notImplemented(step)}"/>`;
  return markup`<failure type="${test.status}" message="${test.message || wording.status.failed}">${formatFailure(test)}</failure>`;
}
