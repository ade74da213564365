import type { AreaReport } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import { sum } from '../../../platform/index.ts';
import { pluralize } from '../../../text/words.ts';
import { type Blame, formatBlame } from './blame-wording.ts';

/** The output of `cluster check --json`. */
export interface CheckReport {
  readonly format: 'course/cluster-check/v1';
  readonly passed: number;
  /**
   * The number of conformance tests that apply to a cluster whose Pods are processes and that can
   * run on this machine.
   */
  readonly all: number;
  readonly areas: readonly AreaReport[];
  /** The exercises that used the learner's own file. */
  readonly own: readonly string[];
  /** The learner's files that cause the failures, or null if none were identified. */
  readonly blame: Blame | null;
}

export function createCheckReport(
  results: readonly AreaReport[],
  own: readonly string[],
  blame: Blame | undefined,
): CheckReport {
  const areas = results.map((area) => withOwnSuspects(area, own));
  const passed = sum(areas.map((area) => area.passed));
  const all = sum(areas.map((area) => area.all));
  return { format: 'course/cluster-check/v1', passed, all, areas, own, blame: blame ?? null };
}

/** A check names its suspect in advance, but a reference solution isn't the learner's to fix. */
function withOwnSuspects(area: AreaReport, own: readonly string[]): AreaReport {
  const failed = area.failed.map((test) => ({
    ...test,
    suspect: own.find((id) => id === test.suspect) ?? null,
  }));
  return { ...area, failed };
}

/** Formats the report as text: the total, a table of areas, and the failures. */
export function formatCheckReport(report: CheckReport, catalog: readonly Exercise[]): string {
  const { passed, all, areas, blame } = report;
  const width = Math.max(...areas.map(({ name }) => name.length));
  const table = areas.map((area) => {
    return `  ${area.name.padEnd(width)}  ${String(area.passed).padStart(3)} of ${area.all}`;
  });
  return [
    `Your cluster passes ${passed} of ${all} checks based on the Kubernetes conformance tests.`,
    '',
    ...table,
    '',
    ...areas.flatMap((area) => formatFailures(area, catalog)),
    ...formatSkippedTests('Not checked:', areas, false),
    ...formatSkippedTests(formatCannotRunTitle(areas), areas, true),
    ...(blame ? [formatBlame(blame)] : []),
  ].join('\n');
}

function formatFailures({ name, failed }: AreaReport, catalog: readonly Exercise[]): string[] {
  return failed.flatMap(({ test, suspect, request, correct, came: actual }) => {
    const exercise = catalog.find(({ id }) => id === suspect);
    return [
      `[${name}] ${test}`,
      `  Request          ${request}`,
      `  Correct cluster  ${correct}`,
      `  Your cluster     ${actual}`,
      ...(exercise
        ? [`  Most likely      your ${exercise.file}`, `  Lesson           ${exercise.lesson}`]
        : []),
      '',
    ];
  });
}

function formatCannotRunTitle(areas: readonly AreaReport[]): string {
  const count = areas.flatMap(({ leftOut }) => leftOut).filter(({ notHere }) => notHere).length;
  return `${pluralize(count, 'more test')} can't run on this computer. Your cluster isn't at fault:`;
}

/**
 * Lists the skipped tests by reason, so that learners don't look for the cause in their own code.
 * `isMachineLimit` selects those that this machine can't run rather than those that the course
 * doesn't check.
 */
function formatSkippedTests(
  title: string,
  areas: readonly AreaReport[],
  isMachineLimit: boolean,
): string[] {
  const reasons = new Map<string, string[]>();
  for (const { name, leftOut } of areas) {
    for (const { test, why } of leftOut.filter(({ notHere = false }) => notHere === isMachineLimit))
      reasons.set(why, [...(reasons.get(why) ?? []), `[${name}] ${test}`]);
  }
  if (reasons.size === 0) return [];
  const groups = [...reasons].flatMap(([why, tests]) => [
    `  ${why}`,
    ...(tests.length <= 5
      ? tests.map((test) => `    ${test}`)
      : [`    ${pluralize(tests.length, 'test')}`]),
  ]);
  return [title, ...groups, ''];
}
