import {
  type EvaluatedStep,
  findNextStep,
  formatRuleNumbers,
  formatRuleRange,
  type GroupPoints,
  getCurrentStep,
  getGroupRules,
  getTestsState,
  listGroupPoints,
  type Rule,
  type TestsState,
  translateAwaitedStep,
  translateStepTitle,
} from '../../../../../grader/index.ts';
import { padToWidth, widthOf } from '../../../../../text/index.ts';
import { msg, t } from '../../../../../text/messages.ts';
import type { ResultRecord, TestResult } from '../../../ports.ts';
import { canWatchBeforePass } from '../../scene/watch-key.ts';
import { messages as sceneMessages } from '../../scene/wording.ts';
import { messages } from '../wording.ts';
import type { VerdictOptions } from './verdict-options.ts';

/**
 * A one-line summary of a test group in an exercise's results. An exercise is solved in steps, each
 * with its own groups. A group's status is `passed`, `wrong` (a test fails) or `waiting` (its step
 * isn't implemented yet).
 */
export interface GroupSummary {
  readonly group: string;
  readonly status: TestsState;
  /** The group's title, padded to the width of the longest one. */
  readonly title: string;
  readonly text: string;
}

/** The details that can follow a group's title. */
interface GroupStats {
  readonly passed: number;
  readonly total: number;
  readonly points: GroupPoints | null;
  /** The step that the group is waiting for, such as `step 2`. */
  readonly step: string | null;
  readonly rules: readonly Rule[];
}

/**
 * Returns whether to suggest pressing `w` to watch a demo of the learner's code before the exercise
 * passes. That's redundant if the verdict already has a preview of the code running.
 */
export function offersScene({ watchMode, preview }: VerdictOptions): boolean {
  return canWatchBeforePass(watchMode) && !preview;
}

/**
 * Returns compact summaries, without counts, for a verdict that has a failure. The passing groups
 * before it are merged into one.
 */
export function compactGroupSummaries(
  record: ResultRecord,
  options: VerdictOptions,
): GroupSummary[] {
  const current = getCurrentStep(options.steps, record.tests);
  const summaries = listGroupPoints(record, options.points).map(({ group }) => {
    const status = getTestsState(record.tests.filter((test) => test.group === group));
    const step = options.steps.find(({ groups }) => groups.includes(group));
    const title = step
      ? messages.groupOfStep(group, step, options.steps.length)
      : translateStepTitle(group);
    const note = status === 'wrong' && step && current ? describeFailingStep(step, current) : '';
    return { group, status, title, text: note && ` ${note}` };
  });
  const passedCount = summaries.findIndex(({ status }) => status !== 'passed');
  if (passedCount < 1) return summaries;
  const passedStepCount = options.steps.findIndex(({ state }) => state !== 'works');
  const title =
    passedStepCount > 0
      ? messages.passedSteps(passedStepCount)
      : messages.passedGroups(passedCount);
  const text = passedStepCount > 0 && offersScene(options) ? ` ${t(sceneMessages.watchHint)}` : '';
  return [{ ...summaries[0]!, title, text }, ...summaries.slice(passedCount)];
}

function describeFailingStep(step: EvaluatedStep, current: EvaluatedStep): string {
  if (step.number < current.number) return t('(uses step {number})', { number: current.number });
  return step.state === 'broken' ? t('(passed before)') : '';
}

/** Summarizes each group, using the most detailed format that fits for all of them. */
export function groupSummaries(record: ResultRecord, options: VerdictOptions): GroupSummary[] {
  const groups = listGroupPoints(record, options.points).map((points) => {
    const { group } = points;
    const tests = record.tests.filter((test) => test.group === group);
    // Without a failure to show, a failing group is one that the learner hasn't started.
    const state = getTestsState(tests);
    const status = state === 'wrong' && record.unstartedStep ? 'waiting' : state;
    return { group, status, stats: getGroupStats(points, tests, options) };
  });
  const titleWidth = Math.max(...groups.map(({ group }) => widthOf(translateStepTitle(group))));
  const available = options.width - markerWidth - titleWidth;
  const format =
    formats.find((candidate) =>
      groups.every(({ stats }) => widthOf(candidate(stats)) <= available),
    ) ?? formats.at(-1)!;
  return groups.map(({ group, status, stats }) => ({
    group,
    status,
    title: padToWidth(translateStepTitle(group), titleWidth),
    text: format(stats),
  }));
}

/** The columns that the fold marker and status symbol take up before a title. */
const markerWidth = 4;

function getGroupStats(
  points: GroupPoints,
  tests: readonly TestResult[],
  { rules, isAssigned }: VerdictOptions,
): GroupStats {
  const status = getTestsState(tests);
  return {
    passed: tests.filter(({ status }) => status === 'passed').length,
    total: tests.length,
    points: isAssigned ? null : points,
    step: status === 'waiting' ? (findNextStep(tests)?.split(':')[0] ?? null) : null,
    rules: getGroupRules(points.group, rules),
  };
}

/**
 * The formats for the text after a title, from the most detailed to the most compact: tests, points
 * and rules; tests and rules; tests and points; tests only. The numbers are column widths.
 */
const formats: readonly ((stats: GroupStats) => string)[] = [
  (stats) =>
    `${waitingText(stats, 25) ?? padToWidth(testsText(stats) + pointsText(stats), 25)} ${rulesNote(stats)}`.trimEnd(),
  (stats) =>
    `${waitingText(stats, 7) ?? testsText(stats)} ${rulesNote(stats, formatRuleRange)}`.trimEnd(),
  (stats) =>
    waitingText(stats, 18) ??
    testsText(stats) + pointsText(stats, msg('points::{earned} of {worth}')),
  (stats) => waitingText(stats, 7) ?? testsText(stats),
];

function testsText({ passed: passedCount, total }: GroupStats): string {
  return `  ${`${passedCount}/${total}`.padStart(5)}`;
}

function pointsText(
  { points }: GroupStats,
  message: string = msg('{earned} of {worth} points'),
): string {
  if (!points) return '';
  const { earned, worth } = points;
  return `  ${t(message, { earned: String(earned).padStart(3), worth: String(worth).padStart(2) })}`;
}

/**
 * Formats the step that a group is waiting for to fit `columns`. Returns null if it isn't waiting.
 */
function waitingText(stats: GroupStats, columns: number): string | null {
  if (stats.step === null) return null;
  const step = translateAwaitedStep(stats.step);
  const text = [t('{step} not implemented', { step }), t('{step} to do', { step })].find(
    (each) => widthOf(each) + 2 <= columns,
  );
  return padToWidth(`  ${text ?? step}`, columns);
}

function rulesNote({ rules }: GroupStats, format = formatRuleNumbers): string {
  return rules.length === 0 ? '' : ` ${format(rules)}`;
}
