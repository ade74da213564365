import {
  assignedWay,
  words as assignmentWords,
  findAssignmentOf,
  isReadyToHandIn,
  scoreRecord,
  scoreText,
  titleOf,
} from '../../../../learner/index.ts';
import {
  clickable,
  fillBlock,
  fillLine,
  indentLines,
  inPane,
  type Line,
  meaning,
  pickable,
  type Span,
  span,
  wrapLine,
} from '../../../../text/index.ts';
import { beyondEdges } from '../../components/beyond-edges.ts';
import { panel, panelBorder, setSideBySide } from '../../components/panel.ts';
import { searchLine } from '../../components/search-line.ts';
import type { ResultRecord } from '../../ports.ts';
import {
  componentOf,
  exerciseProgress,
  lookUpExercise,
  neighborOf,
  type World,
} from '../../session/world.ts';
import { clampTop, topOf, visibleLines } from '../../text/page.ts';
import { markLines, matchesIn } from '../../text/search.ts';
import { completedLine } from '../part/completed.ts';
import type { Picture } from '../screen.ts';
import { exerciseLayout, inner } from './exercise-layout.ts';
import { exercisePages } from './exercise-pages.ts';
import type { ExercisePages, ExerciseState, Sheet } from './exercise-state.ts';
import { fileAddress } from './file-address.ts';
import { rungsOf } from './sheet-blocks.ts';
import { type FoldPage, failuresBelow } from './verdict/fold-page.ts';
import { signOfRecord } from './verdict/record-sign.ts';
import { warmUpLines } from './warm-up-lines.ts';
import { words } from './wording.ts';

/** How an exercise looks: brief and verdict, side by side where there is room; a sheet lies over both. */
export const exercisePicture: Picture<ExerciseState> = {
  header: drawHeader,
  status: (state, world) => completedLine(world) ?? drawStatus(state, world),
  body: drawBody,
};

/** Which exercise, and where its file is. */
function drawHeader(state: ExerciseState, world: World): readonly [Line, Line] {
  const component = componentOf(world.outline, { kind: 'exercise', id: state.id });
  const exercise = lookUpExercise(world.outline, state.id);
  const title = [
    span(`${component?.title ?? ''} › `, 'muted'),
    span(exercise?.title ?? state.id, 'title'),
    span(exercise ? `  ${exercise.difficulty}, ${exercise.minutes} minutes` : '', 'muted'),
  ];
  return [title, exercise ? [fileSpan(exercise.file, world)] : []];
}

function fileSpan(file: string, world: World): Span {
  return { text: file, as: ['link'], href: fileAddress(world.pathOf(file)) };
}

/** Trouble of ours, and what comes after a pass. */
function drawStatus(state: ExerciseState, world: World): Line {
  if (state.confirming) return [span(words.confirmReset, 'warning')];
  if (state.trouble) return [span(state.trouble, 'warning')];
  if (state.unseen && state.record) return unseenLine(state.record, world);
  const { search } = state.reading;
  if (search && (search.typing || state.record?.status !== 'passed'))
    return searchLine(
      search,
      matchesIn(exercisePages(state, world).brief.lines, search.query).length,
    );
  const next = neighborOf(world, { kind: 'exercise', id: state.id }, 1);
  if (state.record?.status === 'passed') {
    const isAssigned = assignedWay(world.outline).some(({ id }) => id === state.id);
    if (isAssigned && isReadyToHandIn(world.outline, world.progress))
      return [span(assignmentWords.handIn, 'pass')];
    return next ? clickable([span(words.next(titleOf(next)), 'muted')], { key: ']' }) : [];
  }
  return state.sheet ? [] : howToEdit(state, world);
}

/** Where the file is and that saving it is enough, as fully as has room. */
function howToEdit({ id }: ExerciseState, world: World): Line {
  const exercise = lookUpExercise(world.outline, id);
  if (!exercise) return [];
  const texts = world.isEditorBeside
    ? words.howToEditBeside
    : words.howToEdit(exercise.file, world.editor());
  const fitting = texts.find((text) => text.length <= world.size.columns - 2);
  return [span(fitting ?? texts.at(-1)!, 'muted')];
}

