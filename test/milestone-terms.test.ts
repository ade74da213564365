// Learners take the later milestones in any order, so each may only assume the core path.
import { expect, it } from 'vitest';
import { findEarlyTerms, readGlossary, readLessons } from '../content/index.ts';
import { readCatalog } from '../exercises/catalog.ts';
import { coursePath } from '../exercises/course-path.ts';
import { courseRoot } from '../grader/index.ts';
import { listPathTexts } from '../learner/outline/core-path-texts.ts';
import { buildOutline, itemsOf } from '../learner/outline/outline.ts';

const lessons = readLessons(courseRoot);
const glossary = readGlossary(courseRoot);
const items = itemsOf(buildOutline(lessons, readCatalog(courseRoot)));

it.each(coursePath.later)("$title explains every term that the core path doesn't", (milestone) => {
  const path = [...coursePath.core, milestone]
    .flatMap((each) => each.lessons)
    .flatMap((id) =>
      items.filter((item) => (item.kind === 'exercise' ? item.exercise.lesson : item.id) === id),
    );
  const findings = findEarlyTerms(listPathTexts(path, lessons), glossary);
  expect(findings.map(({ message }) => message)).toEqual([]);
});
