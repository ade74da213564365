import {
  addGoalNotice,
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
  plainText,
  span,
  withStyle,
  wrapLine,
} from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import { bodyRows } from '../../components/layout.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page, visibleLines } from '../../text/page.ts';
import { isManualRefresh, ruleLine } from '../cluster/cluster-screen-view.ts';
import { objectRows } from '../cluster/panes/object-rows.ts';
import { type GoalState, goalAfter, revealedHints } from './goal-state.ts';
import { messages } from './wording.ts';

/**
 * Lays out the scrollable text for a goal, which is a kubectl task on the live cluster. It shows
 * the task, then also the shell instructions and revealed hints while the goal is in progress
 * (`playing`), and finally the explanation and solution instead.
 */
export function goalPage(state: GoalState, context: ScreenContext): Page {
  const width = Math.min(context.size.columns - 4, 88);
  const blocks = markdownBlocks(state, context).map((block) =>
    [block].flat().flatMap((text) => typesetAll(parseMarkdown(text), { ...context, width })),
  );
  return createPage(
    blocks,
    Math.max(1, bodyRows(context.size) - pinnedLines(state, context).length),
  );
}

/** Renders the scrollable text, with the live status pinned below it. */
export function drawGoal(state: GoalState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const page = goalPage(state, context);
  const visible = visibleLines(page, state.top);
  // The sentence that introduces the shell command only appears together with it.
  const endsBeforeCommand = plainText(visible.at(-1) ?? []) === t(messages.secondTerminal);
  const text = indentLines(endsBeforeCommand ? visible.slice(0, -1) : visible, '  ');
  const lines = [...fitBlock(text, columns, page.height), ...pinnedLines(state, context)];
  return fitBlock(lines, columns, bodyRows(context.size));
}

/** Returns the page's blocks. The parts of a nested array have no blank lines between them. */
function markdownBlocks(state: GoalState, context: ScreenContext): (string | string[])[] {
  const { goal, status, detail } = state;
  if (status === 'reached')
    return [...(detail ? [detail] : []), messages.explanation(goal), messages.solution(goal)];
  const task = addGoalNotice(goal, goal.task);
  const obstacle = status === 'absent' && context.goalObstacle();
  if (status !== 'playing') return obstacle ? [`**${obstacle}**`, task] : [task];
  const instructions = [
    goal.throwaway ? t(messages.temporaryCluster) : '',
    goal.objects && messages.namespace(goal),
    messages.shell(context.hasPanes),
  ];
  const shell = [
    joinSentences(instructions),
    t(messages.secondTerminal),
    `\`\`\`sh\n${context.goalShellCommand()}\n\`\`\``,
  ];
  return [
    // Nothing works without a new shell, and the task has been on screen throughout the setup.
    ...(goal.throwaway ? [shell, task] : [task, shell]),
    ...revealedHints(state, context.progress).map(
      (hint, index) => `${messages.hint(index + 1, goal)} ${hint}`,
    ),
  ];
}

function pinnedLines(state: GoalState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const pods = podLines(state, context);
  const rule =
    context.screenReader || pods.length > 0 ? [] : [[span('─'.repeat(columns), 'border')]];
  return [...pods, ...rule, ...indentLines(statusLines(state, context, columns - 2), ' ')];
}

/** Renders the goal's status and what to do next. */
function statusLines(
  { goal, status, detail, isCheckpoint }: GoalState,
  context: ScreenContext,
  width: number,
): Line[] {
  const isSlow = status === 'setting-up' && goal.kind === 'outage';
  const defaultText = t(isSlow ? messages.settingUpOutage : messages.statuses[status]);
  if (status === 'reached') {
    const lesson = findItem(context.outline, { kind: 'lesson', id: goal.lesson });
    const suggestions = [
      goal.kind === 'outage' && t(messages.lookAround),
      lesson && messages.lesson(titleOf(lesson)),
      isCheckpoint ? t(messages.continueCourse) : messages.next(goalAfter(goal, context)),
    ];
    return [
      [span(defaultText, 'pass')],
      ...suggestions.flatMap((suggestion) =>
        suggestion ? typesetAll(parseMarkdown(suggestion), { ...context, width }) : [],
      ),
    ];
  }
  if (detail === null) return wrapLine([span(defaultText)], width);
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
 * Renders the goal's Pods, unhealthy ones first. Omitted with a screen reader or reduced motion,
 * where `K` shows them instead.
 */
function podLines({ goal, status, view }: GoalState, context: ScreenContext): Line[] {
  if (status !== 'playing' || !view || isManualRefresh(context)) return [];
  const { columns } = context.size;
  const objects = view.objects.toSorted((a, b) => Number(a.isWell) - Number(b.isWell));
  const rows = objectRows({ ...view, objects }, { resource: 'pods', namespace: goal.name });
  const shown = rows.slice(0, Math.floor(bodyRows(context.size) / 5));
  const note = rows.length > shown.length ? messages.morePods(rows.length - shown.length) : '';
  const lines = shown.map((row) => row.draw(columns - 2));
  return [
    ruleLine(t(messages.pods), note, columns, false),
    ...indentLines(rows.length > 0 ? lines : [[span(t(messages.noPods), 'muted')]], ' '),
  ];
}
