// How the progress from two computers combines. What the learner has done only adds up, and of two
// choices the later one wins. Scroll positions stay on their computer, and so does an exercise's
// status, which follows the files there.
import { isDeepStrictEqual } from 'node:util';
import { exerciseProgress } from './exercise-progress.ts';
import { mergeAnswer } from './merge-answers.ts';
import {
  type ExerciseProgress,
  type GoalProgress,
  goalProgress,
  type LessonProgress,
  lessonProgress,
  noProgress,
  type Progress,
} from './progress-state.ts';

/** The fields that the learner can change back and forth. */
const choices = ['current', 'showsAll', 'milestone', 'language', 'seenEnd'] as const;
type Choice = (typeof choices)[number];

/** Adds what `theirs` knows to `ours`. Neither the order of merges nor repeating one matters. */
export function mergeProgress(ours: Progress, theirs: Progress): Progress {
  const changes = diffProgress(ours, theirs);
  if (Object.keys(changes).length === 0) return ours;
  const { lessons, exercises, goals, skipped, changedAt, ...chosen } = changes;
  // Their lessons and passes must not advance the estimated dates of our choices.
  const dated = dateChoices(ours, ours, 0);
  return {
    ...dated,
    ...chosen,
    // The screen that was open here is behind, so start from the map's next step.
    ...('current' in chosen && { place: noProgress.place }),
    lessons: { ...ours.lessons, ...lessons },
    exercises: { ...ours.exercises, ...exercises },
    ...(goals && { goals: { ...ours.goals, ...goals } }),
    ...(skipped && { skipped: { ...ours.skipped, ...skipped } }),
    ...(changedAt && { changedAt: { ...dated.changedAt, ...changedAt } }),
  };
}

/** Returns the entries and choices that merging `theirs` would change, with their merged values. */
export function diffProgress(ours: Progress, theirs: Progress): Partial<Progress> {
  const newer = choices.filter((each) =>
    isLater([getChangedAt(theirs, each), theirs[each]], [getChangedAt(ours, each), ours[each]]),
  );
  const tables = Object.entries({
    lessons: mergeEntries(theirs.lessons, (id) => lessonProgress(ours, id), mergeLesson),
    exercises: mergeEntries(theirs.exercises, (id) => exerciseProgress(ours, id), mergeExercise),
    goals: mergeEntries(theirs.goals ?? {}, (name) => goalProgress(ours, name), mergeGoal),
    changedAt: Object.fromEntries(newer.map((each) => [each, getChangedAt(theirs, each)])),
  }).filter(([, table]) => Object.keys(table).length > 0);
  const skipped = mergeEntries(theirs.skipped ?? {}, (key) => ours.skipped?.[key] ?? -1, Math.max);
  // Even an empty table is a change at first, because it says that the progress has been upgraded.
  if (theirs.skipped && (!ours.skipped || Object.keys(skipped).length > 0))
    tables.push(['skipped', skipped]);
  return Object.fromEntries([...newer.map((each) => [each, theirs[each]]), ...tables]);
}

/**
 * Dates the choices that differ from `before`, unless they come with a new date. They're later than
 * those, even if the clock is wrong.
 */
export function dateChoices(before: Progress, after: Progress, now: number): Progress {
  const dates = choices.flatMap((each) => {
    if (after.changedAt?.[each] !== before.changedAt?.[each]) return [];
    const date = getChangedAt(before, each);
    if (!isDeepStrictEqual(before[each], after[each])) return [[each, Math.max(now, date + 1)]];
    // An estimated date is saved too, or it would advance with every pass.
    return date >= 0 && date !== before.changedAt?.[each] ? [[each, date]] : [];
  });
  if (dates.length === 0) return after;
  return { ...after, changedAt: { ...after.changedAt, ...Object.fromEntries(dates) } };
}

