import {
  type GroupPoints,
  judgeTests,
  listGroupPoints,
  nextStep,
  type TestsState,
} from '../../../../../grader/index.ts';
import { widthOf } from '../../../../text/width.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { words } from '../wording.ts';
import { rulesText } from './brief-rules.ts';
import type { VerdictSetting } from './verdict-parts.ts';

/** A group in one line. */
export interface GroupNote {
  readonly group: string;
  readonly standing: TestsState;
  /** The group's title, as wide as all of them. */
  readonly title: string;
  readonly text: string;
}

/** What may stand behind a group's title. */
interface Facts {
  readonly passed: number;
  readonly all: number;
  readonly earned: number;
  readonly worth: number;
  /** Number of the step that the group waits for. */
  readonly step: string | null;
  readonly rules: string | null;
}

/** A group, or several that have passed. */
interface Row {
  readonly group: string;
  readonly standing: TestsState;
  readonly facts: Facts;
}

/**
 * The longest note that has room with the longest title says how the groups are told. If `isTight`, the first groups share one
 * note as far as they have passed.
 */
export function groupNotes(
  record: ResultRecord,
  setting: VerdictSetting,
  isTight: boolean,
): GroupNote[] {
  const all = listGroupPoints(record, setting.points).map((points) => {
    const { group } = points;
    const tests = record.tests.filter((test) => test.group === group);
    return { group, standing: judgeTests(tests), facts: factsOf(points, tests, setting) };
  });
  const groups = isTight ? joinPassed(all, setting) : all;
  const titleWidth = Math.max(...groups.map(({ group }) => widthOf(group)));
  const room = setting.width - marks - titleWidth;
  const telling =
    tellings.find((told) => groups.every(({ facts }) => told(facts).length <= room)) ??
    tellings.at(-1)!;
  return groups.map(({ group, standing, facts }) => ({
    group,
    standing,
    title: group + ' '.repeat(titleWidth - widthOf(group)),
    text: telling(facts),
  }));
}

function joinPassed(rows: readonly Row[], { steps }: VerdictSetting): readonly Row[] {
  const count = rows.findIndex(({ standing }) => standing !== 'passed');
  if (count < 2) return rows;
  const joined = rows.slice(0, count);
  const sum = (fact: 'all' | 'earned' | 'worth') =>
    joined.reduce((total, { facts }) => total + facts[fact], 0);
  const [all, earned, worth] = [sum('all'), sum('earned'), sum('worth')];
  const facts = { passed: all, all, earned, worth, step: null, rules: null };
  const lastStep = steps.find(({ groups }) => groups.at(-1) === joined.at(-1)?.group)?.number ?? 0;
  const group = lastStep > 1 ? words.passedSteps(lastStep) : words.passedParts(count);
  return [{ group, standing: 'passed', facts }, ...rows.slice(count)];
}

/** Columns for the signs before a title. */
const marks = 4;

function factsOf(
  { group, earned, worth }: GroupPoints,
  tests: readonly TestResult[],
  { rules }: VerdictSetting,
): Facts {
  const standing = judgeTests(tests);
  return {
    passed: tests.filter(({ status }) => status === 'passed').length,
    all: tests.length,
    earned,
    worth,
    step: standing === 'waiting' ? (nextStep(tests)?.split(':')[0] ?? null) : null,
    rules: rulesText(group, rules),
  };
}

/** From the most to the least that can be said. */
const tellings: readonly ((facts: Facts) => string)[] = [
  (facts) =>
    `${waitingText(facts, 25) ?? testsText(facts) + pointsText(facts)} ${rulesNote(facts)}`.trimEnd(),
  (facts) =>
    `${waitingText(facts, 7) ?? testsText(facts)} ${rulesNote(facts).replace(' to ', '–')}`.trimEnd(),
  (facts) => waitingText(facts, 18) ?? testsText(facts) + pointsText(facts).replace(' points', ''),
  (facts) => waitingText(facts, 7) ?? testsText(facts),
];

function testsText({ passed, all }: Facts): string {
  return `  ${`${passed}/${all}`.padStart(5)}`;
}

function pointsText({ earned, worth }: Facts): string {
  return `  ${String(earned).padStart(3)} of ${String(worth).padStart(2)} points`;
}

/** What a group is waiting for, in so many columns; null when it is not waiting. */
function waitingText({ step }: Facts, columns: number): string | null {
  if (step === null) return null;
  const text = [`${step} not written yet`, `${step} to write`, step].find(
    (each) => each.length + 2 <= columns,
  );
  return `  ${text ?? step}`.padEnd(columns);
}

function rulesNote({ rules }: Facts): string {
  return rules === null ? '' : ` ${rules}`;
}
