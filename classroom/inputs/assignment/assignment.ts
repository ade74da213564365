import { dirname, join, resolve } from 'node:path';
import * as v from 'valibot';
import { type Exercise, secretFiles } from '../../../exercises/index.ts';
import { type ScoringMode, scoringModes } from '../../../grader/index.ts';
import { sum } from '../../../platform/index.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { fileExists } from '../common/file-errors.ts';
import { type DateRules, parseDateTime } from './parse-date-time.ts';
import { formatDidYouMean, parseValidatedJson } from './parse-validated-json.ts';
import { assignProject, isProject } from './project.ts';
import { inferZoneFromDeadline, isTimeZone } from './time-zone.ts';
import { readTypedDate } from './typed-date.ts';

/** The title of an assignment that doesn't set one. */
export const defaultTitle = 'course';

const percentageSchema = v.pipe(v.number(), v.minValue(0), v.maxValue(100));
const nonNegativeSchema = v.pipe(v.number(), v.minValue(0));

export const lateSchema = v.strictObject({
  /** The percentage deducted for each day, or part of a day, after the deadline. */
  percentPerDay: percentageSchema,
  /** Submissions up to this many minutes late count as on time. */
  graceMinutes: v.optional(nonNegativeSchema, 0),
  /** The deduction never exceeds this percentage. */
  atMostPercent: v.optional(percentageSchema, 100),
  /**
   * Submissions more than this many days late earn no points. If omitted, the assignment never
   * closes.
   */
  closesAfterDays: v.optional(nonNegativeSchema),
});

const AssignmentSchema = v.strictObject({
  /** The column name in gradebooks. */
  title: v.optional(v.pipe(v.string(), v.minLength(1)), defaultTitle),
  /**
   * The graded exercises, as a map from id to points or as a list of ids with default points.
   * Defaults to the whole course.
   */
  exercises: v.optional(
    v.union(
      [v.array(v.string()), v.record(v.string(), nonNegativeSchema)],
      'use a list of exercises, or an object with points: {"etcd/mvcc-store": 10}',
    ),
  ),
  /** The assignment's lessons and goals. Students see them, but they're never graded. */
  lessons: v.optional(v.array(v.string())),
  goals: v.optional(v.array(v.string())),
  /**
   * The deadline, such as `2026-11-30T23:59:00+01:00`. The offset is optional if `timeZone` is set.
   */
  due: v.optional(v.string()),
  /** The class's time zone, used for times without an offset and for counting calendar days. */
  timeZone: v.optional(v.string()),
  late: v.optional(lateSchema),
  /**
   * How much feedback students get: `class` hides the suite's test values, and `practice` shows
   * everything.
   */
  feedback: v.optional(v.picklist(['class', 'practice']), 'class'),
  /**
   * Which attempt counts if a student has several. `best` is chosen per exercise, after the late
   * penalty.
   */
  attempts: v.optional(v.picklist(['last', 'best']), 'last'),
  /** The unit that earns points: each test, each completed step, or each passed exercise. */
  count: v.optional(v.picklist(scoringModes), 'tests'),
  /** The assignment's weight in the term total. */
  weight: v.optional(nonNegativeSchema, 1),
  /** The ids, names or email addresses of students who get no grade for this assignment. */
  excused: v.optional(v.array(v.string()), []),
  /**
   * A directory of custom answer keys, laid out like grader/answer-keys. Exercises that it doesn't
   * cover use the built-in keys.
   */
  answerKeys: v.optional(v.string()),
});

export type LateRule = v.InferOutput<typeof lateSchema>;

/** An exercise that is graded in an assignment. */
export interface AssignedExercise {
  readonly exercise: Exercise;
  /** The maximum points in the gradebook. */
  readonly points: number;
  readonly hasCustomSuite?: boolean;
}

