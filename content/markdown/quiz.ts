import * as v from 'valibot';
import { AuthorError, validateContent } from '../../exercises/index.ts';
import type { Question } from '../lesson.ts';
import { readYaml, text, withErrorLocation } from '../yaml.ts';

const ChoiceSchema = v.strictObject({
  text,
  correct: v.optional(v.boolean(), false),
  mutant: v.exactOptional(text),
  /** Shown after the reader picks this choice, to explain why it's right or wrong. */
  why: text,
});

const QuestionSchema = v.strictObject({
  id: v.pipe(
    v.string(),
    v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'use lowercase words joined by hyphens'),
  ),
  checkpoint: v.exactOptional(v.boolean()),
  question: text,
  bug: v.exactOptional(v.strictObject({ exercise: text, output: text })),
  choices: v.pipe(v.array(ChoiceSchema), v.minLength(2, 'provide at least two choices')),
});

/**
 * Parses the YAML of one `quiz` fence. `part` identifies it in errors, such as `quiz 1`. Throws
 * AuthorError.
 */
export function readQuiz(yaml: string, file: string, part: string): Question[] {
  const list = readYaml(yaml, file, part);
  if (!Array.isArray(list) || list.length === 0)
    throw new AuthorError(
      file,
      part,
      'is not a list of questions',
      'write `- id: ...` for each question',
    );
  return list.map((value, index) => readQuestion(value, file, `${part}, question ${index + 1}`));
}

function readQuestion(value: unknown, file: string, part: string): Question {
  const question = withErrorLocation(part, () => validateContent(QuestionSchema, value, file));
  const correct = question.choices.filter((choice) => choice.correct).length;
  if (correct !== 1)
    throw new AuthorError(
      file,
      `${part} ("${question.id}")`,
      correct === 0 ? 'has no correct choice' : `has ${correct} correct choices`,
      'mark exactly one choice with `correct: true`',
    );
  if (question.choices.some(({ mutant }) => Boolean(mutant) !== Boolean(question.bug)))
    throw new AuthorError(
      file,
      `${part} ("${question.id}")`,
      question.bug ? 'has a choice without a `mutant`' : 'names a `mutant`, but has no `bug`',
      'give the question a `bug`, and each choice a `mutant`',
    );
  return question;
}

/** Throws AuthorError if two questions in a lesson share an ID, because answers are saved by ID. */
export function checkQuestionIds(questions: readonly Question[], file: string): void {
  const seen = new Set<string>();
  for (const { id } of questions) {
    if (seen.has(id))
      throw new AuthorError(
        file,
        `question "${id}"`,
        'appears twice',
        'give each question in the lesson a unique id',
      );
    seen.add(id);
  }
}