/** A verdict that came while a sheet lies over it. */
function unseenLine(record: ResultRecord, { outline }: World): Line {
  const [sign, look] = signOfRecord(record);
  return [
    span(`${sign} `, look),
    span(words.gradedMeanwhile(scoreText(scoreRecord(outline, record)))),
  ];
}

function drawBody(state: ExerciseState, world: World): Line[] {
  const layout = exerciseLayout(world);
  const pages = exercisePages(state, world);
  const sheet = state.sheet ? sheetPanel(state, state.sheet, pages, world) : [];
  if (sheet.length >= layout.height || (state.sheet && world.spoken)) return sheet;
  const brief = () => inPane(briefPanel(state, pages, world), 'brief');
  const verdict = () => inPane(verdictPanel(state, pages, world), 'verdict');
  const under = layout.both
    ? setSideBySide(brief(), fillBlock([], 1, layout.height), verdict())
    : state.pane === 'brief'
      ? brief()
      : verdict();
  return [...under.slice(0, layout.height - sheet.length), ...sheet];
}

function briefPanel(state: ExerciseState, { brief }: ExercisePages, world: World): Line[] {
  const layout = exerciseLayout(world);
  const top = topOf(state.reading.position, brief);
  const query = state.reading.search?.query ?? '';
  return panel({
    spoken: world.spoken,
    title: tabs(state, 'Brief', world),
    ...beyondEdges(brief, top, world.spoken),
    lines: markLines(visibleLines(brief, top), query),
    width: layout.brief,
    height: layout.height,
    focused: state.pane === 'brief',
  });
}

function verdictPanel(state: ExerciseState, { verdict }: ExercisePages, world: World): Line[] {
  const layout = exerciseLayout(world);
  return panel({
    spoken: world.spoken,
    title: tabs(state, 'Verdict', world),
    ...verdictEdges(state, verdict, world),
    lines: state.record
      ? [...foldLines(state, verdict, inner(layout.verdict), world), ...footLines(verdict, world)]
      : notGraded(state, world, inner(layout.verdict)),
    width: layout.verdict,
    height: layout.height,
    focused: state.pane === 'verdict',
  });
}

/** Where only one panel has room, its title names both. */
function tabs(state: ExerciseState, title: 'Brief' | 'Verdict', world: World): Line {
  if (exerciseLayout(world).both)
    return [span(title, 'strong'), ...(title === 'Verdict' ? badge(state, title, world) : [])];
  const tab = (name: 'Brief' | 'Verdict') =>
    pickable(
      [name === title ? span(`[${name}]`, 'strong') : span(` ${name} `, 'muted')],
      'tab',
      name.toLowerCase(),
    );
  const grading = title === 'Brief' && state.grading === 'slow';
  return [
    ...tab('Brief'),
    span(' '),
    ...tab('Verdict'),
    ...(grading ? [span(` ${words.grading}`, 'accent')] : badge(state, title, world)),
  ];
}

/** The score, which stands only here. Above the brief, it also tells what the verdict says of the steps. */
function badge(
  { record, steps }: ExerciseState,
  above: 'Brief' | 'Verdict',
  { outline }: World,
): Line {
  if (!record) return [];
  const [sign, look] = signOfRecord(record, steps);
  if (record.tests.length === 0) return [span(` ${sign} ${words.noTestRan}`, look)];
  const { earned, worth } = scoreRecord(outline, record);
  const points = span(` ${sign} ${earned} of ${worth}`, look);
  if (above === 'Verdict') return [points, span(' points', look)];
  const work = steps.filter(({ standing }) => standing === 'works').length;
  if (work === 0 || work === steps.length) return [points];
  return [points, span(`, ${words.stepsWork(work, steps.length)}`, 'pass')];
}

function notGraded(state: ExerciseState, world: World, width: number): Line[] {
  const exercise = lookUpExercise(world.outline, state.id);
  const start = words.howToStart(exercise?.file ?? 'your file', world.editor());
  const how = words.withKey(start, world.isTyping);
  const assignment = findAssignmentOf(world.outline, state.id);
  const picture = state.picture ? warmUpLines(state.picture, width) : [];
  return [
    ...picture,
    ...(picture.length > 0 ? [] : [[span(words.notBegun, 'strong')], []]),
    ...wrapLine([span(how)], width),
    [],
    ...(exercise ? goalLines(exercise.points, !assignment) : []),
    ...(assignment
      ? [[], ...wrapLine([span(assignmentWords.counts[assignment.count], 'muted')], width)]
      : []),
  ];
}

