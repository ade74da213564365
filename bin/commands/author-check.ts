import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { checkFinale, checkSceneOf } from '../../cluster/index.ts';
import type { Lesson } from '../../content/index.ts';
import {
  checkTranslations,
  findEarlyTerms,
  findGuessable,
  findWrongSize,
  readGlossary,
  readLessons,
} from '../../content/index.ts';
import { AuthorError, type Exercise, publicFiles, readCatalog } from '../../exercises/index.ts';
import {
  checkExercise,
  checkSourceLinks,
  courseRoot,
  type Finding,
  findOrphanedAnswerKeys,
  type Grader,
  openGrader,
} from '../../grader/index.ts';
import {
  buildOutline,
  itemsOf,
  listWayTexts,
  shortWay,
  strayExercises,
  straySimulations,
} from '../../learner/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { findExercise } from '../find-exercise.ts';
import { inLanes } from '../in-lanes.ts';
import { printText } from '../terminal.ts';
import { needsClone } from './needs-clone.ts';

interface AuthorCheckOptions {
  readonly record?: boolean;
  readonly mutants?: boolean;
}

/** In the place of an exercise: checks the lessons, and no exercise that is not named. */
const lessonsAlone = 'lessons';

/** Proves lessons and exercises; prints a line for each and every finding with its fix. */
export async function authorCheck(
  ids: readonly string[],
  { record = false, mutants = true }: AuthorCheckOptions,
): Promise<ExitCode> {
  needsClone();
  const catalog = readCatalog(courseRoot);
  const exercises = ids.filter((id) => id !== lessonsAlone);
  const chosen = ids.length > 0 ? exercises.map((id) => findExercise(catalog, id)) : catalog;
  let wrong = 0;
  const tell = (name: string, findings: readonly Finding[]) => {
    wrong += findings.length;
    printText(
      `${findings.length === 0 ? '✓' : '✗'} ${name}\n${findings.map(({ message }) => `    ${message}\n`).join('')}`,
    );
  };
  const withLessons = ids.length === 0 || ids.includes(lessonsAlone);
  if (withLessons) {
    tell('lessons, glossary, quizzes, orphaned files', [
      ...lessonFindings(catalog),
      ...(await findOrphanedAnswerKeys(courseRoot, catalog)),
    ]);
    tell('translations', checkTranslations(courseRoot));
  }
  const idle: Grader[] = [];
  const checks = inLanes(chosen, availableParallelism(), async (exercise) => {
    const grader = idle.pop() ?? (await openGrader());
    const options = { record, mutants, grader };
    const findings = await checkExercise(exercise, options).finally(() => idle.push(grader));
    const inTranslations = withLessons ? [] : checkTranslations(courseRoot, exercise.dir);
    return [...inTranslations, ...findings, ...(await checkSceneOf(exercise))];
  });
  for (const [index, findings] of checks.entries()) tell(chosen[index]!.id, await findings);
  if (ids.length === 0) tell('finale', await checkFinale(catalog));
  await Promise.all(idle.map((grader) => grader.close()));
  return wrong === 0 ? exitCode.done : exitCode.notPassed;
}

/** Reads every lesson; every exercise must belong to one, and every simulation in them to an exercise. */
function lessonFindings(catalog: readonly Exercise[]): Finding[] {
  try {
    const lessons = readLessons(courseRoot);
    const withoutLesson = strayExercises(lessons, catalog).map(({ dir, lesson }) => {
      const path = join(dir, publicFiles.metadata);
      return new AuthorError(
        path,
        'lesson',
        `refers to "${lesson}", which isn't a lesson`,
        `create lessons/${lesson} or use another lesson`,
      );
    });
    const withoutSimulation = straySimulations(lessons, catalog).map(
      ({ lesson, name }) =>
        new AuthorError(
          lesson.file,
          `simulation "${name}"`,
          "doesn't belong to any exercise",
          `create exercises/${name}/simulation.ts or use another simulation`,
        ),
    );
    return [
      ...withoutLesson,
      ...withoutSimulation,
      ...lessons.flatMap(findWrongSize),
      ...lessons.flatMap(findGuessable),
      ...lessons.flatMap(({ file }) => checkSourceLinks(file)),
      ...findEarlyOnEachWay(lessons, catalog),
    ];
  } catch (error) {
    if (error instanceof AuthorError) return [error];
    throw error;
  }
}

/** The core path has an order of its own, and leaves out texts. */
function findEarlyOnEachWay(lessons: readonly Lesson[], catalog: readonly Exercise[]): Finding[] {
  const glossary = readGlossary(courseRoot);
  const outline = buildOutline(lessons, catalog);
  const found = [itemsOf(outline), shortWay(outline)].flatMap((way) =>
    findEarlyTerms(listWayTexts(way, lessons), glossary),
  );
  return [...new Map(found.map((finding) => [finding.message, finding])).values()];
}
