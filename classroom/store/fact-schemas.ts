import * as v from 'valibot';
import { GradingRulesSchema } from '../inputs/assignment/grading-rules.ts';
import { IdentitySchema, OwnerSchema } from '../inputs/assignment/identity.ts';
import { listOf, pairOf } from '../inputs/common/stored-json.ts';
import { LearnerHistorySchema } from '../uploads/times/upload-record.ts';
import { AuthorshipSchema } from './authorship.ts';
import { ClassSetupSchema } from './class-setup.ts';
import { EvidenceSchema } from './evidence.ts';
import { StoredNamesSchema } from './known-names.ts';
import type { StoredLearner } from './parse-rows.ts';
import { StoredQuestionSchema } from './questions.ts';
import { ClassRequirementsSchema } from './requirements.ts';
import { UncertainTimesSchema } from './uncertain-times.ts';

const strings = listOf(v.string());

/** The part of a saved `Gradebook` that the store and a change of roster need to know. */
interface Baseline {
  readonly rows: readonly { readonly learner: StoredLearner }[];
}

/** A saved gradebook only serves to list what changed, so only what identifies a grade is checked. */
const BaselineSchema = v.looseObject({
  rules: GradingRulesSchema,
  of: v.number(),
  rows: listOf(
    v.looseObject({
      learner: v.looseObject({ id: v.string(), name: v.string() }),
      total: v.number(),
      cells: listOf(v.looseObject({ exercise: v.string(), points: v.number(), of: v.number() })),
    }),
  ),
}) as v.GenericSchema as v.GenericSchema<Baseline>;

/**
 * The class-wide values in the `facts` table, by their stored names. A default is the value in a
 * class that hasn't been graded yet.
 */
export const factSchemas = {
  rules: v.nullish(GradingRulesSchema, null),
  /** Null if the inputs of the last run weren't saved. */
  'set-up': v.nullish(ClassSetupSchema, null),
  /** The `--groups` option, if the teacher has ever passed it. */
  groups: v.optional(v.picklist(['teams', 'sections'])),
  /** What the roster says about each of its students. */
  names: v.optional(listOf(pairOf(StoredNamesSchema)), []),
  /** Every roster that the class was graded with, oldest first. */
  rosters: listOf(listOf(IdentitySchema)),
  /** 2 if links between rosters are explicit. It's stored along with them. */
  'rosters version': v.optional(v.literal(2)),
  /** Who each adjustment was made for, by table and position. */
  owners: v.optional(v.record(v.string(), listOf(OwnerSchema)), {}),
  /** The teacher's answers about who this week's students were in earlier weeks. */
  links: v.optional(listOf(pairOf(v.string())), []),
  /** The names of each student's files and folders in the download. */
  entries: listOf(pairOf(strings)),
  uploads: listOf(LearnerHistorySchema),
  /** Who wrote each upload, in the order in which the uploads arrived. */
  authors: v.optional(listOf(AuthorshipSchema), []),
  evidence: v.optional(listOf(pairOf(EvidenceSchema)), []),
  /** The doubts about the times of students whose uploads have no records to derive them from. */
  'unsure times': v.optional(UncertainTimesSchema, {}),
  /** Null until a run has looked for questions. */
  questions: v.nullish(listOf(StoredQuestionSchema), null),
  /** The conflicts that merges left. Each is settled once the class has the copy's rows. */
  conflicts: v.optional(
    listOf(v.object({ subject: v.string(), learners: strings, rows: strings })),
    [],
  ),
  'not matched': v.optional(strings, []),
  notes: v.optional(strings, []),
  /**
   * The grades before the run that's in progress or was interrupted. It's null if that's the first
   * run, and undefined if there is no such run.
   */
  'grades before': v.nullish(BaselineSchema),
  /** A cache, by the version of the course and then by job. */
  fingerprints: v.optional(v.record(v.string(), v.record(v.string(), v.nullable(v.string()))), {}),
  /** Null until the class is ready for workers. */
  demand: v.nullish(ClassRequirementsSchema, null),
};

export type FactName = keyof typeof factSchemas;
export type Fact<Name extends FactName> = v.InferOutput<(typeof factSchemas)[Name]>;
