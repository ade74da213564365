import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import * as v from 'valibot';
import { type Exercise, secretFiles } from '../../exercises/index.ts';
import { type Count, counts } from '../../grader/index.ts';
import { askMeant, readCheckedJson } from './checked-json.ts';
import { ClassInputError } from './class-input-error.ts';
import { isTimeZone, zoneOfDue } from './time-zone.ts';
import { parseWhen } from './when.ts';

/** The title of an assignment that names none. */
export const untitled = 'course';

const share = v.pipe(v.number(), v.minValue(0), v.maxValue(100));
const amount = v.pipe(v.number(), v.minValue(0));

const lateSchema = v.strictObject({
  /** Percent of the points that each day begun after the due time costs. */
  percentPerDay: share,
  /** This much later still counts as in time. */
  graceMinutes: v.optional(amount, 0),
  /** The deduction never exceeds this percentage. */
  atMostPercent: v.optional(share, 100),
  /** After so many days nothing is given any more; absent: never closed. */
  closesAfterDays: v.optional(amount),
});

const AssignmentSchema = v.strictObject({
  /** Name of the column in gradebooks. */
  title: v.optional(v.pipe(v.string(), v.minLength(1)), untitled),
  /** Exercises that count, each with its points, or a list of those that count with their own; absent: all of the course. */
  exercises: v.optional(
    v.union(
      [v.array(v.string()), v.record(v.string(), amount)],
      'use a list of exercises, or an object with points: {"etcd/mvcc-store": 10}',
    ),
  ),
  /** Lessons and goals that belong to it. Learners see them, and they are never graded. */
  lessons: v.optional(v.array(v.string())),
  goals: v.optional(v.array(v.string())),
  /** When it is due: `2026-11-30T23:59:00+01:00`, or without the offset where `timeZone` is set. */
  due: v.optional(v.string()),
  /** Where the class is: times without an offset are read there, and a day is one of its calendar. */
  timeZone: v.optional(v.string()),
  late: v.optional(lateSchema),
  /** What learners read: `class` leaves out the suite's values, `practice` shows all. */
  feedback: v.optional(v.picklist(['class', 'practice']), 'class'),
  /** Which attempt counts where a learner has several; `best` by points after lateness, for each exercise. */
  attempts: v.optional(v.picklist(['last', 'best']), 'last'),
  /** What earns points: each test, each whole step, or each passed exercise. */
  count: v.optional(v.picklist(counts), 'tests'),
  /** How much it counts in a term, beside the other assignments. */
  weight: v.optional(amount, 1),
  /** Ids, names or e-mail addresses of learners who get no grade for it. */
  excused: v.optional(v.array(v.string()), []),
  /** Folder with answer keys of the school's own, laid out as grader/answer-keys; those that it lacks are the course's. */
  answerKeys: v.optional(v.string()),
});

export type LateRule = v.InferOutput<typeof lateSchema>;

/** An exercise as it counts in a class. */
export interface CountingExercise {
  readonly exercise: Exercise;
  /** Full points in the gradebook. */
  readonly points: number;
}

/** What a class works on and how it counts. */
export interface Assignment {
  readonly title: string;
  readonly exercises: readonly CountingExercise[];
  readonly lessons?: readonly string[];
  readonly goals?: readonly string[];
  /** ms since 1970; null: no due time. */
  readonly dueMs: number | null;
  /** Such as `Europe/Berlin`; null: none was named, and a day has 24 hours. */
  readonly timeZone: string | null;
  /** Where times are read that name no zone: `timeZone`, or else as `due` lets us guess. Null: on this computer. */
  readonly clockZone?: string | null;
  readonly late: LateRule | null;
  readonly feedback: 'class' | 'practice';
  readonly attempts: 'last' | 'best';
  readonly count: Count;
  readonly weight: number;
  readonly excused: readonly string[];
}

/** All exercises with their own points, never late: a class without an assignment.json. */
export function wholeCourse(catalog: readonly Exercise[]): Assignment {
  const exercises = catalog.map(withOwnPoints);
  const rules = { dueMs: null, timeZone: null, late: null } as const;
  return {
    title: untitled,
    exercises,
    feedback: 'class',
    attempts: 'last',
    count: 'tests',
    weight: 1,
    excused: [],
    ...rules,
  };
}

/** Reads an assignment.json. Throws ClassInputError that names field, value and fix. */
export function parseAssignment(
  text: string,
  path: string,
  catalog: readonly Exercise[],
): Assignment {
  const given = readCheckedJson(AssignmentSchema, text, path);
  const keys = given.answerKeys && answerKeysFolder(given.answerKeys, path);
  const exercises = listCounting(given.exercises, catalog, path);
  if (given.late && !given.due)
    throw new ClassInputError(`${path}: late is set, but due is not.`, 'Set due, or remove late.');
  const timeZone = readTimeZone(given.timeZone, path);
  return {
    title: given.title,
    exercises: exercises.map((counting) => withKeys(counting, keys || undefined)),
    lessons: given.lessons,
    goals: given.goals,
    dueMs: given.due === undefined ? null : parseWhen(given.due, `${path}: due`, timeZone),
    timeZone,
    clockZone: timeZone ?? zoneOfDue(given.due ?? ''),
    late: given.late ?? null,
    feedback: given.feedback,
    attempts: given.attempts,
    count: given.count,
    weight: given.weight,
    excused: given.excused,
  };
}

function readTimeZone(name: string | undefined, path: string): string | null {
  if (name === undefined) return null;
  if (isTimeZone(name)) return name;
  throw new ClassInputError(
    `${path}: timeZone is ${JSON.stringify(name)}, which isn't a known time zone.`,
    'Use a name such as Europe/Berlin or America/New_York.',
  );
}

/** What counts for how much: by points of the class, by the exercises' own, or the whole course. */
function listCounting(
  named: readonly string[] | Readonly<Record<string, number>> | undefined,
  catalog: readonly Exercise[],
  path: string,
): readonly CountingExercise[] {
  if (named === undefined) return catalog.map(withOwnPoints);
  if (isList(named)) return named.map((id) => withOwnPoints(findExercise(id, catalog, path)));
  return Object.entries(named).map(([id, points]) => ({
    exercise: findExercise(id, catalog, path),
    points,
  }));
}

function isList(named: object): named is readonly string[] {
  return Array.isArray(named);
}

function findExercise(id: string, catalog: readonly Exercise[], path: string): Exercise {
  const found = catalog.find((exercise) => exercise.id === id);
  if (found) return found;
  const ids = catalog.map((exercise) => exercise.id);
  throw new ClassInputError(
    `${path}: there is no exercise "${id}".`,
    `${askMeant(id, ids)}Run "npx course list" to see all exercises.`,
  );
}

function answerKeysFolder(folder: string, path: string): string {
  const dir = resolve(dirname(path), folder);
  if (existsSync(dir)) return dir;
  throw new ClassInputError(
    `${path}: answerKeys points to ${dir}, which doesn't exist.`,
    'Set it to a folder that contains <component>/<exercise>/suite.test.ts, relative to the assignment file.',
  );
}

/** The school's own suite for an exercise where it has one. */
function withKeys(counting: CountingExercise, keys: string | undefined): CountingExercise {
  const { exercise } = counting;
  if (keys === undefined || !existsSync(join(keys, exercise.id, secretFiles.suite)))
    return counting;
  return { ...counting, exercise: { ...exercise, answerKey: join(keys, exercise.id) } };
}

function withOwnPoints(exercise: Exercise): CountingExercise {
  return {
    exercise,
    points: Object.values(exercise.points).reduce((sum, points) => sum + points, 0),
  };
}
