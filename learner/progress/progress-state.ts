/** Where a reader stands in a text: the block at the top of the screen, and its line. */
export interface Position {
  readonly block: number;
  readonly line: number;
}

/** What was open when the learner left. */
export interface Place {
  readonly screen: 'home' | 'lesson' | 'exercise';
  /** The lesson or the exercise; on home, the selected item. Null before the first start. */
  readonly id: string | null;
  /** On home: what the selected item is, because a lesson and an exercise may have the same id. */
  readonly kind?: 'lesson' | 'exercise';
  /** Of an exercise: which half was read. */
  readonly pane?: 'brief' | 'verdict';
}

/** The learner's answers to one question: numbers of choices, from 0. */
export interface Answer {
  /** The first one ever, for the score. */
  readonly first: number;
  readonly last: number;
}

/** How far a lesson was read. Times are milliseconds since 1970. */
export interface LessonProgress {
  readonly readAt?: number;
  readonly position: Position;
  /** Question id -> answers. */
  readonly answers: Readonly<Record<string, Answer>>;
}

/** How an exercise stands. */
export interface ExerciseProgress {
  /** Of the last grading; `none` before the first. */
  readonly status: Verdict['status'] | 'none';
  readonly points: number;
  readonly maxPoints: number;
  readonly bestPoints: number;
  readonly attempts: number;
  /** Titles of the steps that have worked. */
  readonly steps: readonly string[];
  readonly firstPassedAt?: number;
  /** Group -> how many rungs of its hint ladder were shown. */
  readonly hints: Readonly<Record<string, number>>;
  readonly solutionSeen: boolean;
  /** How far its brief is read. */
  readonly brief?: Position;
}

/** How a goal on the live cluster stands. */
export interface GoalProgress {
  /** Absent until it was reached for the first time. */
  readonly reachedAt?: number;
  /** How many hints were shown. */
  readonly hints: number;
}

/** All that is known about a learner. Ids of lessons and exercises that the course no longer has stay. */
export interface Progress {
  readonly place: Place;
  /**
   * What was worked on last: a lesson that was read to its end, or an exercise whose file was edited or graded. Opening
   * something does not change it. "Next" and commands without a name start from here.
   */
  readonly current: { readonly kind: 'lesson' | 'exercise'; readonly id: string } | null;
  readonly lessons: Readonly<Record<string, LessonProgress>>;
  readonly exercises: Readonly<Record<string, ExerciseProgress>>;
  /** Absent in a course without goals, and before the first one. */
  readonly goals?: Readonly<Record<string, GoalProgress>>;
  /** Has the learner chosen to see the whole course on the map? Absent before the first choice. */
  readonly showsAll?: boolean;
  /** The end whose page was shown last. Absent before the first. */
  readonly seenEnd?: string;
  /** The language that the learner chose for the texts. Absent where the locale decides. */
  readonly language?: string;
}

/** What progress keeps of a result record; a record can be given as it is. */
export interface Verdict {
  readonly exercise: string;
  readonly status: 'passed' | 'failed' | 'timed-out' | 'error' | 'not-gradable';
  readonly points: number;
  readonly maxPoints: number;
  /** Titles of the steps that work in it; absent: none is known. */
  readonly steps?: readonly string[];
}

/** Before the first step. */
export const noProgress: Progress = {
  place: { screen: 'home', id: null },
  current: null,
  lessons: {},
  exercises: {},
};

/** How far a lesson was read; an untouched one included. */
export function lessonProgress(progress: Progress, id: string): LessonProgress {
  return own(progress.lessons, id) ?? { position: { block: 0, line: 0 }, answers: {} };
}

/** How an exercise stands; an untouched one included. */
export function exerciseProgress(progress: Progress, id: string): ExerciseProgress {
  return own(progress.exercises, id) ?? untouched;
}

/** Was the lesson read to its end? */
export function isRead(progress: Progress, lesson: string): boolean {
  return lessonProgress(progress, lesson).readAt !== undefined;
}

/** Has the exercise passed, now or ever? */
export function hasPassed(progress: Progress, exercise: string): boolean {
  return exerciseProgress(progress, exercise).firstPassedAt !== undefined;
}

/** Titles of the steps that have worked. Who has passed an exercise has had them all, in an older course, too. */
export function workedSteps(
  progress: Progress,
  exercise: string,
  steps: readonly { readonly title: string }[],
): readonly string[] {
  if (hasPassed(progress, exercise)) return steps.map(({ title }) => title);
  return exerciseProgress(progress, exercise).steps;
}

/** The first of these steps that has never worked; undefined after a pass. */
export function findOpenStep<Step extends { readonly title: string }>(
  progress: Progress,
  exercise: string,
  steps: readonly Step[],
): Step | undefined {
  const worked = workedSteps(progress, exercise, steps);
  return steps.find(({ title }) => !worked.includes(title));
}

