import {
  formatChoiceFeedback,
  formatNotice,
  formatQuestion,
  formatQuiz,
  formatQuizAnswers,
  getChoiceLetter,
  type Question,
} from '../../content/index.ts';
import type { ProgressFile } from '../../learner/index.ts';
import type { PrintOptions } from '../../text/index.ts';
import { joinItems, t } from '../../text/messages.ts';
import { getActiveLanguage } from '../choose-language.ts';
import { ask } from '../prompt.ts';
import { openSession } from '../session.ts';
import { getPageStyle, printColored, printText } from '../terminal.ts';
import { renderMarkdown } from './cluster/goal/wording.ts';
import { type Quiz, readQuiz } from './read-quiz.ts';

interface QuizOptions {
  readonly answers?: boolean;
  readonly workspace?: string;
}

/**
 * Asks the questions of a lesson or a checkpoint one at a time, and explains each answer. Without a
 * terminal, prints the questions instead.
 */
export async function quiz(id: string, { answers, workspace }: QuizOptions): Promise<void> {
  const language = getActiveLanguage();
  const chosen = await readQuiz(id, language, workspace);
  const style = getPageStyle();
  if (answers || !process.stdin.isTTY || !process.stdout.isTTY) {
    const { wording, questions } = chosen;
    const format = answers ? formatQuizAnswers : formatQuiz;
    printColored(format({ wording, blocks: [{ type: 'quiz', questions }] }, style));
  } else {
    const { progress } = await openSession(workspace);
    await askQuestions(chosen, progress, style);
  }
  if (chosen.closing) printColored(`\n${renderMarkdown(chosen.closing)}`);
}

async function askQuestions(
  { id, wording, questions, record, revealsAnswers }: Quiz,
  progress: ProgressFile,
  style: PrintOptions,
): Promise<void> {
  let correctCount = 0;
  if (wording) printText(`${formatNotice(wording)}\n\n`);
  for (const [index, question] of questions.entries()) {
    printColored(`${formatQuestion(question, index + 1, style)}\n`);
    const choice = await promptForChoice(question);
    progress.update((before) => record(before, question, choice));
    printColored(`\n${formatChoiceFeedback(question, choice, style)}\n`);
    const answer = question.choices.findIndex(({ correct }) => correct);
    if (choice === answer) correctCount += 1;
    else if (revealsAnswers) printColored(`${formatChoiceFeedback(question, answer, style)}\n`);
  }
  const score = t('{correct} of {total} correct. To try again: npx course quiz {id}', {
    correct: correctCount,
    total: questions.length,
    id,
  });
  printText(`${score}\n`);
}

/** Prompts until the answer is the letter of one of the choices, and returns its index. */
async function promptForChoice({ choices }: Question): Promise<number> {
  const letters = choices.map((_, index) => getChoiceLetter(index));
  const prompt = t('Your answer ({letters}): ', { letters: joinItems(letters) });
  for (;;) {
    const answer = (await ask(prompt)).trim().toLowerCase();
    const choice = letters.indexOf(answer);
    if (choice >= 0) return choice;
    printText(`${t('"{answer}" isn\'t one of the choices.', { answer })}\n`);
  }
}
