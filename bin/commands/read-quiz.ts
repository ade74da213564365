import { readGoals } from '../../cluster/index.ts';
import {
  findLesson,
  type Lesson,
  listQuestions,
  type Question,
  readGlossary,
  readLesson,
  readLessonHeads,
} from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  answerCheckpoint,
  answerQuestion,
  listCheckpointLessons,
  type Milestone,
  noProgress,
  type Outline,
  openProgress,
  type Progress,
  pickQuestions,
  pickRemainingQuestions,
  readCourseOutline,
  tryFindWorkspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import {
  checkpointWords,
  listReviewQuestions,
  listTakeaways,
  type ReviewQuestion,
} from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { describeObstacle } from './cluster/goal/prerequisites.ts';
import { formatShellBlock } from './cluster/goal/wording.ts';
import { addWorkspaceFlag } from './workspace-flag.ts';

/** Questions to ask, and where their answers go. */
export interface Quiz<Asked extends Question = Question> {
  /** The argument that names it. */
  readonly id: string;
  readonly wording: Lesson['wording'];
  readonly questions: readonly Asked[];
  record(progress: Progress, question: Asked, choice: number): Progress;
  /** Whether a wrong answer is followed by the correct one. */
  readonly revealsAnswers?: boolean;
  /** Markdown to print after the questions. */
  readonly closing?: string;
}

/** Reads a lesson's quiz, or a checkpoint's for an id such as `checkpoint-2`. Throws UsageError. */
export async function readQuiz(
  id: string,
  language: string,
  workspace: string | undefined,
): Promise<Quiz> {
  return id.startsWith('checkpoint')
    ? readCheckpointQuiz(id, language, workspace)
    : readLessonQuiz(id, language);
}

function readLessonQuiz(id: string, language: string): Quiz {
  const head = findLesson(readLessonHeads(courseRoot, language), id);
  const lesson = readLesson(head, readGlossary(courseRoot, language));
  const questions = listQuestions(lesson);
  if (questions.length === 0)
    throw new UsageError(
      t('The lesson {id} has no questions.', { id: lesson.id }),
      t('Run "npx course list" to see the lessons.'),
    );
  return {
    id: lesson.id,
    wording: lesson.wording,
    questions,
    record: (progress, question, choice) =>
      answerQuestion(progress, lesson.id, question.id, choice),
  };
}

async function readCheckpointQuiz(
  id: string,
  language: string,
  workspace: string | undefined,
): Promise<Quiz<ReviewQuestion>> {
  const { outline, wording } = await readCourseOutline(courseRoot, language);
  const milestone = findMilestone(outline, id);
  const found = tryFindWorkspace({ from: process.cwd(), flag: workspace, toRead: true });
  const progress = found ? openProgress(found).read() : noProgress;
  const heads = readLessonHeads(courseRoot, language);
  const glossary = readGlossary(courseRoot, language);
  const lessons = listCheckpointLessons(outline, progress, milestone).map((lesson) =>
    readLesson(findLesson(heads, lesson), glossary),
  );
  const candidates = listReviewQuestions(lessons);
  const remaining = pickRemainingQuestions(candidates, progress, milestone);
  return {
    id,
    wording,
    // Someone who asks for the quiz again after answering everything gets a new round.
    questions: remaining.length > 0 ? remaining : pickQuestions(candidates, progress),
    record: (before, question, choice) =>
      answerCheckpoint(before, milestone.id, question, choice, Date.now()),
    revealsAnswers: true,
    closing: addWorkspaceFlag(formatClosing(milestone, language), { workspace }),
  };
}

function findMilestone({ milestones }: Outline, id: string): Milestone {
  const milestone = milestones.find(({ number }) => id === `checkpoint-${number}`);
  if (milestone) return milestone;
  throw new UsageError(
    t('There is no checkpoint named "{id}".', { id }),
    t('Choose one from checkpoint-1 to checkpoint-{total}.', { total: milestones.length }),
  );
}

function formatClosing(milestone: Milestone, language: string): string {
  const goal = readGoals(courseRoot, language).find(({ name }) => name === milestone.goal)!;
  return [
    `## ${t('Takeaways')}`,
    listTakeaways(milestone)
      .map(({ summary }) => `- ${summary}`)
      .join('\n'),
    `## ${checkpointWords.goalHeading()}`,
    checkpointWords.goal(goal.title, milestone),
    describeObstacle(goal) ?? [],
    formatShellBlock(
      `${goal.throwaway ? '' : 'npx course cluster up\n'}npx course cluster goal ${milestone.goal}`,
    ),
  ]
    .flat()
    .join('\n\n');
}
