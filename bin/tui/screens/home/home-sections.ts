import {
  followsLaterMilestones,
  formatMilestoneTitle,
  formatStepTitle,
  getCheckpointStatus,
  getCorePath,
  getEpilogue,
  getProjectLessons,
  getRealApiserverLessons,
  isMilestoneReached,
  isPastCorePath,
  itemsOf,
  listAssignedSteps,
  listCoreMilestones,
  listLaterMilestones,
  listLateWork,
  type Milestone,
  type PathStep,
  projectStep,
  showsAll,
  toStep,
} from '../../../../learner/index.ts';
import {
  type Challenge,
  challengeWords,
  findOptionalGoal,
  hasWon,
  listChallenges,
  memoizeLast,
} from '../../../../presenter/index.ts';
import { escapeControlChars } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import type { Goal } from '../../ports.ts';
import {
  componentOf,
  getItemStatus,
  type ItemStatus,
  type ScreenContext,
} from '../../session/screen-context.ts';
import {
  findOfferedOutage,
  firstUnreachedIndex,
  goalItemStatus,
  isProject,
} from '../goal/goal-state.ts';
import type { HomeState } from './home-state.ts';

/** A row in the home list. `heart` is whether it's on the core path. */
export type Entry =
  | Exclude<PathStep, { kind: 'finale' | 'goal' }>
  | ({ readonly kind: 'challenge'; readonly heart: false } & Challenge)
  | { readonly kind: 'goal'; readonly id: string; readonly heart: false; readonly goal: Goal };

/** A group of rows under a heading. */
export interface Section {
  readonly title: string;
  readonly entries: readonly Entry[];
  /** Shown on a line of its own, below the title. */
  readonly command?: string;
  readonly milestone?: Milestone;
}

/** Returns whether the full course is listed, which it always is during a search. */
export function isAllShown(
  { showsAll: all, search }: HomeState,
  { outline, progress }: ScreenContext,
): boolean {
  return search !== null || (all ?? showsAll(outline, progress));
}

/** What the list shows. An assignment takes the place of the core path. */
export type Listing = 'core-path' | 'milestones' | 'all';

export function getListing(state: HomeState, context: ScreenContext): Listing {
  if (isAllShown(state, context)) return 'all';
  const showsLater = state.isChoosing || followsLaterMilestones(context.outline, context.progress);
  return showsLater ? 'milestones' : 'core-path';
}

/** The number of goals that the home screen lists. */
const listedGoalCount = 3;

/** Returns a few goals, an outage and the project, or all for a search or a listing to filter. */
export function listedGoals(state: HomeState, context: ScreenContext): readonly Goal[] {
  if (state.search || !isAllShown(state, context)) return context.goals;
  return goalsFrom(context.goals, firstUnreachedIndex(context), findOfferedOutage(context));
}

const goalsFrom = memoizeLast((goals: readonly Goal[], start: number, outage: Goal | undefined) => {
  const next = goals.slice(0, start + listedGoalCount).slice(-listedGoalCount);
  return goals.filter((goal) => goal === outage || isProject(goal) || next.includes(goal));
});

/**
 * Returns the list's sections: the assignment or the path in its own order, or else every
 * component followed by the goals.
 */
export function getSections(
  { outline, goals, progress }: Pick<ScreenContext, 'outline' | 'goals' | 'progress'>,
  listing: Listing,
): Section[] {
  const entries = goals.map((goal): Entry => ({ kind: 'goal', id: goal.name, heart: false, goal }));
  const { assignment } = outline;
  if (listing === 'milestones') return wholePathSections({ outline, progress }, entries);
  if (listing === 'core-path' && assignment?.isActive)
    return [
      ...listLateWork(outline, progress).map((work) => ({
        title: escapeControlChars(work.heading),
        command: escapeControlChars(work.command),
        entries: work.items,
      })),
      {
        title: escapeControlChars(assignment.title),
        entries: listAssignedSteps(outline, progress),
      },
      {
        title: t('Goals for this assignment (no points)'),
        entries: entries.filter(({ id }) => assignment.goals?.includes(id)),
      },
    ].filter((section) => section.entries.length > 0);
  if (listing === 'core-path') return corePathSections(outline);
  return [
    ...outline.components.map(({ title, items }) => ({ title, entries: items })),
    ...[
      projectSection([], entries),
      { title: challengeWords.heading(), entries: challengeEntries(itemsOf(outline)) },
      {
        title: t('Hands-on goals with kubectl'),
        entries: entries.filter((each) => !isOutage(each) && each.id !== projectStep.id),
      },
      { title: t('Outages'), entries: entries.filter(isOutage) },
    ].filter((section) => section.entries.length > 0),
  ];
}

