import { availableParallelism } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { checkExerciseScene, checkFinale } from '../../cluster/index.ts';
import type { Lesson } from '../../content/index.ts';
import {
  checkGuessableQuizzes,
  checkLessonSize,
  checkMessages,
  checkTranslationFile,
  checkTranslations,
  findEarlyTerms,
  listBugQuestions,
  listQuestions,
  readGlossary,
  readLessons,
} from '../../content/index.ts';
import {
  AuthorError,
  AuthorWarning,
  type Exercise,
  isBuiltIn,
  listLessonSimulations,
  publicFiles,
  readCatalog,
  StaleError,
  toWarning,
  warnIfCustom,
} from '../../exercises/index.ts';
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
  findOrphanedExercises,
  findUnknownSimulations,
  getCorePath,
  itemsOf,
  listPathTexts,
} from '../../learner/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { mapConcurrently } from '../map-concurrently.ts';
import { printText } from '../terminal.ts';
import { requireClone } from './require-clone.ts';

interface AuthorCheckOptions {
  readonly record?: boolean;
  readonly mutants?: boolean;
}

/**
 * A pseudo exercise id that selects what belongs to no exercise: the lessons, the translations and
 * the finale (the course's closing animation).
 */
const lessonsArgument = 'lessons';

/**
 * Runs `course author check`, with which course authors validate lessons and exercises. Without
 * ids, it checks everything. Exercises are checked in parallel but reported in order, each as a
 * status line followed by its findings and their fixes. An argument may also be a translated file.
 * A stamp vouches for a translation's meaning, so `record` only stamps the files that are named.
 */
export async function authorCheck(
  ids: readonly string[],
  { record = false, mutants = true }: AuthorCheckOptions,
): Promise<ExitCode> {
  requireClone();
  const catalog = readCatalog(courseRoot);
  const files = ids.filter((id) => ['.md', '.yaml'].includes(extname(id)));
  const exercises = ids.filter((id) => id !== lessonsArgument && !files.includes(id));
  const selected = ids.length > 0 ? exercises.map((id) => findExercise(catalog, id)) : catalog;
  let errorCount = 0;
  const report = (name: string, findings: readonly Finding[]) => {
    const errors = findings.filter((finding) => !(finding instanceof AuthorWarning));
    errorCount += errors.length;
    const lines = findings.map((finding) => `    ${formatSeverity(finding)}${finding.message}\n`);
    printText(`${errors.length === 0 ? '✓' : '✗'} ${name}\n${lines.join('')}`);
  };
  for (const file of files) report(file, checkTranslationFile(courseRoot, resolve(file), record));
  const withLessons = ids.length === 0 || ids.includes(lessonsArgument);
  if (withLessons) {
    report('lessons, glossary, quizzes, orphaned files', [
      ...checkLessons(catalog),
      ...(await findOrphanedAnswerKeys(courseRoot, catalog)),
    ]);
    report('translations', [...checkTranslations(courseRoot), ...checkMessages(courseRoot)]);
    report('finale', await checkFinale(catalog));
  }
  const idleGraders: Grader[] = [];
  const checks = mapConcurrently(selected, availableParallelism(), async (exercise) => {
    const grader = idleGraders.pop() ?? (await openGrader());
    const options = { record, mutants, grader };
    const findings = await checkExercise(exercise, options).finally(() => idleGraders.push(grader));
    const translationFindings = withLessons ? [] : checkTranslations(courseRoot, exercise.dir);
    return [...translationFindings, ...findings, ...(await checkExerciseScene(exercise))];
  });
  for (const [index, findings] of checks.entries()) report(selected[index]!.id, await findings);
  await Promise.all(idleGraders.map((grader) => grader.close()));
  return errorCount === 0 ? exitCode.success : exitCode.notPassed;
}

function formatSeverity(finding: Finding): string {
  if (!(finding instanceof AuthorWarning)) return '';
  return finding instanceof StaleError ? 'Before the next release: ' : 'Warning: ';
}

/**
 * Checks every lesson. Each exercise must belong to a lesson, and each simulation in a lesson must
 * exist.
 */
function checkLessons(catalog: readonly Exercise[]): Finding[] {
  try {
    const lessons = readLessons(courseRoot);
    const withoutLesson = findOrphanedExercises(lessons, catalog).map(({ dir, lesson }) => {
      const path = join(dir, publicFiles.metadata);
      return new AuthorError(
        path,
        'lesson',
        `refers to "${lesson}", which isn't a lesson`,
        `create lessons/${lesson} or use another lesson`,
      );
    });
    const lessonSimulations = listLessonSimulations(courseRoot);
    const withoutSimulation = findUnknownSimulations(lessons, catalog, lessonSimulations).map(
      ({ lesson, name }) =>
        new AuthorError(
          lesson.file,
          `simulation "${name}"`,
          "doesn't exist",
          `create exercises/${name}/simulation.ts or use another simulation`,
        ),
    );
    return [
      ...withoutLesson,
      ...withoutSimulation,
      ...lessons.flatMap((lesson) =>
        warnIfCustom(lesson, [
          ...checkLessonSize(lesson),
          ...checkGuessableQuizzes(lesson.file, listQuestions(lesson)),
          ...checkBugExercises(lesson, catalog),
          ...checkSourceLinks(lesson.file),
        ]),
      ),
      // A lesson has too few bug questions to tell, so they're judged together.
      ...checkGuessableQuizzes(
        join(courseRoot, 'lessons'),
        lessons.filter(isBuiltIn).flatMap(listBugQuestions),
      ),
      ...checkTermOrder(lessons, catalog),
    ];
  } catch (error) {
    if (error instanceof AuthorError) return [error];
    throw error;
  }
}

/** The recap finds a bug question through its exercise's lesson, so it would never ask any other. */
function checkBugExercises(lesson: Lesson, catalog: readonly Exercise[]): AuthorError[] {
  const own = catalog.filter((exercise) => exercise.lesson === lesson.id).map(({ id }) => id);
  return listBugQuestions(lesson)
    .filter(({ bug }) => !own.includes(bug!.exercise))
    .map(
      ({ id, bug }) =>
        new AuthorError(
          lesson.file,
          `question "${id}"`,
          `is about "${bug!.exercise}", which isn't an exercise of this lesson`,
          "correct the id, or move the question to that exercise's lesson",
        ),
    );
}

/** Releases add terms and move them, so a finding that's due to custom content is only a warning. */
function checkTermOrder(lessons: readonly Lesson[], catalog: readonly Exercise[]): Finding[] {
  const errors = findTermsOutOfOrder(lessons.filter(isBuiltIn), catalog.filter(isBuiltIn));
  if (errors.length > 0 || [...lessons, ...catalog].every(isBuiltIn)) return errors;
  return findTermsOutOfOrder(lessons, catalog).map(toWarning);
}

/**
 * Finds glossary terms that are used before they're introduced. The core path (the shorter route
 * through the course) is checked separately, because it has its own order and skips some texts.
 */
function findTermsOutOfOrder(lessons: readonly Lesson[], catalog: readonly Exercise[]): Finding[] {
  const glossary = readGlossary(courseRoot);
  const outline = buildOutline(lessons, catalog);
  const findings = [itemsOf(outline), getCorePath(outline)].flatMap((path) =>
    findEarlyTerms(listPathTexts(path, lessons), glossary),
  );
  return [...new Map(findings.map((finding) => [finding.message, finding])).values()];
}
