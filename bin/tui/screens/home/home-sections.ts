import {
  listMilestones,
  type Milestone,
  shortWay,
  showsAll,
  titleOf,
  words,
} from '../../../../learner/index.ts';
import { makeVisible } from '../../../../text/index.ts';
import type { Goal, OutlineItem } from '../../ports.ts';
import { type ItemStatus, type ScreenContext, standingOf } from '../../session/world.ts';
import { rememberLast } from '../../text/remember-last.ts';
import { firstUnreachedIndex, goalItemStatus } from '../goal/goal-state.ts';
import type { HomeState } from './home-state.ts';

/** What a row of the list stands for. */
export type Entry =
  | OutlineItem
  | { readonly kind: 'goal'; readonly id: string; readonly heart: false; readonly goal: Goal };

/** Rows below a heading. */
export interface Section {
  readonly title: string;
  readonly entries: readonly Entry[];
  readonly milestone?: Milestone;
}

/** Does home show the whole course? A search looks everywhere. */
export function isAllShown(
  { all, search }: HomeState,
  { outline, progress }: ScreenContext,
): boolean {
  return search !== null || (all ?? showsAll(outline, progress));
}

/** So many goals stand on the map. */
const goalsOnMap = 3;

/** The goals that home lists: the next ones. A search and an assignment choose from all. */
export function listedGoals(state: HomeState, context: ScreenContext): readonly Goal[] {
  if (state.search || !isAllShown(state, context)) return context.goals;
  return goalsFrom(context.goals, firstUnreachedIndex(context));
}

const goalsFrom = rememberLast((goals: readonly Goal[], at: number) =>
  goals.slice(0, at + goalsOnMap).slice(-goalsOnMap),
);

/** The assignment or the core path in its own order, or each component and then the goals. */
export function sectionsOf(
  { outline, goals }: Pick<ScreenContext, 'outline' | 'goals'>,
  all: boolean,
): Section[] {
  const entries = goals.map((goal): Entry => ({ kind: 'goal', id: goal.name, heart: false, goal }));
  const { assignment } = outline;
  if (!all && assignment?.leads)
    return [
      { title: makeVisible(assignment.title), entries: assignment.items },
      { title: words.goals, entries: entries.filter(({ id }) => assignment.goals?.includes(id)) },
    ].filter((section) => section.entries.length > 0);
  if (!all) return corePathSections(outline);
  return [
    ...outline.components.map(({ title, items }) => ({ title, entries: items })),
    ...(entries.length > 0 ? [{ title: 'Hands-on goals with kubectl', entries }] : []),
  ];
}

function corePathSections(outline: ScreenContext['outline']): Section[] {
  const sections = listMilestones(outline).map((milestone) => ({
    title: `Milestone ${milestone.number}: ${milestone.title}`,
    entries: milestone.items,
    milestone,
  }));
  return sections.length > 0 ? sections : [{ title: 'The core path', entries: shortWay(outline) }];
}

/** The world with only those lessons and exercises that home shows, so that lamps and times count the same. */
export function shownWorld(state: HomeState, context: ScreenContext): ScreenContext {
  if (isAllShown(state, context)) return context;
  const shown = sectionsOf(context, false).flatMap(({ entries }) => entries);
  const components = context.outline.components.map((component) => ({
    ...component,
    items: component.items.filter((item) => shown.includes(item)),
  }));
  return { ...context, outline: { components } };
}

export function entryTitle(entry: Entry): string {
  return entry.kind === 'goal' ? entry.goal.title : titleOf(entry);
}

export function entryStanding(entry: Entry, { progress }: ScreenContext): ItemStatus {
  return entry.kind === 'goal' ? goalItemStatus(entry.goal, progress) : standingOf(entry, progress);
}
