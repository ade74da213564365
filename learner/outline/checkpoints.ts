// Each milestone ends with a checkpoint: a few questions from the lessons so far, then a goal that
// runs the learner's code. It's derived from the progress, and never blocks anything.
import type { Exercise } from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import { exerciseProgress } from '../progress/exercise-progress.ts';
import { getOwn, isRead, lessonProgress, type Progress } from '../progress/progress-state.ts';
import {
  findLastPassed,
  findMilestoneReachedBy,
  isMilestoneReached,
  listMilestones,
  type Milestone,
} from './milestones.ts';
import { getAssignedPath, getCorePath, type Outline } from './outline.ts';

/** About three minutes for the questions, and seven for the goal. */
export const checkpointMinutes = 10;

const questionCount = 3;

/** A quiz question, with the id of its lesson. */
export interface CheckpointQuestion {
  readonly lesson: string;
  readonly id: string;
  readonly choices: readonly { readonly correct: boolean }[];
}

export function formatCheckpointTitle({ number }: Pick<Milestone, 'number'>): string {
  return t('Checkpoint {number}', { number });
}

/**
 * Returns the milestone whose checkpoint comes next. That's only the case right after the pass that
 * reached it, so nobody is sent back to earlier ones. An assignment sets its own order.
 */
export function findDueCheckpoint(outline: Outline, progress: Progress): Milestone | undefined {
  const { current, seenEnd } = progress;
  if (current?.kind !== 'exercise' || seenEnd || getAssignedPath(outline).length > 0)
    return undefined;
  if (findLastPassed(getCorePath(outline), progress) !== current.id) return undefined;
  const milestone = findMilestoneReachedBy(outline, progress, current.id);
  return milestone && !exerciseProgress(progress, milestone.id).checkpoint ? milestone : undefined;
}

/**
 * Returns the ids of the lessons that a checkpoint asks about: its milestone's, and the earlier ones
 * except those that a learner who jumped ahead has yet to get to.
 */
export function listCheckpointLessons(
  outline: Outline,
  progress: Progress,
  { number }: Milestone,
): string[] {
  return listMilestones(outline)
    .slice(0, number)
    .flatMap((milestone) => {
      const isBehind = milestone.number === number || isMilestoneReached(milestone, progress);
      return milestone.items
        .filter(({ kind, id }) => kind === 'lesson' && (isBehind || isRead(progress, id)))
        .map(({ id }) => id);
    });
}

/**
 * Picks a checkpoint's questions: missed ones first, then skipped ones. Among equals, it prefers
 * different lessons, and then whatever has gone longest without a review. `questions` are in course
 * order, so they end with the lesson just finished. It gets the last place if it has none yet.
 */
export function pickQuestions<Question extends CheckpointQuestion>(
  questions: readonly Question[],
  progress: Progress,
): Question[] {
  const picked: Question[] = [];
  const isFromLatest = ({ lesson }: Question): boolean => lesson === questions.at(-1)!.lesson;
  const sortKey = (question: Question): number[] => {
    const { answers } = lessonProgress(progress, question.lesson);
    const isReserved = picked.length === questionCount - 1 && !picked.some(isFromLatest);
    return [
      isReserved && !isFromLatest(question) ? 1 : 0,
      rankByNeed(question, progress),
      picked.filter(({ lesson }) => lesson === question.lesson).length,
      getOwn(answers, question.id)?.reviewedAt ?? 0,
      Math.max(0, ...Object.values(answers).map(({ reviewedAt = 0 }) => reviewedAt)),
    ];
  };
  const remaining = [...questions];
  while (picked.length < questionCount && remaining.length > 0) {
    const best = remaining.reduce((a, b) => (isBefore(sortKey(b), sortKey(a)) ? b : a));
    picked.push(...remaining.splice(remaining.indexOf(best), 1));
  }
  return picked;
}

/**
 * Returns 0 for a missed question, 1 for a skipped one and 2 for the rest. A lesson lets the learner
 * retry at once, so only a correct answer in a checkpoint makes up for a wrong first try.
 */
function rankByNeed({ lesson, id, choices }: CheckpointQuestion, progress: Progress): number {
  const answer = getOwn(lessonProgress(progress, lesson).answers, id);
  if (!answer) return 1;
  const tries = answer.reviewedAt === undefined ? [answer.first, answer.last] : [answer.last];
  return tries.every((choice) => choices[choice]?.correct) ? 2 : 0;
}

function isBefore(a: readonly number[], b: readonly number[]): boolean {
  const index = a.findIndex((value, i) => value !== b[i]);
  return index >= 0 && a[index]! < b[index]!;
}

/**
 * Returns Markdown that says what the learner's function decided during a checkpoint's goal. `isOwn`
 * is whether the cluster runs their file, and `setUpAt` is when the goal was set up. Returns
 * undefined if that was before the exercise passed, because the reference solution took part.
 */
export function describeDecision(
  { id, file, milestone }: Exercise,
  progress: Progress,
  { isOwn, setUpAt }: { readonly isOwn: boolean; readonly setUpAt: number },
): string | undefined {
  const { firstPassedAt } = exerciseProgress(progress, id);
  if (!milestone || firstPassedAt === undefined || setUpAt < firstPassedAt) return undefined;
  const values = { name: milestone.function, file, decision: t(milestone.decision) };
  if (!isOwn)
    return t(
      'Your cluster ran the reference solution instead of your `{file}`. To see why, run `npx course cluster status`.',
      values,
    );
  return `## ${t('What your code decided')}\n\n${t('The cluster called `{name}` in your `{file}`. {decision}', values)}`;
}
