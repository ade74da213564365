import type { AreaReport } from '../../../cluster/index.ts';
import type { Exercise } from '../../../exercises/index.ts';
import { sum } from '../../../platform/index.ts';
import { countNoun } from '../../../text/words.ts';
import { type Blame, blameText } from './blame-wording.ts';

/** What `cluster check --json` prints. */
export interface CheckReport {
  readonly format: 'course/cluster-check/v1';
  readonly passed: number;
  /** How many official tests can apply to a cluster whose Pods are processes, and can be tried on this computer. */
  readonly all: number;
  readonly areas: readonly AreaReport[];
  /** The exercises whose files were the learner's. */
  readonly own: readonly string[];
  /** The learner's files that cause what fails; null when none was found. */
  readonly blame: Blame | null;
}

export function checkReport(
  areas: readonly AreaReport[],
  own: readonly string[],
  blame: Blame | undefined,
): CheckReport {
  const passed = sum(areas.map((area) => area.passed));
  const all = sum(areas.map((area) => area.all));
  return { format: 'course/cluster-check/v1', passed, all, areas, own, blame: blame ?? null };
}

/** The same for people: the number, the areas, and what does not work. */
export function checkText(report: CheckReport, catalog: readonly Exercise[]): string {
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
    ...areas.flatMap((area) => failedLines(area, report, catalog)),
    ...leftOutLines('Not checked:', areas, false),
    ...leftOutLines(notTried(areas), areas, true),
    ...(blame ? [blameText(blame)] : []),
  ].join('\n');
}

function failedLines(
  { name, failed }: AreaReport,
  { own }: CheckReport,
  catalog: readonly Exercise[],
): string[] {
  return failed.flatMap(({ test, suspect, request, correct, came }) => {
    const exercise = catalog.find(({ id }) => id === suspect);
    const part = exercise && own.includes(exercise.id) ? `your ${exercise.file}` : suspect;
    return [
      `[${name}] ${test}`,
      `  Request          ${request}`,
      `  Correct cluster  ${correct}`,
      `  Your cluster     ${came}`,
      ...(exercise ? [`  Most likely      ${part}`, `  Lesson           ${exercise.lesson}`] : []),
      '',
    ];
  });
}

function notTried(areas: readonly AreaReport[]): string {
  const count = areas.flatMap(({ leftOut }) => leftOut).filter(({ notHere }) => notHere).length;
  return `${countNoun(count, 'more test')} can't run on this computer. Your cluster isn't at fault:`;
}

/** What this course or this computer cannot check, so that nobody looks for it in their own code. */
function leftOutLines(title: string, areas: readonly AreaReport[], isLack: boolean): string[] {
  const reasons = new Map<string, string[]>();
  for (const { name, leftOut } of areas)
    for (const { test, why } of leftOut.filter(({ notHere = false }) => notHere === isLack))
      reasons.set(why, [...(reasons.get(why) ?? []), `[${name}] ${test}`]);
  if (reasons.size === 0) return [];
  const groups = [...reasons].flatMap(([why, tests]) => [
    `  ${why}`,
    ...(tests.length <= 5
      ? tests.map((test) => `    ${test}`)
      : [`    ${countNoun(tests.length, 'test')}`]),
  ]);
  return [title, ...groups, ''];
}
