import {
  describeOpenStep,
  formatEarnedPoints,
  formatMinutes,
  formatStepTitle,
  hasScore,
  isDone,
  isReadyToHandIn,
  listCoreMilestones,
  measurePathProgress,
  measuresCorePath,
  milestoneMinutesLeft,
  nextMilestone,
  nextStep,
} from '../../../../learner/index.ts';
import {
  centerLine,
  fitBlock,
  indentLines,
  type Line,
  lineWidth,
  span,
} from '../../../../text/index.ts';
import { joinSentences, t } from '../../../../text/messages.ts';
import { isWide } from '../../components/layout.ts';
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import { searchLine } from '../../components/search-line.ts';
import { corePathSymbol, statusLegend } from '../../components/symbols.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { ScreenView } from '../screen.ts';
import {
  assignedMinutes,
  assignmentLine,
  getAssignmentScores,
  handInLine,
} from './assignment-lines.ts';
import { drawMap } from './cluster-map.ts';
import { detailLines, nextLine, shortDetailLines } from './detail-lines.ts';
import { findOfferedScene } from './home-actions.ts';
import { type HomeLayout, homeLayout } from './home-layout.ts';
import { homeList, listLines, selectedEntry } from './home-list.ts';
import { entryComponent, getListing, isAllShown, narrowToListed } from './home-sections.ts';
import { findListMatches, type HomeState } from './home-state.ts';
import { drawSmallMap } from './small-map.ts';

/**
 * Renders the home screen: a map of the cluster's components, the list of lessons and exercises,
 * and the selected item's details. The list shows the full course, a teacher's assignment, or the
 * milestones.
 */
export const homeView: ScreenView<HomeState> = {
  header: drawHeader,
  status: drawStatus,
  body: drawBody,
};

/** Renders the course name, the learner's progress and the estimated time left. */
function drawHeader(state: HomeState, context: ScreenContext): readonly [Line, Line] {
  const { size } = context;
  const { name, reached, total, text, minutes } = measureProgress(state, context);
  const wide = isWide(size);
  const narrow = size.columns < 76;
  const time = formatMinutes(minutes);
  const timeLeft = narrow ? t('{time} left', { time }) : t('about {time} left', { time });
  return [
    [
      span('my-cluster', 'title'),
      ...(wide ? [span(`  ${t('learn Kubernetes by building it')}`, 'muted')] : []),
    ],
    [
      span(`${name}  `),
      ...(context.screenReader || narrow
        ? []
        : [...progressBar(reached, total, wide ? 16 : 8), span('  ')]),
      span(text),
      span(minutes > 0 ? `  ${timeLeft}` : '', 'muted'),
    ],
  ];
}

/**
 * Measures progress: in points for an assignment, up to the next milestone if there is one, and
 * otherwise in exercises built.
 */
function measureProgress(state: HomeState, context: ScreenContext) {
  const { outline, progress } = context;
  const scores = getAssignmentScores(context);
  if (scores && hasScore(outline.assignment!)) {
    const { earned: reached, worth: total } = scores;
    return {
      name: t('assignment'),
      reached,
      total,
      text: formatEarnedPoints(scores),
      minutes: assignedMinutes(context),
    };
  }
  const isCorePath =
    measuresCorePath(outline, progress) || getListing(state, context) === 'core-path';
  const milestone = nextMilestone(outline, progress);
  if (milestone) {
    const { number, items, heart } = milestone;
    const done = items.filter((item) => isDone(item, progress)).length;
    return {
      name: heart
        ? t('milestone {number} of {total}', { number, total: listCoreMilestones(outline).length })
        : t('milestone {number}', { number }),
      reached: done,
      total: items.length,
      text: t('{done} of {total} done', { done, total: items.length }),
      minutes: milestoneMinutesLeft(milestone, progress),
    };
  }
  const { built, parts, minutes } = measurePathProgress(outline, progress, isCorePath);
  const name = isCorePath ? t('core path') : t('full course');
  return {
    name,
    reached: built,
    total: parts,
    text: t('{built} of {total} built', { built, total: parts }),
    minutes,
  };
}

function progressBar(done: number, total: number, width: number): Line {
  const filled = total === 0 ? 0 : Math.floor((width * done) / total);
  return [span('━'.repeat(filled), 'pass'), span('─'.repeat(width - filled), 'border')];
}

/**
 * Renders the first of these that applies: the search, workspace notices, a checkpoint, project
 * or finale that's next, the assignment, the step to continue with, or a scene (a demo of the learner's code).
 */
