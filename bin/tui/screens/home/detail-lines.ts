import { addGoalNotice, parseMarkdown, typesetAll } from '../../../../content/index.ts';
import { estimateMinutes, getExerciseSteps, translateStepTitle } from '../../../../grader/index.ts';
import {
  countQuestionsLeft,
  describeOpenStep,
  exerciseProgress,
  formatEarnedPoints,
  formatMinutes,
  formatStepTitle,
  getCheckpointMinutes,
  isExercise,
  isPassing,
  minutesLeft,
  nextStep,
  titleOf,
} from '../../../../learner/index.ts';
import { challengeWords, checkpointWords, findItem, hasWon } from '../../../../presenter/index.ts';
import {
  fitLine,
  indentLines,
  type Line,
  line,
  span,
  truncateAtWord,
  truncateLine,
  wrapLine,
} from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { difficultyLabel } from '../../components/item-labels.ts';
import type { ExerciseItem, Goal, OutlineItem } from '../../ports.ts';
import {
  componentOf,
  formatExerciseProgress,
  getTotals,
  isClusterPart,
  type ScreenContext,
} from '../../session/screen-context.ts';
import { formatGoalSummary } from '../goal/goal-state.ts';
import { messages as goalMessages } from '../goal/wording.ts';
import { getAssignmentScores } from './assignment-lines.ts';
import { type Entry, entryTitle } from './home-sections.ts';

/**
 * Renders the home screen's details for the selected lesson, exercise or goal (a kubectl task):
 * what it is, how long it takes and the learner's progress. `item.heart` marks the core path, which
 * is the essential subset of the course.
 */
export function detailLines(item: Entry, context: ScreenContext, width: number): Line[] {
  const metadata = formatMetadata(item, context);
  const head = [
    ...wrapLine([span(entryTitle(item), 'strong')], width),
    [
      span(
        item.heart && item.kind !== 'milestone'
          ? t('{metadata}, on the core path', { metadata })
          : metadata,
        'muted',
      ),
    ],
    [],
  ];
  if (item.kind === 'goal') return [...head, ...goalLines(item.goal, context, width)];
  if (item.kind === 'challenge')
    return [...head, ...wrapLine([span(challengeWords.about())], width)];
  if (item.kind === 'checkpoint' || item.kind === 'milestone') {
    const exercises = item.kind === 'milestone' ? item.milestone.items.filter(isExercise) : [];
    return [
      ...head,
      ...wrapLine([span(summaryOf(item, context))], width),
      ...(exercises.length > 0 ? [[]] : []),
      ...exercises.flatMap((each) => wrapLine([span(`· ${titleOf(each)}`, 'muted')], width)),
    ];
  }
  const componentProgress = componentProgressLines(item, context, width);
  if (item.kind === 'lesson')
    return [...head, ...wrapLine([span(item.lesson.summary)], width), ...componentProgress];
  const rows = exerciseRows(item, context);
  return [
    ...head,
    ...rows.flatMap(([label, text]) => labelText(label, text, width)),
    ...componentProgress,
  ];
}

function goalLines(goal: Goal, context: ScreenContext, width: number): Line[] {
  const task = typesetAll(parseMarkdown(addGoalNotice(goal, goal.task)), { ...context, width });
  return [...wrapLine([span(t(goalMessages.onMap), 'muted')], width), [], ...task];
}

/** Renders the progress of the item's component, and the key that shows more. */
function componentProgressLines(item: OutlineItem, context: ScreenContext, width: number): Line[] {
  const component = componentOf(context.outline, item);
  const { passed, exercises } = getTotals(component?.items ?? [], context.progress);
  if (!component || exercises === 0) return [];
  const minutes = minutesLeft(component.items, context.progress);
  const values = { title: component.title, passed, exercises, time: formatMinutes(minutes) };
  const text =
    minutes > 0
      ? t('{title}: {passed} of {exercises} built, about {time} left (i)', values)
      : t('{title}: {passed} of {exercises} built (i)', values);
  return [[], ...wrapLine([span(text, 'muted')], width)];
}

