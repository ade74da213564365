import type { Paint } from '../../grader/index.ts';
import { isDone, maxPoints, nextItem, type Outline, type OutlineItem } from '../content/outline.ts';
import { shortWay, wayText } from '../content/way-at-hand.ts';
import { exerciseProgress, type Progress } from '../learner/progress/progress-state.ts';

/** The whole course by components, or only the short way in its own order: what is done, what is next, how long the rest takes. */
export function outlineText(
  outline: Outline,
  progress: Progress,
  isWhole: boolean,
  paint: Paint,
): string {
  const next = nextItem(outline, progress);
  const line = (item: OutlineItem) => itemLine(item, progress, item === next, paint);
  const sections = isWhole
    ? outline.components
    : [{ title: 'The short way', items: shortWay(outline) }];
  const parts = sections.map(({ title, items }) =>
    [paint('strong', title), ...items.map(line)].join('\n'),
  );
  const end = [
    `✓ done  > next  ${star} the short way, which builds the main parts of a cluster`,
    wayText(outline, progress),
    isWhole ? 'More to do: npx course cluster goal' : 'The whole course: npx course list --all',
  ];
  return `${[...parts, end.join('\n')].join('\n\n')}\n`;
}

const star = '★';

function itemLine(item: OutlineItem, progress: Progress, next: boolean, paint: Paint): string {
  const done = isDone(item, progress);
  const sign = done ? paint('good', '✓') : next ? paint('warning', '>') : '·';
  const facts = item.kind === 'lesson' ? lessonFacts(item) : exerciseFacts(item, progress);
  const kind = item.kind === 'lesson' ? 'lesson  ' : 'exercise';
  return `${item.heart ? star : ' '} ${sign} ${paint('quiet', kind)}  ${item.id.padEnd(26)}  ${facts}${next ? paint('warning', '  <- next') : ''}`;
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