function drawStatus(state: HomeState, context: ScreenContext): Line {
  const { search } = state;
  if (search)
    return searchLine(search, findListMatches(search.query, homeList(state, context)).length);
  if (context.notices.length > 0) return [span(joinSentences(context.notices), 'note')];
  const next = nextStep(context.outline, context.progress);
  if (next?.kind === 'checkpoint' || next?.kind === 'goal' || next?.kind === 'finale') {
    if (isReadyToHandIn(context.outline, context.progress)) return handInLine(next, 'c');
    const text = t('Next: {title} (press {key})', { title: formatStepTitle(next), key: 'c' });
    return [span(text, 'pass')];
  }
  if (state.selected?.kind === 'milestone')
    return [span(t('Take them in any order. The most useful come first.'), 'accent')];
  const assignment = assignmentLine(context);
  if (assignment.length > 0) return assignment;
  const step = next && describeOpenStep(next, context.progress);
  if (step) return [span(t('Next: {title} (press {key})', { title: step, key: 'c' }), 'accent')];
  const scene = findOfferedScene(state, context);
  return scene
    ? [span(t('Press w to watch "{title}" in action.', { title: scene.title }), 'accent')]
    : [];
}

/** Renders the cluster map, the list and the selected item's details. */
function drawBody(state: HomeState, context: ScreenContext): Line[] {
  const layout = homeLayout(context);
  const item = selectedEntry(state, context);
  const component = (item && entryComponent(item, context.outline)) ?? null;
  const small = layout.shape === 'small';
  const width = layout.details.width - (small ? 2 : 4);
  const details = item
    ? (small ? shortDetailLines : detailLines)(item, narrowToListed(state, context), width)
    : [];
  return arrangePanels(state, context, layout, component, details);
}

function arrangePanels(
  state: HomeState,
  context: ScreenContext,
  layout: HomeLayout,
  component: string | null,
  details: readonly Line[],
): Line[] {
  const { map, list } = layout;
  const visibleContext = narrowToListed(state, context);
  if (layout.shape === 'small')
    return [
      ...fitBlock(drawSmallMap(visibleContext, component), map.width, map.height),
      ...fitBlock(indentLines(listLines(state, context), ' '), list.width, list.height),
      ...fitBlock(
        indentLines([listBottomRule(state, context, list.width - 2), ...details], ' '),
        layout.details.width,
        layout.details.height,
      ),
    ];
  const cluster = panel({
    screenReader: context.screenReader,
    title: [span(t('Your cluster'), 'strong')],
    lines: drawMap(visibleContext, component).map((row) =>
      centerLine(row, map.width - panelBorder.columns),
    ),
    ...map,
  });
  const contents = panel({
    screenReader: context.screenReader,
    title: [span(t('Contents'), 'strong')],
    note: moreIndicator(state, context),
    below: legendOf(state, context),
    lines: listLines(state, context),
    ...list,
    focused: true,
  });
  const detailsPanel = panel({
    screenReader: context.screenReader,
    title: [span(t('Selected'), 'strong')],
    note: nextLine(context),
    lines: details,
    ...layout.details,
  });
  if (layout.shape === 'beside')
    return joinHorizontally([...cluster, ...detailsPanel], gap(list.height), contents);
  return [...cluster, ...contents, ...detailsPanel];
}

/** Renders the rule that closes the list when it has no border. */
function listBottomRule(state: HomeState, context: ScreenContext, width: number): Line {
  if (context.screenReader) return [];
  const label = [span('── ', 'border'), ...legendOf(state, context), span(' ')];
  const more = moreIndicator(state, context);
  const rule = '─'.repeat(
    Math.max(0, width - lineWidth(label) - lineWidth(more) - (more.length > 0 ? 1 : 0)),
  );
  return [...label, span(rule, 'border'), span(more.length > 0 ? ' ' : ''), ...more];
}

/** Returns the legend for the symbols in the list. */
function legendOf(state: HomeState, context: ScreenContext): Line {
  if (!isAllShown(state, context)) return statusLegend();
  return [
    ...statusLegend(),
    span(`  ${corePathSymbol.symbol}`, corePathSymbol.style),
    span(` ${t('core path')}`, 'muted'),
  ];
}

function moreIndicator(state: HomeState, context: ScreenContext): Line {
  const { length, height } = homeList(state, context);
  return state.top + height < length ? [span(t('▼ more'), 'muted')] : [];
}

function gap(height: number): Line[] {
  return fitBlock([], 1, height);
}