/** Renders the details of the selected item in two lines. */
export function shortDetailLines(item: Entry, context: ScreenContext, width: number): Line[] {
  const metadata = span(`  ${formatMetadata(item, context)}`, 'muted');
  const summary = summaryOf(item, context);
  return [
    truncateLine([span(entryTitle(item), 'strong'), metadata], width),
    truncateAtWord([span(summary)], width),
  ];
}

function summaryOf(item: Entry, context: ScreenContext): string {
  if (item.kind === 'goal') return t(goalMessages.onMap);
  if (item.kind === 'challenge') return challengeWords.about();
  if (item.kind === 'checkpoint')
    return checkpointWords.about(countQuestionsLeft(item, context.progress));
  if (item.kind === 'milestone') return item.milestone.summary ?? '';
  return item.kind === 'lesson' ? item.lesson.summary : formatStatus(item, context);
}

/** Names the next step in a few words. */
export function nextLine(context: ScreenContext): Line {
  const { outline, progress } = context;
  const next = nextStep(outline, progress);
  if (!next) return [span(t('all done'), 'pass')];
  return [span(t('next: '), 'muted'), span(formatStepTitle(next), 'accent'), span(' (c)', 'muted')];
}

function formatMetadata(item: Entry, { progress }: ScreenContext): string {
  if (item.kind === 'goal') return formatGoalSummary(item.goal, progress);
  if (item.kind === 'challenge') return challengeWords.status(hasWon(item.id, progress));
  if (item.kind === 'checkpoint')
    return t('optional, about {minutes} minutes', {
      minutes: getCheckpointMinutes(item.milestone),
    });
  if (item.kind === 'milestone')
    return item.heart
      ? t('start here')
      : t('milestone {number}', { number: item.milestone.number });
  if (item.kind === 'lesson')
    return t('lesson, {minutes} minutes', { minutes: item.lesson.minutes });
  return t('exercise, {difficulty}, about {minutes} minutes', {
    difficulty: difficultyLabel(item.exercise.difficulty),
    minutes: item.exercise.minutes,
  });
}

function exerciseRows(item: ExerciseItem, context: ScreenContext): [string, string][] {
  const { exercise } = item;
  const lesson = findItem(context.outline, { kind: 'lesson', id: exercise.lesson });
  const steps = getExerciseSteps(exercise).map(
    ({ title, groups }) =>
      `${translateStepTitle(title)} ${formatMinutes(estimateMinutes(exercise, groups))}`,
  );
  const score = getAssignmentScores(context)?.exercises.get(exercise.id);
  return [
    [t('detail::your file'), exercise.file],
    [t('detail::status'), formatStatus(item, context)],
    [t('detail::taught in'), lesson ? titleOf(lesson) : exercise.lesson],
    score
      ? [t('detail::points'), t('{points} in your assignment', { points: score.worth })]
      : [t('detail::steps'), steps.join(' · ')],
  ];
}

function formatStatus(item: ExerciseItem, context: ScreenContext): string {
  const { exercise } = item;
  if (isPassing(context.progress, exercise.id))
    return isClusterPart(exercise.id, context)
      ? t('passed, and now part of your cluster')
      : t('status::passed');
  const { status } = exerciseProgress(context.progress, exercise.id);
  if (status === 'none') return t('status::not started');
  const score = getAssignmentScores(context)?.exercises.get(exercise.id);
  const done = score
    ? formatEarnedPoints(score)
    : formatExerciseProgress(exercise, context.progress);
  const step = describeOpenStep(item, context.progress);
  return step ? t('{done}. Next: {step}.', { done, step }) : done;
}

const labelWidth = 11;

function labelText(label: string, text: string, width: number): Line[] {
  const lines = wrapLine([span(text)], width - labelWidth);
  return indentLines(lines, fitLine(line(label, 'muted'), labelWidth));
}
