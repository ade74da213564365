// Typesets the checkpoints' questions when the site is built, because the workbench has no lessons.
import { readGoals } from '../../cluster/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { type CheckpointQuestion, getCorePath, listMilestones } from '../../learner/index.ts';
import { checkpointWords, listReviewQuestions } from '../../presenter/index.ts';
import type { Course } from '../reading/course.ts';
import type { RenderContext } from '../reading/typeset-line.ts';
import { typesetQuestion } from '../reading/typeset-question.ts';

/** What the checkpoints show, in one language. */
export interface CheckpointTexts {
  /** The questions of the core path. In `html`, a question's id is its index in this list. */
  readonly questions: readonly (CheckpointQuestion & { readonly html: string })[];
  /** The titles of each milestone and its goal, by the milestone's id. */
  readonly titles: Readonly<Record<string, { readonly milestone: string; readonly goal: string }>>;
}

export function typesetCheckpoints(course: Course): CheckpointTexts {
  const { outline, words } = course;
  // `isControl` leaves out glossary terms, whose popovers are on the lesson pages.
  const context: RenderContext = {
    course,
    words,
    link: (address) => address,
    terms: new Set(),
    isControl: true,
  };
  const lessons = course.lessons.filter((lesson) =>
    getCorePath(outline).some(({ kind, id }) => kind === 'lesson' && id === lesson.id),
  );
  const questions = listReviewQuestions(lessons).map((question, index) => {
    const { lesson, id, choices } = question;
    const caption = checkpointWords.source(lessons.find((each) => each.id === lesson)!.title);
    const html = typesetQuestion({ ...question, id: String(index) }, caption, context).text;
    return { lesson, id, choices: choices.map(({ correct }) => ({ correct })), html };
  });
  const goals = readGoals(courseRoot, words.language);
  const titles = listMilestones(outline).map(({ id, title, goal }) => [
    id,
    { milestone: title, goal: goals.find(({ name }) => name === goal)!.title },
  ]);
  return { questions, titles: Object.fromEntries(titles) };
}
