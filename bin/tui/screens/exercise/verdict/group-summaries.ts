import {
  type EvaluatedStep,
  estimateMinutes,
  formatRuleNumbers,
  formatRuleRange,
  getCurrentStep,
  getGroupRules,
  getTestsState,
  listGroupPoints,
  type Rule,
  type TestsState,
  translateStepTitle,
} from '../../../../../grader/index.ts';
import { padToWidth, widthOf } from '../../../../../text/index.ts';
import { plural, t } from '../../../../../text/messages.ts';
import type { ResultRecord } from '../../../ports.ts';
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

/** Summarizes each group: its tests if it passes and else its minutes, then its rules if they fit. */
export function groupSummaries(record: ResultRecord, options: VerdictOptions): GroupSummary[] {
  const groups = listGroupPoints(record, options.points).map(({ group }) => {
    const tests = record.tests.filter((test) => test.group === group);
    // Without a failure to show, a failing group is one that the learner hasn't started.
    const state = getTestsState(tests);
    const status = state === 'wrong' && record.unstartedStep ? 'waiting' : state;
    const size =
      status === 'passed'
        ? plural('{count} test', '{count} tests', tests.length)
        : t('{minutes} min', { minutes: estimateMinutes(options, [group]) });
    return { group, status, size, rules: getGroupRules(group, options.rules) };
  });
  const titleWidth = Math.max(...groups.map(({ group }) => widthOf(translateStepTitle(group))));
  const sizeWidth = Math.max(...groups.map(({ size }) => widthOf(size)));
  const summarize = (formatRules: (rules: readonly Rule[]) => string): GroupSummary[] =>
    groups.map(({ group, status, size, rules }) => ({
      group,
      status,
      title: padToWidth(translateStepTitle(group), titleWidth),
      text: `  ${padToWidth(size, sizeWidth)}  ${rules.length > 0 ? formatRules(rules) : ''}`.trimEnd(),
    }));
  const fits = ({ text }: GroupSummary): boolean =>
    markerWidth + titleWidth + widthOf(text) <= options.width;
  const withRules = [formatRuleNumbers, formatRuleRange].map(summarize);
  return withRules.find((rows) => rows.every(fits)) ?? summarize(() => '');
}

/** The columns that the fold marker and status symbol take up before a title. */
const markerWidth = 4;
