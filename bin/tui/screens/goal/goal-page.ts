import { parseMarkdown, typesetAll } from '../../../../content/index.ts';
import { titleOf } from '../../../../learner/index.ts';
import {
  fillBlock,
  indentLines,
  type Line,
  makeVisible,
  markCode,
  meaning,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { bodyRows } from '../../components/layout.ts';
import { findItem, type ScreenContext } from '../../session/world.ts';
import { clampTop, type Page, pageOf, visibleLines } from '../../text/page.ts';
import { isManualRefresh, ruleLine } from '../cluster/cluster-screen-view.ts';
import { objectRows } from '../cluster/panes/object-rows.ts';
import { type GoalState, goalAfter, seenHints } from './goal-state.ts';
import { words } from './wording.ts';

/** The text that scrolls. While the goal is played, each hint is one of its last blocks. */
export function goalPage(state: GoalState, context: ScreenContext): Page {
  const width = Math.min(context.size.columns - 4, 88);
  const texts = textsOf(state, context);
  const blocks = texts.map((text) => typesetAll(parseMarkdown(text), { ...context, width }));
  return pageOf(blocks, Math.max(1, bodyRows(context.size) - pinnedLines(state, context).length));
}

/** The text, and below it what changes by itself. */
export function drawGoal(state: GoalState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const page = goalPage(state, context);
  const text = indentLines(visibleLines(page, clampTop(state.top, page)), '  ');
  const lines = [...fillBlock(text, columns, page.height), ...pinnedLines(state, context)];
  return fillBlock(lines, columns, bodyRows(context.size));
}

function textsOf(state: GoalState, context: ScreenContext): string[] {
  const { goal, standing } = state;
  if (standing === 'reached') return [words.happened(goal), words.solution(goal)];
  if (standing !== 'playing') return [goal.task];
  const how = [
    goal.throwaway && words.throwaway,
    goal.objects && words.namespace(goal),
    words.shell(context.hasPanes),
  ].filter(Boolean);
  return [
    goal.task,
    `${how.join(' ')}\n\n\`\`\`sh\n${context.goalShell()}\n\`\`\``,
    ...seenHints(state, context.progress).map((hint, at) => `${words.hint(at + 1, goal)} ${hint}`),
  ];
}

function pinnedLines(state: GoalState, context: ScreenContext): Line[] {
  const { columns } = context.size;
  const pods = podLines(state, context);
  const rule = context.spoken || pods.length > 0 ? [] : [[span('─'.repeat(columns), 'border')]];
  return [...pods, ...rule, ...indentLines(newsLines(state, context, columns - 2), ' ')];
}

/** How far the goal is, and what to do next. */
function newsLines(
  { goal, standing, news }: GoalState,
  context: ScreenContext,
  width: number,
): Line[] {
  const usual =
    context.noShell && standing === 'absent' ? words.noShell : words.standings[standing];
  if (standing === 'reached') {
    const lesson = findItem(context.outline, { kind: 'lesson', id: goal.lesson });
    const ways = [lesson && words.lesson(titleOf(lesson)), words.next(goalAfter(goal, context))];
    return [
      [span(usual, 'pass')],
      ...ways.flatMap((way) => (way ? typesetAll(parseMarkdown(way), { ...context, width }) : [])),
    ];
  }
  if (news === null) return wrapLine([span(usual)], width);
  const [text, look] =
    standing === 'playing' ? [words.notYet(news), 'warning' as const] : [news, 'fail' as const];
  return text
    .split('\n')
    .flatMap((each) =>
      wrapLine(meaning(markCode(makeVisible(each)), each.startsWith('✓') ? 'pass' : look), width),
    );
}

/** The goal's Pods, those in trouble first. Where nothing may move by itself, `K` shows them. */
function podLines({ goal, standing, view }: GoalState, context: ScreenContext): Line[] {
  if (standing !== 'playing' || !view || isManualRefresh(context)) return [];
  const { columns } = context.size;
  const objects = view.objects.toSorted((one, other) => Number(one.isWell) - Number(other.isWell));
  const rows = objectRows({ ...view, objects }, { resource: 'pods', namespace: goal.name });
  const shown = rows.slice(0, Math.floor(bodyRows(context.size) / 5));
  const note = rows.length > shown.length ? words.morePods(rows.length - shown.length) : '';
  const lines = shown.map((row) => row.draw(columns - 2));
  return [
    ruleLine(words.pods, note, columns, false),
    ...indentLines(rows.length > 0 ? lines : [[span(words.noPods, 'muted')]], ' '),
  ];
}
