import { isMilestoneReached, minutesOf, scoreText } from '../../../../learner/index.ts';
import {
  cutLine,
  fillLine,
  foldForSearch,
  type Line,
  lineWidth,
  meaning,
  pickable,
  span,
  spreadLine,
} from '../../../../text/index.ts';
import { corePathSymbol, statusLabel, statusSymbol } from '../../components/symbols.ts';
import { componentOf, type ScreenContext, standingText } from '../../session/world.ts';
import { rememberLast } from '../../text/remember-last.ts';
import { markMatches } from '../../text/search.ts';
import { formatReachedCount } from '../goal/goal-state.ts';
import { getAssignmentScores } from './assignment-lines.ts';
import { homeLayout } from './home-layout.ts';
import {
  type Entry,
  entryStanding,
  entryTitle,
  isAllShown,
  listedGoals,
  type Section,
  sectionsOf,
} from './home-sections.ts';
import { type HomeList, type HomeState, selectedIndex } from './home-state.ts';
import { partNames } from './parts.ts';

/** Where every entry stands in the list. A section has a title line, and a line of air above it. */
export function homeList(state: HomeState, context: ScreenContext): HomeList<Entry> {
  const { outline, size, spoken } = context;
  return layOutList(outline, listedGoals(state, context), size, spoken, isAllShown(state, context));
}

const layOutList = rememberLast(
  (
    outline: ScreenContext['outline'],
    goals: ScreenContext['goals'],
    size: ScreenContext['size'],
    spoken: boolean,
    all: boolean,
  ): HomeList<Entry> => {
    const items: HomeList<Entry>['items'][number][] = [];
    let line = 0;
    for (const { title, entries } of sectionsOf({ outline, goals }, all)) {
      line += line === 0 ? 1 : 2;
      for (const item of entries) {
        const words = foldForSearch(`${entryTitle(item)} ${title} ${item.id}`);
        const component = item.kind === 'goal' ? title : componentOf(outline, item)!.id;
        items.push({ item, component, line, words });
        line += 1;
      }
    }
    return { items, length: line, height: listHeight({ size, spoken }) };
  },
);

function listHeight(context: Pick<ScreenContext, 'size' | 'spoken'>): number {
  const { shape, list } = homeLayout(context);
  return shape === 'small' ? list.height : list.height - 2;
}

/** The selected entry itself. */
export function selectedEntry(state: HomeState, context: ScreenContext): Entry | undefined {
  const list = homeList(state, context);
  return list.items[selectedIndex(state, list)]?.item;
}

/** What all rows of one picture have in common. */
interface Rows {
  readonly world: ScreenContext;
  readonly width: number;
  readonly all: boolean;
  readonly query: string;
  readonly selected: Entry | undefined;
}

/** The visible part of the list. */
export function listLines(state: HomeState, context: ScreenContext, width: number): Line[] {
  const all = isAllShown(state, context);
  const query = state.search?.query ?? '';
  const rows = { world: context, width, all, query, selected: selectedEntry(state, context) };
  return sectionsOf({ ...context, goals: listedGoals(state, context) }, all)
    .flatMap((section, index): Line[] => [
      ...(index > 0 ? [[]] : []),
      sectionLine(section, rows),
      ...section.entries.map((entry) =>
        pickable(entryLine(entry, rows), 'row', `${entry.kind} ${entry.id}`, 'enter'),
      ),
    ])
    .slice(state.top, state.top + listHeight(context));
}

function sectionLine(
  { title, entries, milestone }: Section,
  { world: context, width, all }: Rows,
): Line {
  if (milestone && isMilestoneReached(milestone, context.progress))
    return spreadLine([span(title, 'heading')], [span('✓ reached', 'pass')], width);
  const tasks = entries.filter(({ kind }) => kind !== 'lesson');
  const done = tasks.filter((task) => entryStanding(task, context) === 'done').length;
  const count =
    tasks[0]?.kind === 'goal' ? formatReachedCount(context) : `${done} of ${tasks.length} built`;
  const note = all && tasks.length > 0 ? [span(count, 'muted')] : [];
  return spreadLine([span(title, 'heading')], note, width);
}

function entryLine(entry: Entry, rows: Rows): Line {
  const { selected, query, width } = rows;
  const isSelected = selected?.kind === entry.kind && selected.id === entry.id;
  const title = [span(entryTitle(entry), ...(isSelected ? ['strong' as const] : []))];
  const left = [
    span(isSelected ? '▸ ' : '  ', 'accent'),
    ...marksOf(entry, rows),
    ...markMatches(title, query),
  ];
  const note = [span(noteOf(entry, rows), 'muted')];
  const fits = (line: Line) => lineWidth(line) + lineWidth(note) + 2 <= width;
  // Where room is short, the title comes first: the lines about the selected entry tell the rest.
  const fitting = [[...left, ...partOf(entry, rows)], left].find(fits);
  const row = fitting ? spreadLine(fitting, note, width) : cutLine(left, width);
  return isSelected ? meaning(fillLine(row, width), 'selected') : row;
}

/** A narrower list keeps its room for the titles. */
const roomyWidth = 56;
const kindWidth = 'exercise'.length;

/** How far it is as a sign, and what it is as a word. Those who listen get only words. */
function marksOf(entry: Entry, { world: context, all }: Rows): Line {
  const standing = entryStanding(entry, context);
  const isStarred = all && entry.heart;
  if (context.spoken)
    return [span(`${isStarred ? 'core path, ' : ''}${entry.kind}, ${statusLabel(standing)}: `)];
  return [
    ...(all ? [span(isStarred ? `${corePathSymbol.symbol} ` : '  ', corePathSymbol.style)] : []),
    statusSymbol(standing),
    span(` ${entry.kind.padEnd(kindWidth)}  `, entry.kind === 'lesson' ? 'muted' : 'accent'),
  ];
}

/** The core path has no heading for each part of the cluster, so its exercises name theirs. */
function partOf(entry: Entry, { all, width }: Rows): Line {
  const name =
    !all && width >= roomyWidth && entry.kind === 'exercise' && partNames[entry.exercise.component];
  return name ? [span(`  (${name})`, 'muted')] : [];
}

function noteOf(entry: Entry, { world: context, width }: Rows): string {
  if (entry.kind === 'goal') return entry.goal.level;
  const score = entry.kind === 'exercise' && getAssignmentScores(context)?.exercises.get(entry.id);
  if (score) return scoreText(score);
  if (entry.kind === 'lesson' || entryStanding(entry, context) === 'open')
    return width >= roomyWidth ? `${minutesOf(entry)} min` : '';
  return standingText(entry.exercise, context.progress);
}
