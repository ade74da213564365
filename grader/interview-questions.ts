import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';
import { AuthorError, secretFiles } from '../exercises/index.ts';
import { decodeText } from '../text/index.ts';

const textSchema = v.pipe(
  v.string('write text there, in quotes or after >-'),
  v.trim(),
  v.nonEmpty('fill it in'),
);

const questionSchema = withKeys({
  question: textSchema,
  answer: textSchema,
  /** What earns 2, 1 and 0 points. */
  guide: withKeys({ full: textSchema, partial: textSchema, none: textSchema }),
  /** Changes the situation, since students can read the model answer. */
  followUp: withKeys({ question: textSchema, answer: textSchema }),
});

const questionsSchema = withKeys({
  /** Why the real component works this way. */
  design: questionSchema,
  /** What would go wrong in a cluster without some part of the student's code. */
  failure: questionSchema,
  /** How the student would change their code for a new requirement. */
  change: questionSchema,
});

/** A question for a student, and how to mark the response. Its texts have code in backticks. */
export type InterviewQuestion = v.InferOutput<typeof questionSchema>;

/** The contents of an exercise's interview.yaml. */
export type InterviewQuestions = v.InferOutput<typeof questionsSchema>;

/**
 * Reads the interview questions in an answer key's directory, or returns null if it has none. Throws
 * AuthorError.
 */
export function readInterviewQuestions(answerKey: string): InterviewQuestions | null {
  const path = join(answerKey, secretFiles.interview);
  if (!statSync(path, { throwIfNoEntry: false })) return null;
  const result = v.safeParse(questionsSchema, readYaml(path));
  if (result.success) return result.output;
  // A misspelled key is also a missing one, but the misspelling is easier to find.
  const issue = result.issues.find(isUnknownKey) ?? result.issues[0];
  throw new AuthorError(path, v.getDotPath(issue) ?? '', describeIssue(issue), issue.message);
}

function withKeys<T extends v.ObjectEntries>(entries: T): v.StrictObjectSchema<T, string> {
  return v.strictObject(entries, `use exactly these keys: ${Object.keys(entries).join(', ')}`);
}

function readYaml(path: string): unknown {
  const text = decodeText(readFileSync(path));
  try {
    return parse(text);
  } catch (error) {
    const problem = (error as Error).message.replace(/:?\n.*/s, '');
    throw new AuthorError(path, '', `is not valid YAML: ${problem}`, 'correct the syntax there');
  }
}

function describeIssue(issue: v.BaseIssue<unknown>): string {
  if (isUnknownKey(issue)) return 'is not a known key';
  if (issue.input === undefined) return 'is missing';
  return issue.input === null || issue.input === ''
    ? 'is empty'
    : `is ${JSON.stringify(issue.input)}`;
}

function isUnknownKey({ expected }: v.BaseIssue<unknown>): boolean {
  return expected === 'never';
}
