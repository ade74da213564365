import {
  ClassInputError,
  findLearnerCell,
  findRecipients,
  formatLearners,
  type GradebookRow,
  getCell,
  projectExercise,
} from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';
import { describeReplaced, describeUnaffected } from './describe-learner.ts';

/** The options of `course class comment`. */
export interface ClassCommentOptions {
  readonly out: string;
  readonly team?: boolean;
}

/** A line comment's raw command-line arguments. */
interface LineCommentArgs {
  readonly learner: string;
  readonly exercise: string;
  readonly line: string;
  readonly text: string;
}

/**
 * Adds a comment to the learner's feedback page, or removes it if the text is `none`. `args` is
 * either the text alone, or the exercise, line and text.
 */
export async function classComment(
  learner: string,
  args: readonly string[],
  options: ClassCommentOptions,
): Promise<void> {
  const [first = '', line = '', text = ''] = args;
  if (args.length === 3) return commentLine({ learner, exercise: first, line, text }, options);
  if (
    args.length === 1 &&
    ![...readCatalog(courseRoot), projectExercise].some(({ id }) => id === first)
  )
    return commentOverall(learner, first, options);
  throw new ClassInputError(
    `The comment is incomplete: ${JSON.stringify([learner, ...args].join(' '))}.`,
    'For a line comment, pass the exercise, the line number and the text. For an overall comment, pass only the text. Put the text in quotes.',
  );
}

async function commentOverall(
  learner: string,
  rawText: string,
  { out, team }: ClassCommentOptions,
): Promise<void> {
  const text = rawText === 'none' ? null : rawText.trim() || null;
  const lines = await changeClass(out, async (course) => {
    const recipients = await findRecipients(course, learner, { wholeTeam: team });
    const { rows } = recipients;
    await course.commentOverall({ learner: rows[0]!.learner.id, recipients, text });
    const oldTexts = rows.map(({ comment }) => comment);
    return [
      `${text === null ? 'No comment' : 'Your comment'} appears at the top of the feedback page for ${formatLearners(rows)}.\n`,
      describeReplacedComments(rows, oldTexts, text),
      describeUnaffected(recipients),
    ];
  });
  printText(lines.join(''));
}

async function commentLine(
  { learner, exercise, line, text: rawText }: LineCommentArgs,
  { out, team }: ClassCommentOptions,
): Promise<void> {
  const number = Number(line);
  if (!(Number.isInteger(number) && number > 0))
    throw new ClassInputError(
      `${JSON.stringify(line)} isn't a valid line number.`,
      "Pass a line number in the student's file, counting from 1.",
    );
  const text = rawText === 'none' ? null : rawText;
  const lines = await changeClass(out, async (course) => {
    const recipients = await findRecipients(course, learner, { wholeTeam: team, exercise });
    const { rows } = recipients;
    const { id, cell } = await findLearnerCell(course, rows[0]!.learner.id, exercise);
    const others = rows.filter((row) => getCell(row, cell.exercise).job !== cell.job);
    if (others.length > 0)
      throw new ClassInputError(
        `Another version of ${cell.exercise} counts for ${formatLearners(others)}, so line ${number} isn't the same for the whole team.`,
        'Comment for each student separately, or use `class attempt` to choose one attempt for all.',
      );
    const oldTexts = await Promise.all(
      rows.map((row) => course.findComment(row, cell.exercise, number)),
    );
    const code = await course.comment({ learner: id, recipients, exercise, line: number, text });
    return [
      `${text === null ? 'No comment' : 'Your comment'} for ${formatLearners(rows)} appears next to line ${number}: ${code.trim()}\n`,
      describeReplacedComments(rows, oldTexts, text),
      describeUnaffected(recipients),
    ];
  });
  printText(lines.join(''));
}

/** A comment that every member had was the team's, and isn't worth mentioning. */
function describeReplacedComments(
  rows: readonly GradebookRow[],
  oldTexts: readonly (string | undefined)[],
  text: string | null,
): string {
  return new Set(oldTexts).size > 1 ? describeReplaced(rows, oldTexts, text) : '';
}