/** A grading happened. Our own trouble (`error`, `not-gradable`) is no attempt and changes nothing. */
export function recordGrading(progress: Progress, verdict: Verdict, now: number): Progress {
  if (verdict.status === 'error' || verdict.status === 'not-gradable') return progress;
  const before = exerciseProgress(progress, verdict.exercise);
  const { status, points, maxPoints } = verdict;
  return withExercise(
    setCurrent(progress, { kind: 'exercise', id: verdict.exercise }),
    verdict.exercise,
    {
      ...before,
      status,
      points,
      maxPoints,
      bestPoints: Math.max(before.bestPoints, points),
      attempts: before.attempts + 1,
      steps: [...new Set([...before.steps, ...(verdict.steps ?? [])])],
      ...(status === 'passed' && before.firstPassedAt === undefined ? { firstPassedAt: now } : {}),
    },
  );
}

/** The lesson was read to its end; the first time counts, and makes it the current one. */
export function markLessonRead(progress: Progress, lesson: string, now: number): Progress {
  const before = lessonProgress(progress, lesson);
  if (before.readAt !== undefined) return progress;
  const current = { kind: 'lesson', id: lesson } as const;
  return withLesson(setCurrent(progress, current), lesson, { ...before, readAt: now });
}

/** The reader scrolled. */
export function setPosition(progress: Progress, lesson: string, position: Position): Progress {
  return withLesson(progress, lesson, { ...lessonProgress(progress, lesson), position });
}

/** A quiz question was answered with the choice of this number, from 0. */
export function answerQuestion(
  progress: Progress,
  lesson: string,
  question: string,
  choice: number,
): Progress {
  const before = lessonProgress(progress, lesson);
  const first = own(before.answers, question)?.first ?? choice;
  const answers = { ...before.answers, [question]: { first, last: choice } };
  return withLesson(progress, lesson, { ...before, answers });
}

/** The first `rungs` rungs of a group's hint ladder were shown. It never goes back. */
export function revealHint(
  progress: Progress,
  exercise: string,
  group: string,
  rungs: number,
): Progress {
  const before = exerciseProgress(progress, exercise);
  const hints = { ...before.hints, [group]: Math.max(own(before.hints, group) ?? 0, rungs) };
  return withExercise(progress, exercise, { ...before, hints });
}

/** The reader scrolled in an exercise's brief. */
export function setBriefPosition(progress: Progress, exercise: string, brief: Position): Progress {
  const before = exerciseProgress(progress, exercise);
  return withExercise(progress, exercise, { ...before, brief });
}

/** The reference was shown. */
export function markSolutionSeen(progress: Progress, exercise: string): Progress {
  const before = exerciseProgress(progress, exercise);
  return withExercise(progress, exercise, { ...before, solutionSeen: true });
}

/** How a goal stands; an untouched one included. */
export function goalProgress({ goals = {} }: Progress, name: string): GoalProgress {
  return own(goals, name) ?? { hints: 0 };
}

/** Was the goal ever reached? */
export function isReached({ name }: { readonly name: string }, progress: Progress): boolean {
  return goalProgress(progress, name).reachedAt !== undefined;
}

/** A goal was reached; the first time counts. */
export function markGoalReached(progress: Progress, name: string, now: number): Progress {
  const before = goalProgress(progress, name);
  if (before.reachedAt !== undefined) return progress;
  return withGoal(progress, name, { ...before, reachedAt: now });
}

/** The first `hints` hints of a goal were shown. */
export function revealGoalHint(progress: Progress, name: string, hints: number): Progress {
  return withGoal(progress, name, { ...goalProgress(progress, name), hints });
}

/** A lesson or an exercise is worked on now. */
export function setCurrent(progress: Progress, current: Progress['current']): Progress {
  return { ...progress, current };
}

/** Another screen was opened, or another item selected on home. The current item stays: who looks something up does not work on it. */
export function setPlace(progress: Progress, place: Place): Progress {
  return { ...progress, place };
}

/** The learner chose between the whole course and the core path on the map. */
export function setShowsAll(progress: Progress, showsAll: boolean): Progress {
  return { ...progress, showsAll };
}

/** The learner chose a language, or none. */
export function setLanguage(
  { language: _, ...progress }: Progress,
  language: string | undefined,
): Progress {
  return language ? { ...progress, language } : progress;
}

/** The page of an end was shown. */
export function markEndSeen(progress: Progress, seenEnd: string): Progress {
  return { ...progress, seenEnd };
}

/** Has the learner neither opened nor done anything yet? */
export function isNew({ place, current }: Progress): boolean {
  return place.id === null && current === null;
}

const untouched: ExerciseProgress = {
  status: 'none',
  points: 0,
  maxPoints: 0,
  bestPoints: 0,
  attempts: 0,
  steps: [],
  hints: {},
  solutionSeen: false,
};

function withLesson(progress: Progress, id: string, lesson: LessonProgress): Progress {
  return { ...progress, lessons: { ...progress.lessons, [id]: lesson } };
}

function withExercise(progress: Progress, id: string, exercise: ExerciseProgress): Progress {
  return { ...progress, exercises: { ...progress.exercises, [id]: exercise } };
}

function withGoal(progress: Progress, name: string, goal: GoalProgress): Progress {
  return { ...progress, goals: { ...progress.goals, [name]: goal } };
}

/** Ids come from files: `constructor` must not find what every object has. */
function own<T>(record: Readonly<Record<string, T>>, key: string): T | undefined {
  return Object.hasOwn(record, key) ? record[key] : undefined;
}
