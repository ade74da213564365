import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  guideSections,
  publicFiles,
  readHints,
  secretFiles,
} from '../../exercises/index.ts';
import { sourceFindings } from './source-links.ts';

/** What is wrong with an exercise's files before anything runs: missing, empty, stray, hints or a guide of the wrong form. */
export function fileFindings({ dir, answerKey, ...exercise }: Exercise): AuthorError[] {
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
    ...hintFindings({ dir, answerKey, ...exercise }),
    ...guideFindings(join(dir, guide), exercise.heart),
  ];
}

/** Answer keys that belong to no exercise; the reverse shows as missing files. */
export function orphans(root: string, exercises: readonly Exercise[]): AuthorError[] {
  const keys = join(root, 'grader', 'answer-keys');
  const known = new Set(exercises.map(({ id }) => id));
  return folders(keys)
    .flatMap((component) => folders(join(keys, component)).map((name) => `${component}/${name}`))
    .filter((id) => !known.has(id))
    .map(
      (id) =>
        new AuthorError(
          join(keys, id),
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

/** Translations, such as brief.zh-CN.md, have a check of their own. */
function findStray(dir: string, known: readonly string[]): AuthorError[] {
  return readdirSync(dir)
    .filter((name) => !known.includes(name.replace(/\..+\.md$/, '.md')))
    .map(
      (name) =>
        new AuthorError(join(dir, name), '', "doesn't belong in an exercise", 'move or remove it'),
    );
}

function hintFindings(exercise: Exercise): AuthorError[] {
  if (!existsSync(join(exercise.dir, publicFiles.hints))) return [];
  try {
    readHints(exercise);
    return [];
  } catch (error) {
    if (error instanceof AuthorError) return [error];
    throw error;
  }
}

function guideFindings(path: string, isNeeded: boolean): AuthorError[] {
  const fix = `write these sections in this order, and leave none empty: ${guideSections.join(', ')}`;
  const wrong = (what: string) => [new AuthorError(path, '', what, fix)];
  if (!existsSync(path)) return isNeeded ? wrong('is missing, and every ★ exercise needs one') : [];
  const text = readFileSync(path, 'utf8');
  const sections = text.split(/^(?=## )/m).map((section) => section.trim().split(/\s*\n/));
  const written = sections.flatMap(([heading, body]) =>
    body && heading!.startsWith('#') ? heading! : [],
  );
  const isWhole = written.join() === guideSections.join();
  return [
    ...(isWhole ? [] : wrong(`has content under ${written.join(', ') || 'no heading'}`)),
    ...sourceFindings(path, text),
  ];
}

function folders(dir: string): string[] {
  if (!existsSync(dir)) return [];
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
}