/** What the tests will look at, group by group. */
function goalLines(points: Readonly<Record<string, number>>, showsPoints: boolean): Line[] {
  const titles = Object.keys(points);
  const column = Math.max(...titles.map((title) => title.length));
  return titles.map((title) => [
    span('○ ', 'muted'),
    span(title.padEnd(column)),
    ...(showsPoints ? [span(`  ${String(points[title]).padStart(3)} points`, 'muted')] : []),
  ]);
}

/** The visible remarks, a bar beside the selected one; its first line is marked as well. */
function foldLines(
  { folds, pane }: ExerciseState,
  page: FoldPage,
  width: number,
  { spoken }: World,
): Line[] {
  const top = clampTop(folds.top, page);
  const selected = pane === 'verdict' ? page.folds.find(({ id }) => id === folds.selected) : null;
  return page.lines.slice(top, top + page.height).map((row, index) => {
    const at = top + index;
    const first = at === selected?.start;
    const inside = selected && at >= selected.start && at < selected.end && row.length > 0;
    if (spoken) return spokenRow(row, first);
    const filled = fillLine([span(inside ? '┃ ' : '  ', 'focus'), ...row], width);
    const line = first ? meaning(filled, 'selected') : filled;
    const fold = page.folds.find(({ start, end }) => start <= at && at < end);
    return fold ? pickable(line, 'remark', fold.id, at === fold.start ? 'enter' : undefined) : line;
  });
}

/** The foot stays at the lower edge, also below a short verdict. */
function footLines({ lines, height, foot }: FoldPage, { spoken }: World): Line[] {
  if (spoken) return [...foot];
  const gap = Array.from({ length: Math.max(0, height - lines.length) }, (): Line => []);
  return [...gap, ...indentLines(foot, [span('─ ', 'border')])];
}

/** Who listens hears what is folded in a word: `▸` is read as what is selected. */
function spokenRow(row: Line, selected: boolean): Line {
  const words = row.map(foldSpoken);
  if (!selected) return words;
  return [span('▸ '), ...words.slice(words.findIndex(({ text }) => text.trim() !== ''))];
}

function foldSpoken(part: Span): Span {
  const said = { '▸ ': 'collapsed: ', '▾ ': '' }[part.text];
  return said === undefined ? part : { ...part, text: said };
}

/** How much of the verdict is not seen, and how many failures begin down there. The attempt tells that this save was graded, too. */
function verdictEdges({ id, grading, folds, record }: ExerciseState, page: FoldPage, world: World) {
  const { note: above, below } = beyondEdges(page, folds.top, world.spoken);
  const { attempts } = exerciseProgress(world.progress, id);
  const isCounted = record !== null && attempts > 0 && above.length === 0;
  const note = isCounted ? [span(words.attempt(attempts), 'muted')] : above;
  const failures = record ? failuresBelow(record, folds, page) : 0;
  return {
    note: grading === 'slow' ? [span(words.grading, 'accent')] : note,
    below: failures > 0 ? [...below, span(words.failuresBelow(failures), 'muted')] : below,
  };
}

function sheetPanel(
  state: ExerciseState,
  sheet: Sheet,
  { sheet: page }: ExercisePages,
  world: World,
): Line[] {
  const layout = exerciseLayout(world);
  const top = clampTop(state.sheetTop, page);
  return panel({
    spoken: world.spoken,
    title: [span(sheetTitle(sheet, state), 'strong')],
    ...beyondEdges(page, top, world.spoken),
    lines: visibleLines(page, top),
    width: layout.sheet,
    height: page.height + panelBorder.rows,
    focused: true,
  });
}

function sheetTitle(sheet: Sheet, { text }: ExerciseState): string {
  switch (sheet.kind) {
    case 'hints':
      return `Hints for “${sheet.group}”, ${sheet.rungs} of ${rungsOf(text, sheet.group).length}`;
    case 'term':
      return sheet.term;
    case 'diff':
      return sheet.against === 'stub' ? 'Your changes' : 'Your file compared with the solution';
    case 'solution':
      return 'Reference solution';
    case 'guide':
      return 'A guide to the real code';
    case 'trace':
      return words.replayOf(sheet.test.name);
  }
}
