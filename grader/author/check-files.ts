import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  guideSections,
  publicFiles,
  readHints,
  secretFiles,
  warnIfCustom,
} from '../../exercises/index.ts';
import { readInterviewQuestions } from '../interview-questions.ts';
import { checkSourceLinks } from './source-links.ts';

/**
 * Checks an exercise's files without running anything. Reports missing, empty and stray files, and
 * malformed hints, guides or interview questions.
 */
export function checkExerciseFiles({ dir, answerKey, ...exercise }: Exercise): AuthorError[] {
  const { metadata, brief, hints, stub, simulation, scene, guide } = publicFiles;
  const { suite, reference, mutants } = secretFiles;
  return [
    ...[metadata, brief, hints, stub].flatMap((name) => findMissing(dir, name)),
    ...[suite, reference, mutants].flatMap((name) => findMissing(answerKey, name)),
    ...findStray(dir, [
      metadata,
      brief,
      hints,
      stub,
      simulation,
      'simulation',
      scene,
      'scene',
      guide,
    ]),
    ...checkHints({ dir, answerKey, ...exercise }),
    ...warnIfCustom(exercise, [
      ...checkGuide(join(dir, guide), exercise.heart),
      ...checkMilestone(join(dir, metadata), exercise.milestone),
    ]),
    ...checkInterviewQuestions({ dir, answerKey, ...exercise }),
  ];
}

/**
 * Reports answer keys that have no exercise. An exercise without an answer key shows up as missing
 * files instead.
 */
export function findOrphanedAnswerKeys(
  root: string,
  exercises: readonly Exercise[],
): AuthorError[] {
  const answerKeysDir = join(root, 'grader', 'answer-keys');
  const exerciseIds = new Set(exercises.map(({ id }) => id));
  return listSubdirectories(answerKeysDir)
    .flatMap((component) =>
      listSubdirectories(join(answerKeysDir, component)).map((name) => `${component}/${name}`),
    )
    .filter((id) => !exerciseIds.has(id))
    .map(
      (id) =>
        new AuthorError(
          join(answerKeysDir, id),
          '',
          'has no matching exercise',
          `create exercises/${id} or remove it`,
        ),
    );
}

function findMissing(dir: string, name: string): AuthorError[] {
  const path = join(dir, name);
  if (!existsSync(path)) return [new AuthorError(path, '', 'is missing', 'create it')];
  return readFileSync(path, 'utf8').trim() === ''
    ? [new AuthorError(path, '', 'is empty', 'fill it in')]
    : [];
}

/**
 * Reports files that don't belong in the directory. Translations, such as brief.zh-CN.md, are
 * checked separately.
 */
function findStray(dir: string, allowedNames: readonly string[]): AuthorError[] {
  return readdirSync(dir)
    .filter((name) => !allowedNames.includes(name.replace(/\..+\.md$/, '.md')))
    .map(
      (name) =>
        new AuthorError(join(dir, name), '', "doesn't belong in an exercise", 'move or remove it'),
    );
}

function checkHints(exercise: Exercise): AuthorError[] {
  if (!existsSync(join(exercise.dir, publicFiles.hints))) return [];
  return catchAuthorError(() => readHints(exercise));
}

function checkMilestone(path: string, milestone: Exercise['milestone']): AuthorError[] {
  if (typeof milestone !== 'string') return [];
  const fix = `change it to { "title": "${milestone}", "goal": "<a directory in cluster/goals>" }`;
  return [new AuthorError(path, 'milestone', "has no goal, so learners don't see it", fix)];
}

function checkInterviewQuestions(exercise: Exercise): AuthorError[] {
  const path = join(exercise.answerKey, secretFiles.interview);
  if (existsSync(path)) return catchAuthorError(() => readInterviewQuestions(exercise.answerKey));
  // The warm-up only introduces the course's tools, so there's nothing to ask about it.
  if (exercise.component === 'start') return [];
  const fix = 'write three interview questions, as docs/interviews.md describes';
  return warnIfCustom(exercise, [new AuthorError(path, '', 'is missing', fix)]);
}

function catchAuthorError(read: () => unknown): AuthorError[] {
  try {
    read();
    return [];
  } catch (error) {
    if (error instanceof AuthorError) return [error];
    throw error;
  }
}

function checkGuide(path: string, isRequired: boolean): AuthorError[] {
  const fix = `write these sections in this order, and leave none empty: ${guideSections.join(', ')}`;
  const report = (problem: string) => [new AuthorError(path, '', problem, fix)];
  if (!existsSync(path))
    return isRequired ? report('is missing, and every ★ exercise needs one') : [];
  const text = readFileSync(path, 'utf8');
  const sections = text.split(/^(?=## )/m).map((section) => section.trim().split(/\s*\n/));
  const filledHeadings = sections.flatMap(([heading, body]) =>
    body && heading!.startsWith('#') ? heading! : [],
  );
  const isComplete = filledHeadings.join() === guideSections.join();
  return [
    ...(isComplete ? [] : report(`has content under ${filledHeadings.join(', ') || 'no heading'}`)),
    ...checkSourceLinks(path, text),
  ];
}

function listSubdirectories(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
}
