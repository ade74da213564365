import { formerGoals } from './former-goals.ts';

/** A scroll position: the block at the top of the screen, and the line within it. */
export interface Position {
  readonly block: number;
  readonly line: number;
}

/** The screen that was open when the learner left. */
export interface Place {
  readonly screen: 'home' | 'lesson' | 'exercise';
  /**
   * The lesson or exercise, or on the home screen the selected item. Null before the first launch.
   */
  readonly id: string | null;
  /**
   * The kind of the item selected on the home screen, since a lesson and an exercise can share an
   * id.
   */
  readonly kind?: 'lesson' | 'exercise';
  /** The active pane of an exercise screen. */
  readonly pane?: 'brief' | 'verdict';
  /** Set if the checkpoint or project `id` was open. Older versions reject any other `screen`. */
  readonly inCheckpoint?: boolean;
}

/** The learner's answers to one quiz question, as 0-based choice indexes. */
export interface Answer {
  /** The first answer ever given, which is the one that's scored. */
  readonly first: number;
  readonly last: number;
  /** When `first` and `last` were saved, for merging. Earlier versions wrote neither. */
  readonly firstAt?: number;
  readonly lastAt?: number;
  /** When it was last answered in a checkpoint or the recap, if it has been. */
  readonly reviewedAt?: number;
}

/** Progress in one lesson. Times are in milliseconds since the epoch. */
export interface LessonProgress {
  readonly readAt?: number;
  readonly position: Position;
  /** Answers by question id. */
  readonly answers: Readonly<Record<string, Answer>>;
}

/**
 * Progress in one exercise. The first four fields are its status, which `refreshStatus` derives from
 * the files. The others are history, which a change to the files never takes away.
 */
export interface ExerciseProgress {
  /** `none` if the file is missing or still the stub. */
  readonly status: 'none' | 'passed' | 'failed' | 'timed-out' | 'error' | 'not-gradable';
  readonly points: number;
  readonly maxPoints: number;
  /** The titles of the steps that pass now. */
  readonly passingSteps?: readonly string[];
  readonly bestPoints: number;
  readonly attempts: number;
  /** The hash of the file at the latest attempt. */
  readonly attemptHash?: string;
  /** The titles of the steps that have ever passed. */
  readonly steps: readonly string[];
  readonly firstPassedAt?: number;
  /** The number of hint levels revealed, by group. */
  readonly hints: Readonly<Record<string, number>>;
  readonly solutionSeen: boolean;
  /**
   * What 0.12.0 and earlier saved about the checkpoint of the milestone that ends with this exercise.
   * Use `getCheckpointStatus`.
   */
  readonly checkpoint?: 'skipped' | 'finished';
  /** The questions that were answered in that checkpoint, as `lesson#question`. */
  readonly checkpointQuestions?: readonly string[];
  /** The scroll position in the brief, the exercise's instructions. */
  readonly brief?: Position;
}

/** Progress on a goal, a puzzle to solve with kubectl on the live cluster. */
export interface GoalProgress {
  /** Set if it was first reached after it had stopped being a checkpoint's task. */
  readonly isPractice?: boolean;
  /** When the goal was first reached, if it has been. */
  readonly reachedAt?: number;
  /** The number of hints revealed. */
  readonly hints: number;
}

/**
 * A learner's saved progress. The functions below are pure, and return an updated copy. Entries for
 * lessons and exercises that the course no longer has are preserved.
 */
export interface Progress {
  readonly place: Place;
  /**
   * The exercise that the learner last edited or graded by itself, which commands without a name
   * use. Up to 0.12.0, it could also be a lesson.
   */
  readonly current: { readonly kind: 'lesson' | 'exercise'; readonly id: string } | null;
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  readonly exercises: Readonly<Record<string, ExerciseProgress>>;
  /** Absent until the learner starts a goal or wins a challenge, which is kept as `challenge/<id>`. */
  readonly goals?: Readonly<Record<string, GoalProgress>>;
  /** Whether the learner chose to see the whole course on the map. Absent until they choose. */
  readonly showsAll?: boolean;
  /** The id of the milestone that the learner chose. Absent while they follow the core path. */
  readonly milestone?: string;
  /**
   * When each step was last skipped, by `getSkipKey`, and when the recap last showed each question.
   * Progress that has `current` but lacks this field is from 0.12.0 or earlier, and needs
   * `upgradeProgress`.
   */
  readonly skipped?: Readonly<Record<string, number>>;
  /** The `Ending` whose finale was last shown, if any. */
  readonly seenEnd?: string;
  /** The language that the learner chose. If absent, the locale decides. */
  readonly language?: string;
  /** When `current`, `language` and the learner's other choices last changed, by field name. */
  readonly changedAt?: Readonly<Record<string, number>>;
  /** When the learner last opened or left a screen on this computer. */
  readonly visitedAt?: number;
  /** The files in `.course-progress/` that this progress has been synchronized with. */
  readonly sharedFiles?: readonly string[];
}

