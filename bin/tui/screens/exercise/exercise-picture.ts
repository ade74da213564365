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
import { joinHorizontally, panel, panelBorder } from '../../components/panel.ts';
import { scrollIndicators } from '../../components/scroll-indicators.ts';
import { searchLine } from '../../components/search-line.ts';
import type { ResultRecord } from '../../ports.ts';
import {
  componentOf,
  exerciseProgress,
  lookUpExercise,
  neighborOf,
  type ScreenContext,
} from '../../session/world.ts';
import { clampTop, topOf, visibleLines } from '../../text/page.ts';
import { markLines, matchesIn } from '../../text/search.ts';
import { completedLine } from '../part/completed.ts';
import type { ScreenView } from '../screen.ts';
import { exerciseLayout, panelInnerWidth } from './exercise-layout.ts';
import { exercisePages } from './exercise-pages.ts';
import type { ExercisePages, ExerciseState, Sheet } from './exercise-state.ts';
import { fileAddress } from './file-address.ts';
import { rungsOf } from './sheet-blocks.ts';
import { type FoldPage, failuresBelow } from './verdict/fold-page.ts';
import { signOfRecord } from './verdict/record-sign.ts';
import { warmUpLines } from './warm-up-lines.ts';
import { words } from './wording.ts';

/** How an exercise looks: brief and verdict, side by side where there is room; a sheet lies over both. */
export const exercisePicture: ScreenView<ExerciseState> = {
  header: drawHeader,
  status: (state, context) => completedLine(context) ?? drawStatus(state, context),
  body: drawBody,
};

/** Which exercise, and where its file is. */
function drawHeader(state: ExerciseState, context: ScreenContext): readonly [Line, Line] {
  const component = componentOf(context.outline, { kind: 'exercise', id: state.id });
  const exercise = lookUpExercise(context.outline, state.id);
  const title = [
    span(`${component?.title ?? ''} › `, 'muted'),
    span(exercise?.title ?? state.id, 'title'),
    span(exercise ? `  ${exercise.difficulty}, ${exercise.minutes} minutes` : '', 'muted'),
  ];
  return [title, exercise ? [fileSpan(exercise.file, context)] : []];
}

function fileSpan(file: string, context: ScreenContext): Span {
  return { text: file, as: ['link'], href: fileAddress(context.pathOf(file)) };
}

/** Trouble of ours, and what comes after a pass. */
function drawStatus(state: ExerciseState, context: ScreenContext): Line {
  if (state.confirming) return [span(words.confirmReset, 'warning')];
  if (state.trouble) return [span(state.trouble, 'warning')];
  if (state.unseen && state.record) return unseenLine(state.record, context);
  const { search } = state.reading;
  if (search && (search.typing || state.record?.status !== 'passed'))
    return searchLine(
      search,
      matchesIn(exercisePages(state, context).brief.lines, search.query).length,
    );
  const next = neighborOf(context, { kind: 'exercise', id: state.id }, 1);
  if (state.record?.status === 'passed') {
    const isAssigned = assignedWay(context.outline).some(({ id }) => id === state.id);
    if (isAssigned && isReadyToHandIn(context.outline, context.progress))
      return [span(assignmentWords.handIn, 'pass')];
    return next ? clickable([span(words.next(titleOf(next)), 'muted')], { key: ']' }) : [];
  }
  return state.sheet ? [] : howToEdit(state, context);
}

/** Where the file is and that saving it is enough, as fully as has room. */
function howToEdit({ id }: ExerciseState, context: ScreenContext): Line {
  const exercise = lookUpExercise(context.outline, id);
  if (!exercise) return [];
  const texts = context.isEditorEmbedded
    ? words.howToEditBeside
    : words.howToEdit(exercise.file, context.editor());
  const fitting = texts.find((text) => text.length <= context.size.columns - 2);
  return [span(fitting ?? texts.at(-1)!, 'muted')];
}

/** A verdict that came while a sheet lies over it. */
function unseenLine(record: ResultRecord, { outline }: ScreenContext): Line {
  const [sign, look] = signOfRecord(record);
  return [
    span(`${sign} `, look),
    span(words.gradedMeanwhile(scoreText(scoreRecord(outline, record)))),
  ];
}

