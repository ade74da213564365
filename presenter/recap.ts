// What a learner sees first after a long break, and the wording around the recap's questions.
import type { LessonHead } from '../content/index.ts';
import {
  countQuestionsLeft,
  describeOpenStep,
  findMilestoneOf,
  formatPosition,
  formatStepTitle,
  getCheckpointStatus,
  isDone,
  isExercise,
  isMilestoneReached,
  isReached,
  itemsOf,
  listDone,
  listSteps,
  type Outline,
  type OutlineItem,
  type PathStep,
  type Progress,
  projectStep,
  type StepFilter,
  titleOf,
  toStep,
} from '../learner/index.ts';
import { joinSentences, plural, t } from '../text/messages.ts';
import { findItem } from './find-item.ts';

const longBreakMs = 7 * 24 * 60 * 60 * 1000;

/** The wording that every front end's recap shares. */
export const recapWords = {
  title: () => t('Welcome back'),
  offer: (count: number) =>
    count === 1
      ? t("Warm up with a question on what you've built")
      : t("Warm up with two questions on what you've built"),
  bugTitle: () => t('Which bug is this?'),
  takeaway: ({ title, summary }: Pick<LessonHead, 'title' | 'summary'>) =>
    t('From “{title}”: {summary}', { title, summary }),
};

/** Returns whether the learner has done something, but nothing in the week before `now`. */
export function isBackFromBreak(outline: Outline, progress: Progress, now: number): boolean {
  return (
    listDone(itemsOf(outline), progress).length > 0 && now - getActiveAt(progress) >= longBreakMs
  );
}

/** `visitedAt` isn't enough: earlier versions, other computers and plain commands don't set it. */
function getActiveAt(progress: Progress): number {
  const { visitedAt, changedAt, skipped, lessons, exercises, goals } = progress;
  const answers = Object.values(lessons).flatMap((lesson) => Object.values(lesson.answers));
  const times = [
    visitedAt,
    ...Object.values(changedAt ?? {}),
    ...Object.values(skipped ?? {}),
    ...Object.values(lessons).map(({ readAt }) => readAt),
    ...answers.flatMap(({ lastAt, reviewedAt }) => [lastAt, reviewedAt]),
    ...Object.values(exercises).map(({ firstPassedAt }) => firstPassedAt),
    ...Object.values(goals ?? {}).map(({ reachedAt }) => reachedAt),
  ];
  return Math.max(...times.map((time) => time ?? 0));
}

/** Says what the learner has built, where they stopped and what's next, in a line each. */
export function formatRecap(outline: Outline, progress: Progress, canOffer?: StepFilter): string[] {
  const [next] = listSteps(outline, progress, canOffer);
  return [
    describeBuilt(outline, progress),
    describeStop(outline, progress, next),
    next && t('Next: {title}', { title: formatPosition(next, progress) }),
  ].filter((text) => text !== undefined);
}

function describeBuilt(outline: Outline, progress: Progress): string | undefined {
  const passed = listDone(itemsOf(outline), progress).filter(isExercise);
  const latest = passed.at(-1);
  if (!latest) return undefined;
  const milestone = passed
    .map((item) => findMilestoneOf(outline, item))
    .findLast((each) => each && isMilestoneReached(each, progress));
  return joinSentences([
    milestone ? t("You've built everything for “{title}”.", { title: milestone.title }) : '',
    plural(
      'Your code passes {count} exercise, “{title}”.',
      'Your code passes {count} exercises, most recently “{title}”.',
      passed.length,
      { title: titleOf(latest) },
    ),
  ]);
}

function describeStop(outline: Outline, progress: Progress, next?: PathStep): string | undefined {
  const task = findInterrupted(outline, progress);
  if (task) return t('You stopped partway through “{title}”.', { title: formatStepTitle(task) });
  const { screen, id } = progress.place;
  const open =
    screen !== 'home' && id !== null ? { kind: screen, id } : findLastWork(outline, progress);
  const item = open && findItem(outline, open);
  if (!item) return undefined;
  const title = titleOf(item);
  // If this exercise is next, the following line names its step.
  const step = item !== next && describeOpenStep(item, progress);
  if (step) return t('You stopped in “{title}”, at {step}.', { title, step });
  return isDone(item, progress)
    ? t('You stopped after “{title}”.', { title })
    : t('You stopped partway through “{title}”.', { title });
}

/** Returns the exercise in progress, or else what the learner finished last. */
export function findLastWork(outline: Outline, progress: Progress): OutlineItem | undefined {
  const current = progress.current && findItem(outline, progress.current);
  return current && !isDone(current, progress)
    ? current
    : listDone(itemsOf(outline), progress).at(-1);
}

/** Returns the checkpoint or project that was open when the learner quit, unless it's over. */
export function findInterrupted({ milestones }: Outline, progress: Progress): PathStep | undefined {
  const { id, inCheckpoint } = progress.place;
  if (inCheckpoint && id === projectStep.id)
    return isReached({ name: id }, progress) ? undefined : projectStep;
  const milestone = milestones.find((each) => inCheckpoint && each.id === id);
  if (!milestone) return undefined;
  const isOver =
    getCheckpointStatus(milestone, progress) === 'finished' &&
    countQuestionsLeft(milestone, progress) === 0;
  return isOver ? undefined : toStep('checkpoint', milestone);
}
