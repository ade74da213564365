import { scoreText, titleOf } from '../../../../learner/index.ts';
import {
  clickable,
  fillBlock,
  fillLine,
  inPane,
  type Line,
  lineWidth,
  pickable,
  span,
} from '../../../../text/index.ts';
import { panel, setSideBySide } from '../../components/panel.ts';
import { searchLine } from '../../components/search-line.ts';
import {
  componentOf,
  exerciseProgress,
  exercisesOf,
  isRead,
  maxPoints,
  neighborOf,
  type World,
} from '../../session/world.ts';
import { percent, topOf, visibleLines } from '../../text/page.ts';
import { markLines, matchesIn } from '../../text/search.ts';
import { scoresOf } from '../home/assignment-lines.ts';
import { completedLine } from '../part/completed.ts';
import type { Picture } from '../screen.ts';
import { type LessonLayout, lessonLayout, outlineGap } from './lesson-layout.ts';
import { type LessonPage, lessonPage } from './lesson-page.ts';
import { isAtEnd, type LessonState, questions } from './lesson-state.ts';
import { rightAnswers } from './quiz-state.ts';
import { termLines, termsInView } from './terms.ts';

/** How a lesson looks: its text, and where there is room an outline beside it. */
export const lessonPicture: Picture<LessonState> = {
  header: drawHeader,
  status: drawStatus,
  body: drawBody,
};

/** Which lesson, and how far it is read. */
function drawHeader(state: LessonState, world: World): readonly [Line, Line] {
  const component = componentOf(world.outline, { kind: 'lesson', id: state.id });
  const page = lessonPage(state, world);
  return [
    [span(`${component?.title ?? ''} › `, 'muted'), span(state.lesson?.title ?? '', 'title')],
    [
      ...(isRead(world.progress, state.id) ? [span('✓ read', 'pass'), span('  ')] : []),
      span(`${percent(page, topOf(state.position, page))}%`, 'muted'),
    ],
  ];
}

/** What comes next, and what the search is doing. Only a search that is being typed has the line for itself. */
function drawStatus(state: LessonState, world: World): Line {
  const page = lessonPage(state, world);
  const { search } = state;
  const found = search ? searchLine(search, matchesIn(page.lines, search.query).length) : [];
  const next = completedLine(world) ?? (isAtEnd(state, page) ? nextStep(state, world) : []);
  if (search?.typing || next.length === 0) return found;
  return search ? [...next, span('   '), ...found] : next;
}

/** What comes behind this lesson, for a reader who has come to its end. */
function nextStep(state: LessonState, world: World): Line {
  const next = neighborOf(world, { kind: 'lesson', id: state.id }, 1);
  return next ? clickable([span(`Next: ${titleOf(next)} (press ])`, 'muted')], { key: ']' }) : [];
}

function drawBody(state: LessonState, world: World): Line[] {
  const layout = lessonLayout(world);
  const page = lessonPage(state, world);
  const top = topOf(state.position, page);
  const query = state.search?.query ?? '';
  const rows = markLines(visibleLines(page, top), query);
  const text = [[], ...withTerms(rows, state, page, world)];
  const { outlineWidth, height } = layout;
  const outline = outlineWidth > 0 ? outlineLines(state, page, top, world, outlineWidth) : [];
  const margin = fillBlock([], layout.margin, height + 1);
  const lines = setSideBySide(
    margin,
    margin.map((_, row) => setBeside(text[row] ?? [], outline[row] ?? [], layout)),
  );
  return inPane(lines, 'text');
}

/** A row of the text with one of the outline; a wide command covers the outline. */
function setBeside(
  row: Line,
  beside: Line,
  { textWidth, commandWidth, outlineWidth }: LessonLayout,
): Line {
  if (lineWidth(row) > textWidth || outlineWidth === 0) return fillLine(row, commandWidth);
  return [...fillLine(row, textWidth + outlineGap), ...fillLine(beside, outlineWidth)];
}

/** The explained terms cover the end of the visible text. */
function withTerms(
  rows: readonly Line[],
  state: LessonState,
  page: LessonPage,
  world: World,
): readonly Line[] {
  if (!state.terms) return rows;
  const { textWidth, height } = lessonLayout(world);
  const lines = termLines(termsInView(page, state, world), textWidth - 4);
  const box = panel({
    spoken: world.spoken,
    title: [span(state.terms === true ? 'Terms on screen' : 'Glossary', 'strong')],
    lines,
    width: textWidth,
    height: Math.min(lines.length + 2, height),
    focused: true,
  });
  const kept = Array.from({ length: height - box.length }, (_, row) => rows[row] ?? []);
  return [...kept, ...box];
}

function outlineLines(
  state: LessonState,
  page: LessonPage,
  top: number,
  world: World,
  width: number,
): Line[] {
  const eye = percent(page, top) === 100 ? page.lines.length : top + Math.floor(page.height / 3);
  const here = page.sections.findLastIndex((section) => section.start <= eye);
  return [
    [],
    [span('In this lesson', 'muted')],
    [],
    ...page.sections.map((section, index) =>
      pickable(
        fillLine(
          index === here
            ? [span('▸ ', 'accent'), span(section.title, 'strong')]
            : [span('  '), span(section.title, 'muted')],
          width,
        ),
        'section',
        section.start,
      ),
    ),
    ...quizLines(state),
    ...exerciseLines(state, world),
  ];
}

function quizLines(state: LessonState): Line[] {
  const all = questions(state);
  if (all.length === 0) return [];
  const right = rightAnswers(all, state.quiz);
  return [[], [span('Quiz', 'muted')], [], [span(`  ${right} of ${all.length} correct`)]];
}

function exerciseLines(state: LessonState, world: World): Line[] {
  const exercises = exercisesOf(world.outline, state.id);
  if (exercises.length === 0) return [];
  const lines = exercises.map((exercise) => {
    const { bestPoints } = exerciseProgress(world.progress, exercise.id);
    const score = scoresOf(world)?.exercises.get(exercise.id) ?? {
      earned: bestPoints,
      worth: maxPoints(exercise),
    };
    return [span('  '), span(exercise.title), span(`  ${scoreText(score)}`, 'muted')];
  });
  return [[], [span('Exercise', 'muted')], [], ...lines];
}
