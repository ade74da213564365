import { createInterface } from 'node:readline/promises';
import {
  answerText,
  findLesson,
  type Lesson,
  letterOf,
  type Question,
  questionsOf,
  questionText,
  quizAnswersText,
  quizText,
  readGlossary,
  readLesson,
  readLessonHeads,
} from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import type { ProgressFile } from '../../learner/index.ts';
import { answerQuestion } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import type { PageStyle } from '../../text/index.ts';
import { getCurrentLanguage } from '../choose-language.ts';
import { openSession } from '../session.ts';
import { handleSuspend } from '../suspend-prompt.ts';
import { getPageStyle, printColored, printText } from '../terminal.ts';

interface QuizOptions {
  readonly answers?: boolean;
  readonly workspace?: string;
}

type Ask = (prompt: string) => Promise<string>;

/** Asks a lesson's questions one by one and says why each answer is right or wrong; without a terminal it prints them. */
export async function quiz(id: string, { answers, workspace }: QuizOptions): Promise<void> {
  const language = getCurrentLanguage(workspace);
  const head = findLesson(readLessonHeads(courseRoot, language), id);
  const lesson = readLesson(head, readGlossary(courseRoot, language));
  if (questionsOf(lesson).length === 0)
    throw new UsageError(
      `The lesson ${lesson.id} has no questions.`,
      'Run "npx course list" to see the lessons.',
    );
  const style = getPageStyle();
  if (answers || !process.stdin.isTTY || !process.stdout.isTTY) {
    printColored((answers ? quizAnswersText : quizText)(lesson, style));
    return;
  }
  const { progress } = await openSession(workspace);
  const lines = createInterface({ input: process.stdin, output: process.stdout });
  handleSuspend(lines);
  try {
    await askAll(lesson, progress, style, (prompt) => lines.question(prompt));
  } finally {
    lines.close();
  }
}

async function askAll(
  lesson: Lesson,
  progress: ProgressFile,
  style: PageStyle,
  ask: Ask,
): Promise<void> {
  const questions = questionsOf(lesson);
  let right = 0;
  if (lesson.wording) printText(`${lesson.wording.notice}\n\n`);
  for (const [index, question] of questions.entries()) {
    printColored(`${questionText(question, index + 1, style)}\n`);
    const choice = await choiceFor(question, ask);
    progress.update((before) => answerQuestion(before, lesson.id, question.id, choice));
    if (question.choices[choice]!.correct) right += 1;
    printColored(`\n${answerText(question, choice, style)}\n`);
  }
  printText(
    `${right} of ${questions.length} correct. To try again: npx course quiz ${lesson.id}\n`,
  );
}

/** Asks until the answer is a letter of the question. */
async function choiceFor({ choices }: Question, ask: Ask): Promise<number> {
  const letters = choices.map((_, index) => letterOf(index));
  for (;;) {
    const answer = (await ask(`Your answer (${letters.join(', ')}): `)).trim().toLowerCase();
    const choice = letters.indexOf(answer);
    if (choice >= 0) return choice;
    printText(`"${answer}" isn't one of the choices.\n`);
  }
}