/** Earlier versions didn't date choices, so the latest lesson or pass stands in for the date. */
function getChangedAt(progress: Progress, choice: Choice): number {
  const date = progress.changedAt?.[choice];
  if (date !== undefined || progress[choice] === noProgress[choice]) return date ?? -1;
  return Math.max(
    0,
    ...Object.values(progress.lessons).map(({ readAt = 0 }) => readAt),
    ...Object.values(progress.exercises).map(({ firstPassedAt = 0 }) => firstPassedAt),
  );
}

/** Merges each of their entries into ours, and returns those that changed. */
function mergeEntries<Entry>(
  theirs: Readonly<Record<string, Entry>>,
  getOurs: (id: string) => Entry,
  merge: (ours: Entry, theirs: Entry) => Entry,
): Record<string, Entry> {
  const merged = Object.entries(theirs).map(
    ([id, each]) => [id, merge(getOurs(id), each)] as const,
  );
  return Object.fromEntries(merged.filter(([id, each]) => !isDeepStrictEqual(each, getOurs(id))));
}

function mergeLesson(ours: LessonProgress, theirs: LessonProgress): LessonProgress {
  return {
    ...ours,
    ...pickEarlier('readAt', ours, theirs),
    answers: mergeValues(ours.answers, theirs.answers, mergeAnswer),
  };
}

function mergeExercise(ours: ExerciseProgress, theirs: ExerciseProgress): ExerciseProgress {
  const { attemptHash: ourHash, ...rest } = ours;
  const hasLaterAttempt = isLater([theirs.attempts, theirs.attemptHash], [ours.attempts, ourHash]);
  const { attempts, attemptHash } = hasLaterAttempt ? theirs : ours;
  const checkpoint =
    theirs.checkpoint === 'finished' ? 'finished' : (ours.checkpoint ?? theirs.checkpoint);
  const questions = [ours, theirs].flatMap((each) => each.checkpointQuestions ?? []);
  return {
    ...rest,
    ...pickEarlier('firstPassedAt', ours, theirs),
    attempts,
    ...(attemptHash !== undefined && { attemptHash }),
    bestPoints: Math.max(ours.bestPoints, theirs.bestPoints),
    steps: [...new Set([...ours.steps, ...theirs.steps])],
    hints: mergeValues(ours.hints, theirs.hints, Math.max),
    solutionSeen: ours.solutionSeen || theirs.solutionSeen,
    ...(checkpoint && { checkpoint }),
    ...(questions.length > 0 && { checkpointQuestions: [...new Set(questions)] }),
  };
}

/** Hints aren't merged, because they start over with each attempt on a computer's own cluster. */
function mergeGoal(ours: GoalProgress, theirs: GoalProgress): GoalProgress {
  const { isPractice: _, ...rest } = ours;
  const reached = [ours, theirs].filter(({ reachedAt }) => reachedAt !== undefined);
  const isPractice = reached.length > 0 && reached.every((each) => each.isPractice);
  return { ...rest, ...pickEarlier('reachedAt', ours, theirs), ...(isPractice && { isPractice }) };
}

function pickEarlier<Key extends string>(
  key: Key,
  ...entries: Partial<Record<Key, number>>[]
): object {
  const times = entries.flatMap((entry): number | [] => entry[key] ?? []);
  return times.length > 0 ? { [key]: Math.min(...times) } : {};
}

function mergeValues<Value>(
  ours: Readonly<Record<string, Value>>,
  theirs: Readonly<Record<string, Value>>,
  choose: (ours: Value, theirs: Value) => Value,
): Record<string, Value> {
  const merged = new Map(Object.entries(ours));
  for (const [key, value] of Object.entries(theirs))
    merged.set(key, choose(merged.get(key) ?? value, value));
  return Object.fromEntries(merged);
}

type Dated = readonly [date: number, value: unknown];

/** The values break a tie, or else each computer would keep its own. */
function isLater([date, value = '']: Dated, [otherDate, other = '']: Dated): boolean {
  return date === otherDate ? JSON.stringify(value) > JSON.stringify(other) : date > otherDate;
}
