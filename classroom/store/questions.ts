import * as v from 'valibot';
import { listOf, pairOf } from '../inputs/common/stored-json.ts';

const strings = listOf(v.string());

const QuestionSchema = v.object({
  about: v.picklist([
    'groups',
    'authors',
    'owner',
    'attempt',
    'time',
    'unread',
    'person',
    'points',
    'extension',
  ]),
  /** The subject to use with `--answer`, if the question is answered that way. */
  subject: v.optional(v.string()),
  /** The ids of the students whose grades depend on it. */
  learners: strings,
  /** The exercises that stay ungraded until it's answered. */
  exercises: strings,
  /** Overrides `exercises` for individual students. */
  held: v.optional(listOf(pairOf(strings))),
  /** For a `time` question, the numbers of the affected attempts. */
  attempts: v.optional(listOf(v.number())),
  /** The uploads whose times answer it if the teacher sets them, by student and attempt. */
  settledBy: v.optional(listOf(pairOf(v.number()))),
  /**
   * The input that it's about: the parts of an unmatched entry's path, the attempts to choose from,
   * or the unparsed values. Null if an older release didn't list them all.
   */
  basis: v.optional(v.nullable(strings)),
  /** Only for people to read. It changes between releases, so no decision may depend on it. */
  text: v.string(),
  /** Instructions for answering. */
  remedy: v.string(),
});

export const StoredQuestionSchema = v.object({
  ...QuestionSchema.entries,
  /**
   * The number of decisions when it was first asked. Earlier choices were made among different
   * attempts.
   */
  since: v.number(),
});

/** A question that only the teacher can answer, and without which a grade would be a guess. */
export type Question = Readonly<v.InferOutput<typeof QuestionSchema>>;

/** A question as stored with the class. */
export type StoredQuestion = Readonly<v.InferOutput<typeof StoredQuestionSchema>>;

/**
 * Prepares a new run's questions for storage. `previous` is null if the class has never stored any,
 * in which case its existing choices stay valid.
 */
export function toStoredQuestions(
  questions: readonly Question[],
  previous: readonly StoredQuestion[] | null,
  decisionCount: number,
): StoredQuestion[] {
  const sinceByKey = new Map(previous?.map((one) => [getQuestionKey(one), one.since]));
  return questions.map((question) => ({
    basis: [],
    ...question,
    since: sinceByKey.get(getQuestionKey(question)) ?? (previous ? decisionCount : 0),
  }));
}

/**
 * Omits a question about authors while its students' teams are in question, because that answer may
 * settle it. Their grades are held either way.
 */
export function postponeAuthors(questions: readonly Question[]): Question[] {
  const open = questions.filter(({ about, subject }) => about === 'groups' && subject);
  const waiting = new Set(open.flatMap(({ learners }) => learners));
  return questions.filter(
    ({ about, learners }) =>
      about !== 'authors' || waiting.size === 0 || !learners.every((id) => waiting.has(id)),
  );
}

/** Returns a key that stays the same for as long as a question does, however it's worded. */
export function getQuestionKey({
  about,
  subject,
  learners,
  exercises,
  attempts,
  basis = [],
}: Question): string {
  return JSON.stringify([about, subject, learners, exercises, attempts, basis]);
}
