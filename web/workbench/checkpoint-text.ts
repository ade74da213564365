// Typesets the questions of the checkpoints and the recap when the site is built, because the
// workbench has no lessons.
import { type Goal, readGoals } from '../../cluster/index.ts';
import { inlineMarkdown } from '../../content/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  type CheckpointQuestion,
  listReviewedMilestones,
  type Milestone,
} from '../../learner/index.ts';
import {
  checkpointWords,
  listRecapQuestions,
  listReviewQuestions,
  type RecapQuestion,
  type ReviewQuestion,
  recapWords,
} from '../../presenter/index.ts';
import type { Course } from '../reading/course.ts';
import { type RenderContext, typesetLine } from '../reading/typeset-line.ts';
import { typesetQuestion } from '../reading/typeset-question.ts';

/** What a checkpoint shows, in one language. */
export interface CheckpointTexts {
  /** The questions that it can ask. In `html`, a question's id is its index in this list. */
  readonly questions: readonly (CheckpointQuestion & { readonly html: string })[];
  /** The titles of the milestone and its goal. */
  readonly titles: { readonly milestone: string; readonly goal: string };
  readonly needs: Goal['needs'];
}

/** What the recap shows, in one language. */
export interface RecapTexts {
  /** The questions that it can ask, in the same form as a checkpoint's. */
  readonly questions: readonly (RecapQuestion & { readonly html: string })[];
  /** The HTML that follows an answer, by lesson. */
  readonly takeaways: Readonly<Record<string, string>>;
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
    const texts = { questions, titles, needs };
    return [`checkpoints/${milestone.number}.${language}.json`, texts];
  });
}

/** Typesets the recap's questions and their lessons' summaries. */
export function typesetRecap(course: Course): RecapTexts {
  const questions = listRecapQuestions(course.lessons, course.outline);
  const lessons = course.lessons.filter(({ id }) => questions.some(({ lesson }) => lesson === id));
  const takeaways = lessons.map((lesson) => [
    lesson.id,
    typesetLine(inlineMarkdown(recapWords.takeaway(lesson)), createContext(course)).text,
  ]);
  return {
    questions: typesetQuestions(questions, course).map((texts, index) => {
      const { exercises, isBug } = questions[index]!;
      return { ...texts, exercises, isBug };
    }),
    takeaways: Object.fromEntries(takeaways),
  };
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
  const context = createContext(course);
  return questions.map((question, index) => {
    const { title } = course.lessons.find((each) => each.id === question.lesson)!;
    const caption = question.bug ? recapWords.bugTitle() : checkpointWords.source(title);
    const html = typesetQuestion({ ...question, id: String(index) }, caption, context).text;
    return { ...withoutTexts(question), html };
  });
}

function createContext(course: Course): RenderContext {
  // `isControl` leaves out glossary terms, whose popovers are on the lesson pages.
  return {
    course,
    words: course.words,
    link: (address) => address,
    terms: new Set(),
    isControl: true,
  };
}

function withoutTexts({ lesson, id, choices, quiz }: CheckpointQuestion): CheckpointQuestion {
  return {
    lesson,
    id,
    choices: choices.map(({ correct }) => ({ correct })),
    quiz: quiz?.map(withoutTexts),
  };
}