/** The progress of a new learner. */
export const noProgress: Progress = {
  place: { screen: 'home', id: null },
  current: null,
  lessons: {},
  exercises: {},
};

/** Returns a lesson's progress, with defaults if it hasn't been started. */
export function lessonProgress(progress: Progress, id: string): LessonProgress {
  return getOwn(progress.lessons, id) ?? { position: { block: 0, line: 0 }, answers: {} };
}

/** Returns whether the lesson was read to the end. */
export function isRead(progress: Progress, lesson: string): boolean {
  return lessonProgress(progress, lesson).readAt !== undefined;
}

/** Marks a lesson as read. Only the first call has an effect. */
export function markLessonRead(progress: Progress, lesson: string, now: number): Progress {
  return isRead(progress, lesson) ? progress : withLesson(progress, lesson, { readAt: now });
}

/** Saves the scroll position in a lesson. */
export function setPosition(progress: Progress, lesson: string, position: Position): Progress {
  return withLesson(progress, lesson, { position });
}

/** Records the answer to a quiz question. `choice` is 0-based. */
export function answerQuestion(
  progress: Progress,
  lesson: string,
  question: string,
  choice: number,
): Progress {
  return withAnswer(progress, lesson, question, { last: choice });
}

/** Records the first try at a question in a checkpoint or a recap. */
export function reviewQuestion(
  progress: Progress,
  lesson: string,
  question: string,
  choice: number,
  now: number,
): Progress {
  return withAnswer(progress, lesson, question, { last: choice, reviewedAt: now });
}

/** Returns a goal's progress, with defaults if it hasn't been started. */
export function goalProgress({ goals = {} }: Progress, name: string): GoalProgress {
  return getOwn(goals, name) ?? { hints: 0 };
}

/** Returns whether the goal has ever been reached. */
export function isReached({ name }: { readonly name: string }, progress: Progress): boolean {
  return goalProgress(progress, name).reachedAt !== undefined;
}

/** Marks a goal as reached. Only the first call has an effect. */
export function markGoalReached(progress: Progress, name: string, now: number): Progress {
  if (isReached({ name }, progress)) return progress;
  const isPractice = Object.values(formerGoals).includes(name);
  return withGoal(progress, name, { reachedAt: now, ...(isPractice && { isPractice }) });
}

/** Sets the number of hints revealed for a goal. */
export function revealGoalHint(progress: Progress, name: string, hints: number): Progress {
  return withGoal(progress, name, { hints });
}

/** Sets the exercise that the learner is working on. `skipped` shows that no upgrade is needed. */
export function setCurrent(progress: Progress, id: string): Progress {
  return { skipped: {}, ...progress, current: { kind: 'exercise', id } };
}

/** Saves the open screen or the home screen's selection, which the next launch reopens. */
export function setPlace(progress: Progress, place: Place): Progress {
  return { ...progress, place };
}

/** Records a visit, so that a week of work without a pass isn't mistaken for a break. */
export function markVisited(progress: Progress, now: number): Progress {
  return { ...progress, visitedAt: now };
}

/** Saves whether the map shows the whole course or only the core path. */
export function setShowsAll(progress: Progress, showsAll: boolean): Progress {
  return { ...progress, showsAll };
}

/** Saves the learner's language, or clears it if undefined. */
export function setLanguage(
  { language: _, ...progress }: Progress,
  language: string | undefined,
): Progress {
  return language ? { ...progress, language } : progress;
}

/** Records that a finale was shown. */
export function markEndSeen(progress: Progress, seenEnd: string): Progress {
  return { ...progress, seenEnd };
}

/** Returns whether the learner has yet to open or do anything. */
export function isNewLearner({ place, current, lessons, skipped, milestone }: Progress): boolean {
  const hasRead = Object.values(lessons).some(({ readAt }) => readAt !== undefined);
  return place.id === null && !current && !hasRead && !skipped && !milestone;
}

/** Changes some fields of a lesson's progress. */
export function withLesson(
  progress: Progress,
  id: string,
  changes: Partial<LessonProgress>,
): Progress {
  const lesson = { ...lessonProgress(progress, id), ...changes };
  return { ...progress, lessons: { ...progress.lessons, [id]: lesson } };
}

function withAnswer(
  progress: Progress,
  lesson: string,
  question: string,
  update: Omit<Answer, 'first'>,
): Progress {
  const { answers } = lessonProgress(progress, lesson);
  const answer = { first: update.last, ...getOwn(answers, question), ...update };
  return withLesson(progress, lesson, { answers: { ...answers, [question]: answer } });
}

function withGoal(progress: Progress, name: string, changes: Partial<GoalProgress>): Progress {
  const goal = { ...goalProgress(progress, name), ...changes };
  return { ...progress, goals: { ...progress.goals, [name]: goal } };
}

/**
 * Reads only own properties. Ids come from files, so `constructor` must not resolve to the
 * prototype's.
 */
export function getOwn<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}