/** A parsed assignment.json: the exercises that a class works on, and how they're graded. */
export interface Assignment {
  readonly title: string;
  readonly exercises: readonly AssignedExercise[];
  readonly lessons?: readonly string[];
  readonly goals?: readonly string[];
  /** The deadline in epoch ms, or null if there is none. */
  readonly dueMs: number | null;
  /** A zone such as `Europe/Berlin`. If null, every day has 24 hours. */
  readonly timeZone: string | null;
  /**
   * The zone for timestamps that don't specify one: `timeZone`, or else a guess based on `due`.
   * Null means this machine's zone.
   */
  readonly clockZone?: string | null;
  readonly late: LateRule | null;
  readonly feedback: 'class' | 'practice';
  readonly attempts: 'last' | 'best';
  readonly count: ScoringMode;
  readonly weight: number;
  readonly excused: readonly string[];
}

/**
 * Creates the assignment used without an assignment.json: every exercise with its default points,
 * and no deadline.
 */
export function createDefaultAssignment(catalog: readonly Exercise[]): Assignment {
  const { clockZone: _, ...assignment } = parseAssignment('{}', 'assignment.json', catalog);
  return assignment;
}

/**
 * Parses an assignment.json. Throws a ClassInputError that names the field, its value and the fix.
 * `isLenient` is for a class that's already graded: its answer keys may be on another computer, and
 * earlier versions accepted duplicate keys. `graded` is for a class's own copy of the file.
 */
export function parseAssignment(
  text: string,
  path: string,
  catalog: readonly Exercise[],
  { isLenient = false, graded }: { isLenient?: boolean; graded?: DateRules | undefined } = {},
): Assignment {
  const config = parseValidatedJson(AssignmentSchema, text, path);
  if (!isLenient) rejectDuplicateKeys(text, path);
  const answerKeysDir =
    config.answerKeys && resolveAnswerKeysDir(config.answerKeys, path, isLenient);
  const exercises = resolveExercises(config.exercises, catalog, path);
  if (config.late && !config.due)
    throw new ClassInputError(`${path}: late is set, but due is not.`, 'Set due, or remove late.');
  const timeZone = parseTimeZone(config.timeZone, path);
  return {
    title: config.title,
    exercises: exercises.map((assigned) =>
      answerKeysDir ? withCustomAnswerKey(assigned, answerKeysDir) : assigned,
    ),
    lessons: config.lessons && [...new Set(config.lessons)],
    goals: config.goals && [...new Set(config.goals)],
    ...parseDeadline(config.due, path, timeZone, graded),
    timeZone,
    late: config.late ?? null,
    feedback: config.feedback,
    attempts: config.attempts,
    count: config.count,
    weight: config.weight,
    excused: config.excused,
  };
}

/**
 * Checks an assignment that omits `exercises`, and so covers the whole course. Throws
 * ClassInputError if it picks lessons or goals, because its author probably meant only those.
 */
export function assertWholeCourseIsMeant(assignment: Assignment, path: string): void {
  const field = (['goals', 'lessons'] as const).find((name) => assignment[name]?.length);
  if (!field) return;
  throw new ClassInputError(
    `${path}: ${field} is set, but exercises is not, so all ${assignment.exercises.length} exercises would count.`,
    'List the exercises to grade, or add "exercises": [] to grade none.',
  );
}

/** Returns the folder that an assignment's `answerKeys` points to, which may be missing. */
export function parseAnswerKeysDir(text: string, path: string): string | undefined {
  const { answerKeys } = parseValidatedJson(AssignmentSchema, text, path);
  return answerKeys && resolveAnswerKeysDir(answerKeys, path, true);
}

/** Recognizes an assignment file by its content, since students save it under any name. */
export function isAssignmentText(text: string): boolean {
  try {
    const { exercises, title, due } = v.parse(AssignmentSchema, JSON.parse(text.trim()));
    return exercises !== undefined || (title !== defaultTitle && due !== undefined);
  } catch {
    return false;
  }
}

/**
 * Rejects a key with two different values, of which `JSON.parse` silently keeps the last. The text
 * must be a valid assignment, where no two objects share a key.
 */