function drawBody(state: ExerciseState, context: ScreenContext): Line[] {
  const layout = exerciseLayout(context);
  const pages = exercisePages(state, context);
  const sheet = state.sheet ? sheetPanel(state, state.sheet, pages, context) : [];
  if (sheet.length >= layout.height || (state.sheet && context.spoken)) return sheet;
  const brief = () => inPane(briefPanel(state, pages, context), 'brief');
  const verdict = () => inPane(verdictPanel(state, pages, context), 'verdict');
  const under = layout.both
    ? joinHorizontally(brief(), fillBlock([], 1, layout.height), verdict())
    : state.pane === 'brief'
      ? brief()
      : verdict();
  return [...under.slice(0, layout.height - sheet.length), ...sheet];
}

function briefPanel(
  state: ExerciseState,
  { brief }: ExercisePages,
  context: ScreenContext,
): Line[] {
  const layout = exerciseLayout(context);
  const top = topOf(state.reading.position, brief);
  const query = state.reading.search?.query ?? '';
  return panel({
    spoken: context.spoken,
    title: tabs(state, 'Brief', context),
    ...scrollIndicators(brief, top, context.spoken),
    lines: markLines(visibleLines(brief, top), query),
    width: layout.brief,
    height: layout.height,
    focused: state.pane === 'brief',
  });
}

function verdictPanel(
  state: ExerciseState,
  { verdict }: ExercisePages,
  context: ScreenContext,
): Line[] {
  const layout = exerciseLayout(context);
  return panel({
    spoken: context.spoken,
    title: tabs(state, 'Verdict', context),
    ...verdictEdges(state, verdict, context),
    lines: state.record
      ? [
          ...foldLines(state, verdict, panelInnerWidth(layout.verdict), context),
          ...footLines(verdict, context),
        ]
      : notGraded(state, context, panelInnerWidth(layout.verdict)),
    width: layout.verdict,
    height: layout.height,
    focused: state.pane === 'verdict',
  });
}

/** Where only one panel has room, its title names both. */
function tabs(state: ExerciseState, title: 'Brief' | 'Verdict', context: ScreenContext): Line {
  if (exerciseLayout(context).both)
    return [span(title, 'strong'), ...(title === 'Verdict' ? badge(state, title, context) : [])];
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
    ...(grading ? [span(` ${words.grading}`, 'accent')] : badge(state, title, context)),
  ];
}

/** The score, which stands only here. Above the brief, it also tells what the verdict says of the steps. */
function badge(
  { record, steps }: ExerciseState,
  above: 'Brief' | 'Verdict',
  { outline }: ScreenContext,
): Line {
  if (!record) return [];
  const [sign, look] = signOfRecord(record, steps);
  if (record.tests.length === 0) return [span(` ${sign} ${words.noTestRan}`, look)];
  const { earned, worth } = scoreRecord(outline, record);
  const points = span(` ${sign} ${earned} of ${worth}`, look);
  if (above === 'Verdict') return [points, span(' points', look)];
  const work = steps.filter(({ state }) => state === 'works').length;
  if (work === 0 || work === steps.length) return [points];
  return [points, span(`, ${words.stepsWork(work, steps.length)}`, 'pass')];
}

function notGraded(state: ExerciseState, context: ScreenContext, width: number): Line[] {
  const exercise = lookUpExercise(context.outline, state.id);
  const start = words.howToStart(exercise?.file ?? 'your file', context.editor());
  const how = words.withKey(start, context.isTyping);
  const assignment = findAssignmentOf(context.outline, state.id);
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
  { spoken }: ScreenContext,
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
function footLines({ lines, height, foot }: FoldPage, { spoken }: ScreenContext): Line[] {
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
function verdictEdges(
  { id, grading, folds, record }: ExerciseState,
  page: FoldPage,
  context: ScreenContext,
) {
  const { note: above, below } = scrollIndicators(page, folds.top, context.spoken);
  const { attempts } = exerciseProgress(context.progress, id);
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
  context: ScreenContext,
): Line[] {
  const layout = exerciseLayout(context);
  const top = clampTop(state.sheetTop, page);
  return panel({
    spoken: context.spoken,
    title: [span(sheetTitle(sheet, state), 'strong')],
    ...scrollIndicators(page, top, context.spoken),
    lines: visibleLines(page, top),
    width: layout.overlay,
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
