// Learners take the later milestones in any order, so each may only assume the core path.

import { expect, it } from 'vitest';
import { findEarlyTerms, readGlossary } from '../content/index.ts';
import { readCatalog } from '../exercises/catalog.ts';
import { courseRoot } from '../grader/index.ts';
import { buildOutline, getCorePath, listLaterMilestones } from '../learner/index.ts';
import { listPathTexts } from '../learner/outline/core-path-texts.ts';
import { getCourseLessons } from './support/course-lessons.ts';

const lessons = getCourseLessons();
const glossary = readGlossary(courseRoot);
const outline = buildOutline(lessons, readCatalog(courseRoot));

it.each(listLaterMilestones(outline))(
  "$title explains every term that the core path doesn't",
  (milestone) => {
    const path = [...getCorePath(outline), ...milestone.items];
    const findings = findEarlyTerms(listPathTexts(path, lessons), glossary);
    expect(findings.map(({ message }) => message)).toEqual([]);
  },
);
