import {
  findNextStep,
  formatRuleNumbers,
  type GroupPoints,
  getGroupRules,
  getTestsState,
  listGroupPoints,
  type TestsState,
} from '../../../../../grader/index.ts';
import { widthOf } from '../../../../../text/index.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { playsEarly } from '../../scene/watch-key.ts';
import { words as sceneWords } from '../../scene/wording.ts';
import { messages } from '../wording.ts';
import type { VerdictSetting } from './verdict-setting.ts';

/** A group in one line. */
export interface GroupNote {
  readonly group: string;
  readonly standing: TestsState;
  /** The group's title, as wide as all of them. */
  readonly title: string;
  readonly text: string;
}

/** What may stand behind a group's title. */
interface KeyContext {
  readonly passed: number;
  readonly all: number;
  readonly points: GroupPoints | null;
  /** Number of the step that the group waits for. */
  readonly step: string | null;
  readonly rules: string | null;
}

/** Whether `w` is worth a word before the pass. An exercise that has a picture shows its code at work already. */
export function offersScene({ showing, preview }: VerdictSetting): boolean {
  return playsEarly(showing) && !preview;
}

/** Beside a failure, groups take little room and have no numbers. Those that have passed before it share one note. */
export function notesBesideFailure(record: ResultRecord, setting: VerdictSetting): GroupNote[] {
  const notes = listGroupPoints(record, setting.points).map(({ group }) => {
    const standing = getTestsState(record.tests.filter((test) => test.group === group));
    const step = setting.steps.find(({ groups }) => groups.includes(group));
    const title = step ? messages.groupOfStep(group, step, setting.steps.length) : group;
    const broke = standing === 'wrong' && step?.state === 'broken';
    return { group, standing, title, text: broke ? ` ${messages.passedBefore}` : '' };
  });
  const passed = notes.findIndex(({ standing }) => standing !== 'passed');
  if (passed < 1) return notes;
  const steps = setting.steps.findIndex(({ state }) => state !== 'works');
  const title = steps > 0 ? messages.passedSteps(steps) : messages.passedGroups(passed);
  const text =
    steps > 0 && offersScene(setting)
      ? ` ${messages.keyPrompt(sceneWords.soFar, setting.isTyping)}`
      : '';
  return [{ ...notes[0]!, title, text }, ...notes.slice(passed)];
}

/** A note for each group. The longest one that has room with the longest title says how they are told. */
export function groupNotes(record: ResultRecord, setting: VerdictSetting): GroupNote[] {
  const groups = listGroupPoints(record, setting.points).map((points) => {
    const { group } = points;
    const tests = record.tests.filter((test) => test.group === group);
    return { group, standing: getTestsState(tests), facts: factsOf(points, tests, setting) };
  });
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

/** Columns for the signs before a title. */
const marks = 4;

function factsOf(
  points: GroupPoints,
  tests: readonly TestResult[],
  { rules, isAssigned }: VerdictSetting,
): KeyContext {
  const standing = getTestsState(tests);
  const own = getGroupRules(points.group, rules);
  return {
    passed: tests.filter(({ status }) => status === 'passed').length,
    all: tests.length,
    points: isAssigned ? null : points,
    step: standing === 'waiting' ? (findNextStep(tests)?.split(':')[0] ?? null) : null,
    rules: own.length > 0 ? formatRuleNumbers(own) : null,
  };
}

/** From the most to the least that can be said. */
const tellings: readonly ((facts: KeyContext) => string)[] = [
  (facts) =>
    `${waitingText(facts, 25) ?? (testsText(facts) + pointsText(facts)).padEnd(25)} ${rulesNote(facts)}`.trimEnd(),
  (facts) =>
    `${waitingText(facts, 7) ?? testsText(facts)} ${rulesNote(facts).replace(/ to | and /, '–')}`.trimEnd(),
  (facts) => waitingText(facts, 18) ?? testsText(facts) + pointsText(facts).replace(' points', ''),
  (facts) => waitingText(facts, 7) ?? testsText(facts),
];

function testsText({ passed, all }: KeyContext): string {
  return `  ${`${passed}/${all}`.padStart(5)}`;
}

function pointsText({ points }: KeyContext): string {
  if (!points) return '';
  const { earned, worth } = points;
  return `  ${String(earned).padStart(3)} of ${String(worth).padStart(2)} points`;
}

/** What a group is waiting for, in so many columns; null when it is not waiting. */
function waitingText({ step }: KeyContext, columns: number): string | null {
  if (step === null) return null;
  const text = [`${step} not implemented`, `${step} to do`, step].find(
    (each) => each.length + 2 <= columns,
  );
  return `  ${text ?? step}`.padEnd(columns);
}

function rulesNote({ rules }: KeyContext): string {
  return rules === null ? '' : ` ${rules}`;
}
