// Typesets the checkpoints' questions when the site is built, because the workbench has no lessons.
import { type Goal, readGoals } from '../../cluster/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  type CheckpointQuestion,
  listReviewedMilestones,
  type Milestone,
} from '../../learner/index.ts';
import {
  checkpointWords,
  listQuizQuestions,
  listReviewQuestions,
  type ReviewQuestion,
} from '../../presenter/index.ts';
import type { Course } from '../reading/course.ts';
import type { RenderContext } from '../reading/typeset-line.ts';
import { typesetQuestion } from '../reading/typeset-question.ts';

/** What a checkpoint shows, in one language. */
export interface CheckpointTexts {
  /** The questions that it can ask. In `html`, a question's id is its index in this list. */
  readonly questions: readonly (CheckpointQuestion & { readonly html: string })[];
  /** The quiz questions of the milestone's own lessons, in the same form, for the recap. */
  readonly recapQuestions: CheckpointTexts['questions'];
  /** The titles of the milestone and its goal. */
  readonly titles: { readonly milestone: string; readonly goal: string };
  readonly needs: Goal['needs'];
}

/** Typesets every checkpoint in the course's language, keyed by its file name among the assets. */
export function typesetCheckpoints(course: Course): [name: string, texts: CheckpointTexts][] {
  const { language } = course.words;
  const goals = readGoals(courseRoot, language);
  return course.outline.milestones.map((milestone) => {
    const { title, needs } = goals.find(({ name }) => name === milestone.goal)!;
    const titles = { milestone: milestone.title, goal: title };
    const reviewed = findLessons(listReviewedMilestones(course.outline, milestone), course);
    const questions = typesetQuestions(listReviewQuestions(reviewed), course);
    const recapQuestions = typesetQuestions(
      listQuizQuestions(findLessons([milestone], course)),
      course,
    );
    const texts = { questions, recapQuestions, titles, needs };
    return [`checkpoints/${milestone.number}.${language}.json`, texts];
  });
}

function findLessons(milestones: readonly Milestone[], { lessons }: Course): Course['lessons'] {
  const items = milestones.flatMap(({ items }) => items);
  return lessons.filter((lesson) =>
    items.some(({ kind, id }) => kind === 'lesson' && id === lesson.id),
  );
}

function typesetQuestions(
  questions: readonly ReviewQuestion[],
  course: Course,
): CheckpointTexts['questions'] {
  const { lessons, words } = course;
  // `isControl` leaves out glossary terms, whose popovers are on the lesson pages.
  const context: RenderContext = {
    course,
    words,
    link: (address) => address,
    terms: new Set(),
    isControl: true,
  };
  return questions.map((question, index) => {
    const caption = checkpointWords.source(
      lessons.find((each) => each.id === question.lesson)!.title,
    );
    const html = typesetQuestion({ ...question, id: String(index) }, caption, context).text;
    return { ...withoutTexts(question), html };
  });
}

function withoutTexts({ lesson, id, choices, quiz }: CheckpointQuestion): CheckpointQuestion {
  return {
    lesson,
    id,
    choices: choices.map(({ correct }) => ({ correct })),
    quiz: quiz?.map(withoutTexts),
  };
}
