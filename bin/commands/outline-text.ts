import type { Paint } from '../../grader/index.ts';
import {
  assignmentLines,
  exerciseProgress,
  isDone,
  listMilestones,
  maxPoints,
  nextItem,
  type Outline,
  type OutlineItem,
  type Progress,
  scoreAssignment,
  scoreText,
  shortWay,
  type VerdictOf,
  wayText,
  words,
} from '../../learner/index.ts';
import { cutLine, makeVisible, plainText, span } from '../../text/index.ts';
import { findDueEnding } from '../built/built.ts';
import { builtWords } from '../built/wording.ts';

/** The whole course by components, or only the core path in its own order: what is done, what is next, how long the rest takes. */
export function outlineText(
  outline: Outline,
  progress: Progress,
  isWhole: boolean,
  paint: Paint,
  verdictOf: VerdictOf = () => null,
): string {
  const due = findDueEnding(outline, progress);
  const next = due ? undefined : nextItem(outline, progress);
  const mark = (item: OutlineItem) => markOf(item, progress, item === next, paint);
  const line = (item: OutlineItem) =>
    `${item.heart ? star : ' '} ${mark(item)}  ${item.id.padEnd(26)}  ${factsOf(item, progress)}${item === next ? paint('warning', '  <- next') : ''}`;
  const assigned = assignedLines(outline, progress, mark, verdictOf);
  const leads = outline.assignment?.leads;
  const parts = isWhole
    ? outline.components.map(({ title, items }) => [paint('strong', title), ...items.map(line)])
    : leads
      ? []
      : corePathLines(outline, mark, paint);
  const end = [
    `✓ done  > next${isWhole ? `  ${star} the core path, which builds a cluster's main components` : ''}`,
    ...(leads ? [] : [wayText(outline, progress)]),
    ...(due ? [`Next: ${builtWords.endingTitles[due]}. Run npx course launch to see it.`] : []),
    isWhole ? 'More practice: npx course cluster goal' : 'The full course: npx course list --all',
  ];
  return `${[...parts, assigned, end]
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

/** The core path, with a heading for each milestone. */
function corePathLines(
  outline: Outline,
  mark: (item: OutlineItem) => string,
  paint: Paint,
): string[][] {
  const path = shortWay(outline);
  const lines = shortLines(path, mark);
  const blocks = listMilestones(outline).map(({ number, title, items }) => [
    paint('strong', `Milestone ${number}: ${title}`),
    ...items.map((item) => lines[path.indexOf(item)]!),
  ]);
  return blocks.length > 0 ? blocks : [[paint('strong', 'The core path'), ...lines]];
}

/** How the assignment stands, and its rows as long as it leads the way. */
function assignedLines(
  outline: Outline,
  progress: Progress,
  mark: (item: OutlineItem) => string,
  verdictOf: VerdictOf,
): string[] {
  const { assignment } = outline;
  const [head, ...standing] = assignmentLines(outline, progress, verdictOf).map((text) =>
    makeVisible(text),
  );
  if (!assignment?.leads) return head ? [head, ...standing] : [];
  const { exercises } = scoreAssignment(assignment, verdictOf);
  const note = ({ kind, id }: OutlineItem) =>
    kind === 'exercise' ? scoreText(exercises.get(id)!) : undefined;
  const goals = (assignment.goals ?? []).map((name) => makeVisible(words.goal(name)));
  return [head!, ...shortLines(assignment.items, mark, note), ...goals, '', ...standing];
}

const star = '★';

/** A row for each item, which fits into 80 columns. A `note` takes the place of its title. */
function shortLines(
  items: readonly OutlineItem[],
  mark: (item: OutlineItem) => string,
  note?: (item: OutlineItem) => string | undefined,
): string[] {
  const widest = Math.max(...items.map(({ id }) => id.length));
  return items.map((item) => {
    const { title, minutes } = item.kind === 'lesson' ? item.lesson : item.exercise;
    const facts = `${item.id.padEnd(widest)}  ${String(minutes).padStart(2)} min  ${note?.(item) ?? title}`;
    return `${mark(item)}  ${plainText(cutLine([span(facts)], 80 - '✓ exercise  '.length))}`;
  });
}

function markOf(item: OutlineItem, progress: Progress, next: boolean, paint: Paint): string {
  const sign = isDone(item, progress) ? paint('good', '✓') : next ? paint('warning', '>') : '·';
  return `${sign} ${paint('quiet', item.kind.padEnd('exercise'.length))}`;
}

function factsOf(item: OutlineItem, progress: Progress): string {
  return item.kind === 'lesson' ? lessonFacts(item) : exerciseFacts(item, progress);
}

function lessonFacts({ lesson }: Extract<OutlineItem, { kind: 'lesson' }>): string {
  return `${lesson.title}, ${lesson.minutes} min`;
}

function exerciseFacts(
  { id, exercise }: Extract<OutlineItem, { kind: 'exercise' }>,
  progress: Progress,
): string {
  const { bestPoints, attempts } = exerciseProgress(progress, id);
  const score = attempts > 0 ? `, ${bestPoints} of ${maxPoints(exercise)} points` : '';
  return `${exercise.title}, ${exercise.difficulty}, ${exercise.minutes} min${score}`;
}
