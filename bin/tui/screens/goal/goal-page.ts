import {
  addGoalNotice,
  getGoalLifetime,
  hasStages,
  labelMissing,
  parseMarkdown,
  typesetAll,
} from '../../../../content/index.ts';
import { titleOf } from '../../../../learner/index.ts';
import { findItem } from '../../../../presenter/index.ts';
import {
  escapeControlChars,
  fitBlock,
  indentLines,
  type Line,
  markCode,
  span,
  withStyle,
  wrapLine,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page, visibleLines } from '../../text/page.ts';
import { ruleLine } from '../cluster/cluster-screen-view.ts';
import { objectRows } from '../cluster/panes/object-rows.ts';
import {
  currentLesson,
  currentStage,
  type GoalState,
  goalAfter,
  leadsToCourse,
  revealedHints,
} from './goal-state.ts';
import { messages } from './wording.ts';

/** With room for fewer rows than this, a count says more than a few of the Pods would. */
const minPodRows = 3;

/** A page of scrollable text, and the lines that stay below it. */
interface GoalPage extends Page {
  readonly pinned: readonly Line[];
}

/**
 * Lays out a goal, which is a kubectl task on the live cluster. It shows the task and the revealed
 * hints, and finally the explanation and solution instead. The live status is pinned below, unless
 * it would crowd out the text. The Pods only get rows that nothing else needs.
 */
export function goalPage(state: GoalState, context: ScreenContext): GoalPage {
  const { columns } = context.size;
  const rows = bodyRows(context.size);
  const width = Math.min(columns - 4, 88);
  const blocks = markdownBlocks(state, context).map((text) =>
    typesetAll(parseMarkdown(text), { ...context, width }),
  );
  const status = indentLines(statusLines(state, context, columns - 2), ' ');
  const page = createPage(blocks, rows);
  const spareRows = rows - page.lines.length - status.length - 1;
  if (spareRows < 0 && status.length > rows / 2)
    return { ...createPage([statusLines(state, context, width), ...blocks], rows), pinned: [] };
  const rule = context.screenReader ? [] : [[span('─'.repeat(columns), 'border')]];
  const pinned = [...(podLines(state, context, spareRows) ?? rule), ...status];
  return { ...page, height: rows - pinned.length, pinned };
}

export function drawGoal(state: GoalState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const page = goalPage(state, context);
  const text = indentLines(visibleLines(page, state.top), '  ');
  const lines = [...fitBlock(text, columns, page.height), ...page.pinned];
  return fitBlock(lines, columns, bodyRows(context.size));
}

function markdownBlocks(state: GoalState, context: ScreenContext): string[] {
  const { goal, status, detail } = state;
  if (status === 'reached')
    return [...(detail ? [detail] : []), messages.explanation(goal), messages.solution(goal)];
  // The stage isn't known yet.
  if (status === 'connecting' && hasStages(goal)) return [];
  const task = addGoalNotice(goal, currentStage(state).task);
  const obstacle = status === 'absent' && context.goalObstacle(goal);
  const debrief = status === 'absent' && state.pastDebrief ? [state.pastDebrief] : [];
  if (status !== 'playing') return [...(obstacle ? [`**${obstacle}**`] : []), task, ...debrief];
  const isDeletedOnQuit = getGoalLifetime(goal) === 'one-sitting';
  return [
    ...(state.notes?.references ?? []),
    task,
    ...(isDeletedOnQuit ? [t(messages.temporaryCluster)] : []),
    // The lesson's title would give too much away in the first hint.
    ...hintBlocks(state, context).map((hint, index) =>
      index === 1 ? `${hint}\n\n${suggestLesson(state, context)}` : hint,
    ),
    ...(state.notes?.offer ? [state.notes.offer] : []),
  ];
}

function suggestLesson(state: GoalState, { outline }: ScreenContext): string {
  const lesson = findItem(outline, { kind: 'lesson', id: currentLesson(state) });
  return lesson ? messages.lesson(titleOf(lesson)) : '';
}

function hintBlocks(state: GoalState, { progress }: ScreenContext): string[] {
  return revealedHints(state, progress).map(
    (hint, index) => `${messages.hint(index + 1, currentStage(state).hints.length)} ${hint}`,
  );
}

/** Returns the Markdown that a shell starts with. The latest hint may have a command to type. */
export function shellBriefing(state: GoalState, context: ScreenContext): string {
  const { goal, status } = state;
  if (status === 'reached') return t(messages.leaveShell);
  const task = addGoalNotice({ ...goal, isTranslated: false }, currentStage(state).task);
  return [task, ...hintBlocks(state, context).slice(-1), messages.shellHelp(goal)].join('\n\n');
}

function describeStatus({ goal, status, stage }: GoalState): string {
  if (status === 'absent' && stage) return messages.resumable;
  if (status === 'setting-up' && stage) return messages.resuming;
  if (status === 'setting-up' && hasStages(goal)) return messages.settingUpSlowly;
  return messages.statuses[status];
}

/** Renders the goal's status and what to do next. */
function statusLines(state: GoalState, context: ScreenContext, width: number): Line[] {
  const { goal, status, detail, isCheckpoint } = state;
  const defaultText = t(describeStatus(state));
  if (status === 'reached') {
    const suggestions = [
      goal.kind === 'outage' && t(messages.lookAround),
      !isCheckpoint && suggestLesson(state, context),
      leadsToCourse(state, context)
        ? t(messages.continueCourse)
        : messages.next(goalAfter(goal, context)),
    ];
    return [
      [span(defaultText, 'pass')],
      ...suggestions.flatMap((suggestion) =>
        suggestion ? typesetAll(parseMarkdown(suggestion), { ...context, width }) : [],
      ),
    ];
  }
  if (detail === null) return wrapLine([span(defaultText)], width);
  if (status === 'setting-up') return wrapLine(markCode(escapeControlChars(detail)), width);
  const [text, style] =
    status === 'playing' ? [labelMissing(detail), 'warning' as const] : [detail, 'fail' as const];
  return text
    .split('\n')
    .flatMap((row) =>
      wrapLine(
        withStyle(markCode(escapeControlChars(row)), row.startsWith('✓') ? 'pass' : style),
        width,
      ),
    );
}

/**
 * Renders the goal's Pods, unhealthy ones first and without completed ones. Omitted with a screen reader or reduced motion,
 * where `K` shows them instead.
 */
function podLines(
  { goal, status, view }: GoalState,
  context: ScreenContext,
  maxRows: number,
): Line[] | null {
  if (status !== 'playing' || !view || context.reducedMotion) return null;
  const { columns } = context.size;
  const objects = view.objects
    .filter(({ state }) => !state.includes('Completed'))
    .toSorted((a, b) => Number(a.isWell) - Number(b.isWell));
  const rows = objectRows({ ...view, objects }, { resource: 'pods', namespace: goal.name });
  if (rows.length === 0) return null;
  if (maxRows < Math.min(rows.length, minPodRows)) {
    const pods = objects.filter((each) => each.resource === 'pods' && each.namespace === goal.name);
    const title = messages.podCount(pods.filter(({ isWell }) => isWell).length, pods.length);
    return [ruleLine(title, t(messages.seePods), columns, false)];
  }
  const shown = rows.slice(0, maxRows);
  const note = rows.length > shown.length ? messages.morePods(rows.length - shown.length) : '';
  const lines = shown.map((row) => row.draw(columns - 2));
  return [ruleLine(t(messages.pods), note, columns, false), ...indentLines(lines, ' ')];
}