export function isOutage(entry: Entry): boolean {
  return entry.kind === 'goal' && entry.goal.kind === 'outage';
}

/** Starts with a row for each later milestone, and one for the core path until it's finished. */
function wholePathSections(
  { outline, progress }: Pick<ScreenContext, 'outline' | 'progress'>,
  goals: readonly Entry[],
): Section[] {
  const core = isPastCorePath(outline, progress) ? [] : [toCoreChoice(outline)];
  const choices = [...core, ...listLaterMilestones(outline)].map((each) =>
    toStep('milestone', each),
  );
  const toSection = (each: Milestone) => addOptionalRows(milestoneSection(each), each, goals);
  return [
    { title: t('Choose a milestone'), entries: choices },
    ...listCoreMilestones(outline).map(toSection),
    { title: t('After the core path'), entries: getRealApiserverLessons(outline) },
    ...listLaterMilestones(outline).map(toSection),
    projectSection(getProjectLessons(outline), goals),
    { title: t('Epilogue'), entries: getEpilogue(outline) },
  ].filter((section) => section.entries.length > 0);
}

function projectSection(lessons: readonly Entry[], goals: readonly Entry[]): Section {
  const entries = [...lessons, ...goals.filter(({ id }) => id === projectStep.id)];
  return { title: formatStepTitle(projectStep), entries };
}

/** Presents the whole core path as one milestone. */
function toCoreChoice(outline: ScreenContext['outline']): Milestone {
  return {
    ...listCoreMilestones(outline).at(-1)!,
    title: t('The core path'),
    summary: t('Follow one Pod through Kubernetes. The other milestones build on this.'),
    items: getCorePath(outline),
  };
}

function milestoneSection(milestone: Milestone): Section {
  const entries = [...milestone.items, toStep('checkpoint', milestone)];
  return { title: formatMilestoneTitle(milestone), entries, milestone };
}

function addOptionalRows(section: Section, { items }: Milestone, goals: readonly Entry[]): Section {
  const name = findOptionalGoal(items);
  const optional = [...goals.filter(({ id }) => id === name), ...challengeEntries(items)];
  return { ...section, entries: [...section.entries, ...optional] };
}

function challengeEntries(items: Milestone['items']): Entry[] {
  return listChallenges(items).map((each) => ({ ...each, kind: 'challenge', heart: false }));
}

function corePathSections(outline: ScreenContext['outline']): Section[] {
  const sections = listCoreMilestones(outline).map(milestoneSection);
  return sections.length > 0
    ? sections
    : [{ title: t('The core path'), entries: getCorePath(outline) }];
}

/**
 * Narrows the context to the listed lessons and exercises, so that the map and the time estimates
 * match the list.
 */
export function narrowToListed(state: HomeState, context: ScreenContext): ScreenContext {
  if (getListing(state, context) !== 'core-path') return context;
  const listed = getSections(context, 'core-path').flatMap(({ entries }) => entries);
  const components = context.outline.components.map((component) => ({
    ...component,
    items: component.items.filter((item) => listed.includes(item)),
  }));
  return { ...context, outline: { components, milestones: context.outline.milestones } };
}

/** Returns the id of an entry's component. A checkpoint shares that of its exercise. */
export function entryComponent(
  { kind, id }: Entry,
  outline: ScreenContext['outline'],
): string | undefined {
  if (kind === 'goal' || kind === 'challenge' || kind === 'milestone') return undefined;
  return componentOf(outline, { kind: kind === 'checkpoint' ? 'exercise' : kind, id })?.id;
}

export function entryTitle(entry: Entry): string {
  if (entry.kind === 'milestone') return entry.milestone.title;
  if (entry.kind === 'challenge') return entry.title;
  return entry.kind === 'goal' ? entry.goal.title : formatStepTitle(entry);
}

export function entryStatus(entry: Entry, { progress }: ScreenContext): ItemStatus {
  if (entry.kind === 'challenge') return hasWon(entry.id, progress) ? 'done' : 'open';
  if (entry.kind === 'milestone') {
    if (isMilestoneReached(entry.milestone, progress)) return 'done';
    const isStarted = entry.milestone.items.some(
      (item) => getItemStatus(item, progress) !== 'open',
    );
    return isStarted ? 'started' : 'open';
  }
  if (entry.kind === 'checkpoint') {
    const status = getCheckpointStatus(entry.milestone, progress);
    if (status === 'finished') return 'done';
    return status === 'skipped' ? 'open' : status;
  }
  return entry.kind === 'goal'
    ? goalItemStatus(entry.goal, progress)
    : getItemStatus(entry, progress);
}