function rejectDuplicateKeys(text: string, path: string): void {
  const values = new Map<string, string>();
  const stringOrEntry =
    /("(?:[^"\\]|\\.)*")(?=\s*:\s*("(?:[^"\\]|\\.)*"|\{[^}]*|\[[^\]]*|[^\s,}]+)|)/g;
  for (const [, quoted, value] of text.matchAll(stringOrEntry)) {
    if (value === undefined) continue;
    const key: string = JSON.parse(quoted!);
    if ((values.get(key) ?? value) !== value) throw duplicateError(key, path);
    values.set(key, value);
  }
}

function duplicateError(name: string, path: string): ClassInputError {
  return new ClassInputError(`${path}: "${name}" is listed twice.`, 'Keep only one of the two.');
}

function parseDeadline(
  due: string | undefined,
  path: string,
  timeZone: string | null,
  graded: DateRules | undefined,
): Pick<Assignment, 'dueMs' | 'clockZone'> {
  if (due === undefined) return { dueMs: null, clockZone: timeZone };
  try {
    const dueMs = parseDateTime(due, `${path}: due`, timeZone);
    const { days, timeMs } = readTypedDate(due, dueMs)!;
    return { dueMs, clockZone: timeZone ?? inferZoneFromDeadline(due, dueMs, days[0]! + timeMs!) };
  } catch (error) {
    // Earlier versions skipped unknown words. Such a class keeps its deadline until it's regraded.
    if (!graded?.dueMs || !(error instanceof ClassInputError)) throw error;
    return { dueMs: graded.dueMs, clockZone: graded.clockZone ?? timeZone };
  }
}

function parseTimeZone(name: string | undefined, path: string): string | null {
  if (name === undefined) return null;
  if (isTimeZone(name)) return name;
  throw new ClassInputError(
    `${path}: timeZone is ${JSON.stringify(name)}, which isn't a known time zone.`,
    'Use a name such as Europe/Berlin or America/New_York.',
  );
}

/**
 * Resolves the `exercises` field, which is a map of points, a list of ids, or undefined for the
 * whole course.
 */
function resolveExercises(
  configured: string[] | Record<string, number> | undefined,
  catalog: readonly Exercise[],
  path: string,
): readonly AssignedExercise[] {
  if (configured === undefined) return catalog.map(withDefaultPoints);
  if (Array.isArray(configured)) {
    const duplicate = configured.find((id, index) => configured.indexOf(id) < index);
    if (duplicate) throw duplicateError(duplicate, path);
    return configured.map((id) => withDefaultPoints(findExercise(id, catalog, path)));
  }
  return Object.entries(configured).map(([id, points]) => ({
    exercise: findExercise(id, catalog, path),
    points,
  }));
}

function findExercise(id: string, catalog: readonly Exercise[], path: string): Exercise {
  const assignable = [...catalog, assignProject(path)];
  const match = assignable.find((exercise) => exercise.id === id);
  if (match) return match;
  const ids = assignable.map((exercise) => exercise.id);
  throw new ClassInputError(
    `${path}: there is no exercise "${id}".`,
    `${formatDidYouMean(id, ids)}Run "npx course list" to see all exercises.`,
  );
}

function resolveAnswerKeysDir(folder: string, path: string, canBeMissing: boolean): string {
  const dir = resolve(dirname(path), folder);
  if (canBeMissing || fileExists(dir)) return dir;
  throw new ClassInputError(
    `${path}: answerKeys points to ${dir}, which doesn't exist.`,
    'Set it to a folder that contains <component>/<exercise>/suite.test.ts, relative to the assignment file.',
  );
}

/** Switches to the custom answer key for an exercise, if there is one. */
function withCustomAnswerKey(assigned: AssignedExercise, answerKeysDir: string): AssignedExercise {
  const answerKey = join(answerKeysDir, assigned.exercise.id);
  if (isProject(assigned.exercise) || !fileExists(join(answerKey, secretFiles.suite)))
    return assigned;
  return { ...assigned, hasCustomSuite: true, exercise: { ...assigned.exercise, answerKey } };
}

function withDefaultPoints(exercise: Exercise): AssignedExercise {
  return { exercise, points: sum(Object.values(exercise.points)) };
}
