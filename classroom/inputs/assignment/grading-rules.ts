import * as v from 'valibot';
import { scoringModes } from '../../../grader/index.ts';
import { listOf } from '../common/stored-json.ts';
import { lateSchema } from './assignment.ts';

const GradebookColumnSchema = v.object({ id: v.string(), title: v.string(), points: v.number() });

export const GradingRulesSchema = v.object({
  title: v.string(),
  exercises: listOf(GradebookColumnSchema),
  /** What each test group is worth, by exercise. Older releases didn't record it. */
  groupPoints: v.exactOptional(v.record(v.string(), v.record(v.string(), v.number()))),
  /** The names of the assigned goals, which earn no points. */
  goals: listOf(v.string()),
  dueMs: v.nullable(v.number()),
  timeZone: v.nullable(v.string()),
  /** See `Assignment`. It's absent if the deadline's offset isn't known. */
  clockZone: v.exactOptional(v.nullable(v.string())),
  late: v.nullable(lateSchema),
  feedback: v.picklist(['class', 'practice']),
  attempts: v.picklist(['last', 'best']),
  count: v.picklist(scoringModes),
  /** The assignment's weight in the term total. */
  weight: v.number(),
  /** The ids of the students that the assignment excuses. */
  excused: listOf(v.string()),
});

/** An exercise's column in the gradebook. */
export type GradebookColumn = Readonly<v.InferOutput<typeof GradebookColumnSchema>>;

/** A class's grading rules, as stored in its database. */
export type GradingRules = Readonly<v.InferOutput<typeof GradingRulesSchema>>;
