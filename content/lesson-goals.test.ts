import { expect, it } from 'vitest';
import { readGoals } from '../cluster/index.ts';
import { courseRoot } from '../grader/index.ts';
import { readGlossary } from './glossary.ts';
import { readLessonHeads } from './lesson-heads.ts';
import { readLesson } from './lessons.ts';
import { lessonText } from './print/lesson-text.ts';

const goals = readGoals(courseRoot);
const heads = readLessonHeads(courseRoot);
const glossary = readGlossary(courseRoot);

it.each(goals)('the goal $name is named by its lesson $lesson, before More', ({ name, lesson }) => {
  const head = heads.find(({ id }) => id === lesson);
  expect(head, 'a lesson with this id').toBeDefined();
  const text = lessonText(readLesson(head!, glossary, goals), { width: 200 });
  const [shown = ''] = text.split(/^\W*More$/m);
  const named = [...shown.matchAll(/\):\s+npx course cluster goal ([\w-]+)/g)].map(
    ([, each]) => each,
  );
  expect(named).toContain(name);
  expect(named).toHaveLength(goals.filter((goal) => goal.lesson === lesson).length);
});
