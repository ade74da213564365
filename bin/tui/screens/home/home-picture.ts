import {
  countWay,
  isDone,
  isOnShortWay,
  isReadyToHandIn,
  listMilestones,
  minutesLeft,
  nextMilestone,
  scoreText,
} from '../../../../learner/index.ts';
import {
  centerLine,
  fillBlock,
  indentLines,
  type Line,
  lineWidth,
  span,
} from '../../../../text/index.ts';
import { isWide } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import { searchLine } from '../../components/search-line.ts';
import { corePathSymbol, legend } from '../../components/symbols.ts';
import { componentOf, durationText, type ScreenContext } from '../../session/world.ts';
import type { ScreenView } from '../screen.ts';
import { assignedMinutes, assignmentLine, getAssignmentScores } from './assignment-lines.ts';
import { drawMap } from './cluster-map.ts';
import { detailLines, nextLine, pendingCompletionTitle, shortDetailLines } from './detail-lines.ts';
import { type HomeLayout, homeLayout } from './home-layout.ts';
import { homeList, listLines, selectedEntry } from './home-list.ts';
import { isAllShown, shownWorld } from './home-sections.ts';
import { type HomeState, matchesOf } from './home-state.ts';
import { sceneAtHome } from './home-ways.ts';
import { drawSmallMap } from './small-map.ts';

/** How home looks. */
export const homePicture: ScreenView<HomeState> = {
  header: drawHeader,
  status: drawStatus,
  body: drawBody,
};

/** The name of the course, how much of the learner's way is built, and how long the rest of it takes. */
function drawHeader(state: HomeState, context: ScreenContext): readonly [Line, Line] {
  const { size } = context;
  const { name, reached, all, text, minutes } = measureWay(state, context);
  const wide = isWide(size);
  const narrow = size.columns < 76;
  const left = `  ${narrow ? '' : 'about '}${durationText(minutes)} left`;
  return [
    [
      span('my-cluster', 'title'),
      ...(wide ? [span('  learn Kubernetes by building it', 'muted')] : []),
    ],
    [
      span(`${name}  `),
      ...(context.spoken || narrow ? [] : [...bar(reached, all, wide ? 16 : 8), span('  ')]),
      span(text),
      span(minutes > 0 ? left : '', 'muted'),
    ],
  ];
}

/** An assignment is measured in points, the core path up to its next milestone, and the full course in parts built. */
function measureWay(state: HomeState, context: ScreenContext) {
  const { outline, progress } = context;
  const scores = getAssignmentScores(context);
  if (scores) {
    const { earned: reached, worth: all } = scores;
    return {
      name: 'assignment',
      reached,
      all,
      text: scoreText(scores),
      minutes: assignedMinutes(context),
    };
  }
  const isShort = isOnShortWay(outline, progress) || !isAllShown(state, context);
  const milestone = isShort && nextMilestone(outline, progress);
  if (milestone) {
    const { number, items } = milestone;
    const done = items.filter((item) => isDone(item, progress)).length;
    return {
      name: `milestone ${number} of ${listMilestones(outline).length}`,
      reached: done,
      all: items.length,
      text: `${done} of ${items.length} done`,
      minutes: minutesLeft(items, progress),
    };
  }
  const { built, parts, minutes } = countWay(outline, progress, isShort);
  const name = isShort ? 'core path' : 'full course';
  return { name, reached: built, all: parts, text: `${built} of ${parts} built`, minutes };
}

function bar(passed: number, exercises: number, width: number): Line {
  const filled = exercises === 0 ? 0 : Math.floor((width * passed) / exercises);
  return [span('━'.repeat(filled), 'pass'), span('─'.repeat(width - filled), 'border')];
}

/** What the search is doing, else what is new, else an end that waits: it has no row in the list. Else the assignment, else a scene. */
function drawStatus(state: HomeState, context: ScreenContext): Line {
  const { search } = state;
  if (search) return searchLine(search, matchesOf(search.query, homeList(state, context)).length);
  if (context.news.length > 0) return [span(context.news.join(' '), 'note')];
  const end =
    !isReadyToHandIn(context.outline, context.progress) && pendingCompletionTitle(context);
  if (end) return [span(`Next: ${end} (press c)`, 'pass')];
  const assignment = assignmentLine(context);
  const scene = assignment.length === 0 && sceneAtHome(state, context);
  return scene
    ? [span(`New scene: press w to watch "${scene.title}" in action.`, 'accent')]
    : assignment;
}

/** The map of the cluster, the list, a word about the selected item. */
function drawBody(state: HomeState, context: ScreenContext): Line[] {
  const layout = homeLayout(context);
  const item = selectedEntry(state, context);
  const part =
    item && item.kind !== 'goal' ? (componentOf(context.outline, item)?.id ?? null) : null;
  const small = layout.shape === 'small';
  const width = layout.about.width - (small ? 2 : 4);
  const about = item
    ? (small ? shortDetailLines : detailLines)(item, shownWorld(state, context), width)
    : [];
  return placeParts(state, context, layout, part, about);
}

function placeParts(
  state: HomeState,
  context: ScreenContext,
  layout: HomeLayout,
  part: string | null,
  about: readonly Line[],
): Line[] {
  const { map, list } = layout;
  const shown = shownWorld(state, context);
  if (layout.shape === 'small')
    return [
      ...fillBlock(drawSmallMap(shown, part), map.width, map.height),
      ...fillBlock(
        indentLines(listLines(state, context, list.width - 2), ' '),
        list.width,
        list.height,
      ),
      ...fillBlock(
        indentLines([underList(state, context, list.width - 2), ...about], ' '),
        layout.about.width,
        layout.about.height,
      ),
    ];
  const cluster = panel({
    spoken: context.spoken,
    title: [span('Your cluster', 'strong')],
    lines: drawMap(shown, part).map((row) => centerLine(row, map.width - panelBorder.columns)),
    ...map,
  });
  const contents = panel({
    spoken: context.spoken,
    title: [span('Contents', 'strong')],
    note: beyondList(state, context),
    below: legendOf(state, context),
    lines: listLines(state, context, list.width - 4),
    ...list,
    focused: true,
  });
  const below = panel({
    spoken: context.spoken,
    title: [span('Selected', 'strong')],
    note: nextLine(context),
    lines: about,
    ...layout.about,
  });
  if (layout.shape === 'beside')
    return joinHorizontally([...cluster, ...below], gap(list.height), contents);
  return [...cluster, ...contents, ...below];
}

/** The line that ends the list where it has no border. */
function underList(state: HomeState, context: ScreenContext, width: number): Line {
  if (context.spoken) return [];
  const words = [span('── ', 'border'), ...legendOf(state, context), span(' ')];
  const end = beyondList(state, context);
  const rule = '─'.repeat(
    Math.max(0, width - lineWidth(words) - lineWidth(end) - (end.length > 0 ? 1 : 0)),
  );
  return [...words, span(rule, 'border'), span(end.length > 0 ? ' ' : ''), ...end];
}

/** Each mark that the list has. */
function legendOf(state: HomeState, context: ScreenContext): Line {
  if (!isAllShown(state, context)) return legend;
  return [
    ...legend,
    span(`  ${corePathSymbol.symbol}`, corePathSymbol.style),
    span(' core path', 'muted'),
  ];
}

function beyondList(state: HomeState, context: ScreenContext): Line {
  const { length, height } = homeList(state, context);
  return state.top + height < length ? [span('▼ more', 'muted')] : [];
}

function gap(height: number): Line[] {
  return fillBlock([], 1, height);
}
