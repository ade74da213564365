// The home screen's list of lessons, exercises and goals (kubectl tasks). `homeList` computes the
// positions for the reducer, and `listLines` renders the same layout.
import { selectTopic } from '../../../../content/index.ts';
import {
  formatEarnedPoints,
  formatMinutes,
  formatReachedLabel,
  getCheckpointMinutes,
  getCheckpointStatus,
  getMilestoneOf,
  isBonus,
  isLeftSkipped,
  isMilestoneReached,
  isReached,
  isSkipped,
  type Milestone,
  measurePathProgress,
  milestoneMinutesLeft,
  minutesOf,
  nextStep,
  projectStep,
} from '../../../../learner/index.ts';
import {
  challengeWords,
  checkpointWords,
  hasWon,
  highlightMatches,
  memoizeLast,
  skipWords,
} from '../../../../presenter/index.ts';
import {
  foldForSearch,
  justifyLine,
  type Line,
  lineWidth,
  pickable,
  span,
  truncateLine,
  wrapLine,
} from '../../../../text/index.ts';
import { joinWithAnd, t } from '../../../../text/messages.ts';
import { difficultyLabel, kindLabel, paddedKindLabel } from '../../components/item-labels.ts';
import { listRow } from '../../components/list.ts';
import { corePathSymbol, statusLabel, statusSymbol } from '../../components/symbols.ts';
import { formatExerciseProgress, type ScreenContext } from '../../session/screen-context.ts';
import { formatReachedCount } from '../goal/goal-state.ts';
import { getAssignmentScores } from './assignment-lines.ts';
import { type HomeLayout, homeLayout } from './home-layout.ts';
import {
  type Entry,
  entryComponent,
  entryStatus,
  entryTitle,
  getListing,
  getSections,
  isAllShown,
  isOutage,
  type Listing,
  listedGoals,
  type Section,
} from './home-sections.ts';
import { type HomeList, type HomeState, selectedIndex } from './home-state.ts';
import { componentName } from './map-components.ts';

/**
 * Computes the line of every list entry. Each section has a title line with a blank line above it.
 */
export function homeList(state: HomeState, context: ScreenContext): HomeList<Entry> {
  const { outline, progress, size, screenReader } = context;
  return layOutList(
    outline,
    progress,
    listedGoals(state, context),
    size,
    screenReader,
    getListing(state, context),
  );
}

const layOutList = memoizeLast(
  (
    outline: ScreenContext['outline'],
    progress: ScreenContext['progress'],
    goals: ScreenContext['goals'],
    size: ScreenContext['size'],
    screenReader: boolean,
    listing: Listing,
  ): HomeList<Entry> => {
    const items: HomeList<Entry>['items'][number][] = [];
    const { width, height } = measureList({ size, screenReader });
    let line = 0;
    for (const { title, entries, command } of getSections({ outline, goals, progress }, listing)) {
      line += line === 0 ? 1 : 2;
      line += commandLines(command, width).length;
      for (const item of entries) {
        const searchText = foldForSearch(`${entryTitle(item)} ${title} ${item.id}`);
        const component = entryComponent(item, outline) ?? title;
        items.push({ item, component, line, searchText });
        line += 1;
      }
    }
    const findByTopic = (query: string) => selectTopic(goals, query).map(({ name }) => name);
    return { items, findByTopic, length: line, height };
  },
);

/** Returns the space inside the list's margins or border. */
function measureList(context: Pick<ScreenContext, 'size' | 'screenReader'>): HomeLayout['list'] {
  const { shape, list } = homeLayout(context);
  return shape === 'small'
    ? { width: list.width - 2, height: list.height }
    : { width: list.width - 4, height: list.height - 2 };
}

export function selectedEntry(state: HomeState, context: ScreenContext): Entry | undefined {
  const list = homeList(state, context);
  return list.items[selectedIndex(state, list)]?.item;
}

/** The values that all rows of a frame share. */
interface RowOptions {
  readonly context: ScreenContext;
  readonly width: number;
  readonly showsAll: boolean;
  readonly query: string;
  readonly selected: Entry | undefined;
}

