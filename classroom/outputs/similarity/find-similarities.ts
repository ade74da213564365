import { readFileSync } from 'node:fs';
import { isSameCode } from '../../../text/index.ts';
import { createCoauthorCheck } from '../../authors/authorship/coauthors.ts';
import { getReferencePath, getStubPath } from '../../inputs/assignment/project.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import type { Gradebook } from '../../points/gradebook/gradebook.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import { isUnchangedStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { CompareFiles, Comparison } from './comparison.ts';
import { listJobs } from './copies.ts';

/** Two distinct submitted files with substantial overlap. */
export interface SimilarPair {
  readonly exercise: string;
  /** Student ids. A side has several if those students submitted the same file. */
  readonly left: readonly string[];
  readonly right: readonly string[];
  readonly comparison: Comparison;
  readonly texts: readonly [left: string, right: string];
}

/** The students who submitted the same file for an exercise. */
export interface SharedFile {
  readonly exercise: string;
  readonly learners: readonly string[];
}

/** The identical and similar submissions in a class. */
export interface Similarities {
  /** Identical files. Excludes stubs, the reference solution and members of the same group. */
  readonly equal: readonly SharedFile[];
  /** Copies of the reference solution. Comments and whitespace are ignored. */
  readonly references: readonly SharedFile[];
  /** Most similar first. */
  readonly pairs: readonly SimilarPair[];
}

/** One distinct file and the students who submitted it. */
interface DistinctFile {
  readonly text: string;
  readonly learners: readonly string[];
}

/**
 * Compares the submissions for each exercise, ignoring code from the stub and the reference
 * solution.
 */
export async function findSimilarities(
  course: OpenedClass,
  compare: CompareFiles,
  minSimilarity: number,
): Promise<Similarities> {
  const equal: SharedFile[] = [];
  const references: SharedFile[] = [];
  const pairs: SimilarPair[] = [];
  const grades = await course.gradebook();
  const areCoauthors = createCoauthorCheck(await course.store.data.facts.get('authors'));
  for (const { id } of course.rules().exercises) {
    const { stub, reference } = readProvidedFiles(course, id);
    const all = await listDistinctFiles(course, grades, id);
    const copies = all.filter(
      ({ text }) => reference !== '' && isSameCode(text, reference, { loose: true }),
    );
    if (copies.length > 0)
      references.push({ exercise: id, learners: copies.flatMap(({ learners }) => learners) });
    const candidates = all.filter(
      (each) => !isUnchangedStub(each.text, course.exercise(id)) && !copies.includes(each),
    );
    for (const { learners } of candidates) {
      if (!areCoauthors(learners)) equal.push({ exercise: id, learners });
    }
    pairs.push(...(await comparePairs(id, candidates, compare, `${stub}\n${reference}`)));
  }
  pairs.sort((a, b) => b.comparison.similarity - a.comparison.similarity);
  const similar = pairs.filter(({ comparison }) => comparison.similarity >= minSimilarity);
  return { equal, references, pairs: similar };
}

async function comparePairs(
  exercise: string,
  candidates: readonly DistinctFile[],
  compare: CompareFiles,
  template: string,
): Promise<SimilarPair[]> {
  if (candidates.length < 2) return [];
  const files = candidates.map((file, index) => ({ ...file, name: `${index}.ts` }));
  const byName = new Map(files.map((file) => [file.name, file]));
  return (await compare(files, template)).map((comparison) => {
    const left = byName.get(comparison.left)!;
    const right = byName.get(comparison.right)!;
    const texts = [left.text, right.text] as const;
    return { exercise, left: left.learners, right: right.learners, comparison, texts };
  });
}

/**
 * Reads the files that every student has on disk. `reference` is empty if a school's own answer key
 * has none.
 */
function readProvidedFiles(course: OpenedClass, id: string): { stub: string; reference: string } {
  const exercise = course.exercise(id);
  const read = (path: string) =>
    fileExists(path) ? normalizeLineEndings(readFileSync(path, 'utf8')) : '';
  return {
    stub: read(getStubPath(exercise)),
    reference: read(getReferencePath(exercise)),
  };
}

async function listDistinctFiles(
  course: OpenedClass,
  grades: Gradebook,
  exercise: string,
): Promise<DistinctFile[]> {
  const learners = new Map<string, string[]>();
  for (const [learner, job] of listJobs(grades, exercise))
    learners
      .getOrInsert(normalizeLineEndings(await course.readSolutionText(job)), [])
      .push(learner.id);
  return [...learners].map(([text, ids]) => ({ text, learners: ids }));
}

/** Normalizes line endings, so that a file saved on Windows still matches. */
function normalizeLineEndings(text: string): string {
  return text.replace(/\r\n?/g, '\n');
}
