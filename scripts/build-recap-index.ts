// Writes the index with which `launch` chooses the lessons for its recap.
import { hashLesson, type RecapIndex, recapIndexPath } from '../bin/commands/launch/recap-index.ts';
import { readLessons } from '../content/lessons.ts';
import { listLanguages } from '../exercises/index.ts';
import { writeBuilt } from '../grader/bundle/built-file.ts';
import { courseRoot } from '../grader/index.ts';
import { type CheckpointQuestion, readCourseOutline } from '../learner/index.ts';
import { listRecapQuestions } from '../presenter/index.ts';

export async function buildRecapIndex(): Promise<void> {
  const { outline } = await readCourseOutline(courseRoot);
  const lessons = listLanguages(courseRoot).flatMap((language) => {
    try {
      return readLessons(courseRoot, language);
    } catch {
      // `author check` explains what's wrong with a lesson, and it needs a build to run.
      return [];
    }
  });
  const index: RecapIndex = Object.fromEntries(
    lessons.map((lesson) => [
      hashLesson(lesson),
      listRecapQuestions([lesson], outline).map(({ exercises, isBug, ...question }) => ({
        ...omitTexts(question),
        exercises,
        isBug,
      })),
    ]),
  );
  writeBuilt(recapIndexPath, index);
}

function omitTexts({ lesson, id, choices, quiz }: CheckpointQuestion): CheckpointQuestion {
  return {
    lesson,
    id,
    choices: choices.map(({ correct }) => ({ correct })),
    quiz: quiz?.map(omitTexts),
  };
}