/** Renders the visible part of the list. */
export function listLines(state: HomeState, context: ScreenContext): Line[] {
  const { width, height } = measureList(context);
  const showsAll = isAllShown(state, context);
  const query = state.search?.query ?? '';
  const options = {
    context,
    width,
    showsAll,
    query,
    selected: selectedEntry(state, context),
  };
  return getSections({ ...context, goals: listedGoals(state, context) }, getListing(state, context))
    .flatMap((section, index): Line[] => [
      ...(index > 0 ? [[]] : []),
      sectionLine(section, options),
      ...commandLines(section.command, width),
      ...section.entries.map((entry) =>
        pickable(entryLine(entry, options), 'row', `${entry.kind} ${entry.id}`, 'enter'),
      ),
    ])
    .slice(state.top, state.top + height);
}

function commandLines(command: string | undefined, width: number): Line[] {
  return command ? wrapLine([span(command, 'note')], width) : [];
}

function sectionLine(
  { title, entries, milestone }: Section,
  { context, width, showsAll }: RowOptions,
): Line {
  if (milestone && isMilestoneReached(milestone, context.progress)) {
    const style = getCheckpointStatus(milestone, context.progress) === 'finished' ? 'pass' : 'note';
    const label = span(formatReachedLabel(milestone, context.progress), style);
    return justifyLine([span(title, 'heading')], [label], width);
  }
  const tasks = entries.filter(({ kind }) => kind !== 'lesson' && kind !== 'challenge');
  const done = tasks.filter((task) => entryStatus(task, context) === 'done').length;
  const goals = context.goals.filter(({ kind }) => (kind === 'outage') === tasks.some(isOutage));
  const count =
    tasks[0]?.kind === 'goal'
      ? formatReachedCount({ ...context, goals })
      : t('{built} of {total} built', { built: done, total: tasks.length });
  const hasCount = showsAll && tasks.some(({ id }) => id !== projectStep.id);
  const note = hasCount ? [span(count, 'muted')] : [];
  return justifyLine([span(title, 'heading')], note, width);
}

function entryLine(entry: Entry, options: RowOptions): Line {
  const { selected, query } = options;
  const width = options.width - 2;
  const isSelected = selected?.kind === entry.kind && selected.id === entry.id;
  const title = [span(entryTitle(entry), ...(isSelected ? ['strong' as const] : []))];
  const left = [...entryPrefix(entry, options), ...highlightMatches(title, query)];
  const note = [span(noteOf(entry, options), 'muted')];
  const fits = (line: Line) => lineWidth(line) + lineWidth(note) + 2 <= width;
  // If space is short, prefer the title, since the details pane shows the rest. A skip always shows.
  const shortened = isSkippedEntry(entry, options.context)
    ? truncateLine(left, width - lineWidth(note) - 2)
    : left;
  const fitting = [[...left, ...componentSuffix(entry, options)], shortened].find(fits);
  const row = fitting ? justifyLine(fitting, note, width) : truncateLine(left, width);
  return listRow(row, isSelected, options.width);
}

/** Narrower lists leave out extras to make space for the titles. */
const wideListWidth = 56;

/** Renders an entry's status symbol and kind. Screen readers get words only. */
function entryPrefix(entry: Entry, { context, showsAll }: RowOptions): Line {
  const status = entryStatus(entry, context);
  // The title or the heading already says what these are.
  if (entry.kind === 'checkpoint' || entry.kind === 'milestone' || entry.kind === 'challenge')
    return [
      context.screenReader ? span(`${statusLabel(status)}:`) : statusSymbol(status),
      span(' '),
    ];
  const isStarred = showsAll && entry.heart;
  if (context.screenReader) {
    const values = { kind: kindLabel(entry.kind), status: statusLabel(status) };
    return [
      span(
        isStarred ? t('core path, {kind}, {status}: ', values) : t('{kind}, {status}: ', values),
      ),
    ];
  }
  return [
    ...(showsAll
      ? [span(isStarred ? `${corePathSymbol.symbol} ` : '  ', corePathSymbol.style)]
      : []),
    statusSymbol(status),
    span(` ${paddedKindLabel(entry.kind)}  `, entry.kind === 'lesson' ? 'muted' : 'accent'),
  ];
}

/** Names an exercise's component. The core path needs this because it has no component headings. */
function componentSuffix(entry: Entry, { showsAll, width }: RowOptions): Line {
  const name =
    !showsAll &&
    width >= wideListWidth &&
    entry.kind === 'exercise' &&
    componentName(entry.exercise.component);
  return name ? [span(`  (${name})`, 'muted')] : [];
}

/** A skipped checkpoint has a note of its own. */
function isSkippedEntry(entry: Entry, { progress }: ScreenContext): boolean {
  if (entry.kind === 'lesson' || entry.kind === 'exercise') return isLeftSkipped(entry, progress);
  return entry.kind === 'goal' && isSkipped(progress, entry) && !isReached(entry.goal, progress);
}

function noteOf(entry: Entry, { context, width }: RowOptions): string {
  if (isSkippedEntry(entry, context)) return skipWords.mark();
  if (entry.kind === 'goal') return difficultyLabel(entry.goal.level);
  if (entry.kind === 'challenge') return challengeWords.status(hasWon(entry.id, context.progress));
  if (entry.kind === 'checkpoint') {
    const status = getCheckpointStatus(entry.milestone, context.progress);
    if (status === 'skipped') return checkpointWords.skipped();
    const isNear =
      status === 'started' ||
      getMilestoneOf(context.outline, nextStep(context.outline, context.progress))?.id === entry.id;
    const tools = isNear && listMissingTools(entry.milestone, context);
    if (tools) return t('needs {tools}: npx course doctor', { tools });
    return width >= wideListWidth ? formatMinutes(getCheckpointMinutes(entry.milestone)) : '';
  }
  if (entry.kind === 'milestone') {
    if (isMilestoneReached(entry.milestone, context.progress))
      return formatReachedLabel(entry.milestone, context.progress);
    if (entry.heart)
      return formatMinutes(measurePathProgress(context.outline, context.progress, true).minutes);
    const time = formatMinutes(milestoneMinutesLeft(entry.milestone, context.progress));
    const tools = width >= wideListWidth && listMissingTools(entry.milestone, context);
    return tools ? `${t('its task needs {tools}', { tools })}  ${time}` : time;
  }
  const score = entry.kind === 'exercise' && getAssignmentScores(context)?.exercises.get(entry.id);
  if (score)
    return isBonus(context.outline, entry.id) ? t('exercise::optional') : formatEarnedPoints(score);
  if (entry.kind === 'lesson' || entryStatus(entry, context) === 'open')
    return width >= wideListWidth ? t('{minutes} min', { minutes: minutesOf(entry) }) : '';
  return formatExerciseProgress(entry.exercise, context.progress);
}

/**
 * Searching the PATH is too slow for every frame. The results last until the progress changes, so
 * that the list still notices a newly installed program.
 */
const getToolChecks = memoizeLast(
  (goals: ScreenContext['goals'], obstacle: ScreenContext['goalObstacle'], _progress: unknown) => ({
    lacksKubectl: obstacle() !== null,
    byGoal: new Map(goals.map((goal) => [goal, memoizeLast(() => obstacle(goal) !== null)])),
  }),
);

/** Names the programs that a milestone's task needs, if this computer can't run it. */
function listMissingTools(
  milestone: Milestone,
  { goals, goalObstacle, progress }: ScreenContext,
): string | null {
  const { lacksKubectl, byGoal } = getToolChecks(goals, goalObstacle, progress);
  if (lacksKubectl) return 'kubectl';
  const goal = goals.find(({ name }) => name === milestone.goal);
  return goal?.needs && byGoal.get(goal)!() ? joinWithAnd(goal.needs) : null;
}
