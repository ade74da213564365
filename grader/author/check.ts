import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  hasErrors,
  publicFiles,
  readCatalog,
  secretFiles,
  warnIfCustom,
} from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import type { Grader } from '../engine/grader.ts';
import { describeLoadError } from '../engine/suite/describe-load-error.ts';
import { loadSuiteCode } from '../engine/suite/suite-code.ts';
import { MachineFault } from '../machine-fault.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { checkExerciseFiles } from './check-files.ts';
import { checkMutants } from './check-mutants.ts';
import { checkSimulation } from './check-simulation.ts';
import { checkEffort } from './effort.ts';
import { createFailingSolutionError } from './failing-solution-error.ts';
import { checkScore } from './score.ts';
import { checkExerciseLinks } from './source-links.ts';
import { VariantGrader } from './variant-grader.ts';

/** A problem with an exercise: its location, a description and a suggested fix. */
export type Finding = AuthorError;

export interface CheckOptions {
  /**
   * Records each mutant's points and first failure instead of comparing them. Review the diff
   * before you commit it.
   */
  readonly record?: boolean;
  /**
   * All exercises, since a simulation may use other exercises' modules. Defaults to the course's
   * catalog.
   */
  readonly catalog?: readonly Exercise[];
  /** Set to false to skip the mutants in mutants.ts, which take most of the time. */
  readonly mutants?: boolean;
  /** A grader to reuse, which is faster once it's warm. Defaults to a new one. */
  readonly grader?: Grader | undefined;
}

/**
 * Verifies that an exercise is ready for learners:
 * - No file is missing, empty or stray.
 * - The suite loads.
 * - The stub compiles and earns no points.
 * - The reference solution and every accepted (alternative) solution pass.
 * - Every mutant (the reference with a deliberate bug) fails the tests that it lists,
 *   with the recorded points and feedback.
 * - The mutation score is up to date and high enough. An open exercise, which leaves the
 *   design to the learner, needs several accepted solutions instead.
 * - The exercise fits in one sitting, and its stated minutes match the estimate.
 * - The simulation, if any, runs, fits the screen and is deterministic.
 */
export async function checkExercise(
  exercise: Exercise,
  { record = false, catalog = readCatalog(courseRoot), mutants = true, grader }: CheckOptions = {},
): Promise<Finding[]> {
  const fileFindings = checkExerciseFiles(exercise);
  if (hasErrors(fileFindings)) return fileFindings;
  const suiteFindings = await checkSuiteLoads(exercise);
  if (hasErrors(suiteFindings)) return [...fileFindings, ...suiteFindings];
  const variantGrader = new VariantGrader(exercise, grader);
  try {
    const basicFindings = [
      ...fileFindings,
      ...(await checkTypes(exercise, variantGrader)),
      ...(await checkStub(exercise, variantGrader)),
      ...warnIfCustom(exercise, await checkConstantReturns(exercise, variantGrader)),
      ...(await checkReference(exercise, variantGrader)),
    ];
    if (hasErrors(basicFindings)) return basicFindings;
    return [
      ...basicFindings,
      ...(await checkAcceptedSolutions(exercise, variantGrader)),
      ...(mutants ? await checkMutants(exercise, variantGrader, record) : []),
      ...(exercise.open ? checkDesignCount(exercise) : await checkScore(exercise)),
      ...warnIfCustom(exercise, checkEffort(exercise)),
      ...warnIfCustom(exercise, checkExerciseLinks(exercise.dir)),
      ...(await checkSimulation(exercise, catalog)),
    ];
  } finally {
    await variantGrader.close();
  }
}

async function checkSuiteLoads({ id, answerKey }: Exercise): Promise<Finding[]> {
  try {
    await loadSuiteCode(id, answerKey);
    return [];
  } catch (error) {
    if (error instanceof MachineFault) throw error;
    const problem = `doesn't load: ${describeLoadError(error as Error)}`;
    return [new AuthorError(join(answerKey, secretFiles.suite), '', problem, 'correct the error')];
  }
}

async function checkTypes(
  { dir, answerKey }: Exercise,
  variantGrader: VariantGrader,
): Promise<Finding[]> {
  const paths = [join(dir, publicFiles.stub), join(answerKey, secretFiles.reference)];
  const errors = await variantGrader.findTypeErrors(
    paths.map((path) => readFileSync(path, 'utf8')),
  );
  return paths.flatMap((path, i) =>
    errors[i]
      ? new AuthorError(path, '', `doesn't compile: ${errors[i]}`, 'correct the type error')
      : [],
  );
}

async function checkStub({ dir }: Exercise, variantGrader: VariantGrader): Promise<Finding[]> {
  const path = join(dir, publicFiles.stub);
  const record = await variantGrader.grade(readFileSync(path, 'utf8'));
  const findings: Finding[] = [];
  // `checkReference` reports a mistake in the suite.
  if (record.problem && record.problem.kind !== 'suite')
    findings.push(
      new AuthorError(
        path,
        '',
        `doesn't load: ${record.problem.message}`,
        'make it load and throw NotImplemented when called',
      ),
    );
  if (record.points > 0)
    findings.push(
      new AuthorError(
        path,
        '',
        `earns ${record.points} points without any changes`,
        'in each group that it passes, add a test that it fails',
      ),
    );
  return findings;
}

/**
 * The most points that a file may earn if all its functions return a constant. The groups' trivial
 * cases must not push it higher.
 */
const maxPointsForConstants = 5;

async function checkConstantReturns(
  { dir }: Exercise,
  variantGrader: VariantGrader,
): Promise<Finding[]> {
  const path = join(dir, publicFiles.stub);
  const text = readFileSync(path, 'utf8');
  const findings: Finding[] = [];
  for (const constant of ['undefined', 'true', '0', "''", '[]']) {
    const { points } = await variantGrader.grade(
      text.replace(/throw new NotImplemented\([^;]*\);/g, `return ${constant} as never;`),
      { pointsOnly: true },
    );
    if (points > maxPointsForConstants)
      findings.push(
        new AuthorError(
          path,
          '',
          `earns ${points} points when every function just returns ${constant}`,
          'start each group that it passes with a simple case that it fails',
        ),
      );
  }
  return findings;
}

async function checkReference(
  exercise: Exercise,
  variantGrader: VariantGrader,
): Promise<Finding[]> {
  const path = join(exercise.answerKey, secretFiles.reference);
  const record = await variantGrader.grade(readFileSync(path, 'utf8'));
  return record.status === 'passed'
    ? checkGroupTitles(exercise, record)
    : [createFailingSolutionError(path, record)];
}

function listAcceptedSolutions({ answerKey }: Exercise): string[] {
  const dir = join(answerKey, secretFiles.accepted);
  return existsSync(dir) ? readdirSync(dir).map((name) => join(dir, name)) : [];
}

async function checkAcceptedSolutions(
  exercise: Exercise,
  variantGrader: VariantGrader,
): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const path of listAcceptedSolutions(exercise)) {
    const record = await variantGrader.grade(readFileSync(path, 'utf8'));
    if (record.status !== 'passed') findings.push(createFailingSolutionError(path, record));
  }
  return findings;
}

/** The minimum number of accepted solutions for an open exercise, not counting the reference. */
const minDesigns = 2;

/**
 * Requires several designs for an open exercise. This replaces the mutation score, because a suite
 * that caught every change to the reference would force the reference's design on learners.
 */
function checkDesignCount(exercise: Exercise): Finding[] {
  const { length } = listAcceptedSolutions(exercise);
  if (length >= minDesigns) return [];
  return [
    new AuthorError(
      join(exercise.answerKey, secretFiles.accepted),
      '',
      `has ${length} of the ${minDesigns} solutions that an open exercise needs`,
      'add solutions whose design differs from the reference',
    ),
  ];
}

function checkGroupTitles({ dir, points }: Exercise, record: ResultRecord): Finding[] {
  const suiteGroups = [...new Set(record.tests.map(({ group }) => group))].join(', ');
  const declaredGroups = Object.keys(points).join(', ');
  if (suiteGroups === declaredGroups) return [];
  return [
    new AuthorError(
      join(dir, publicFiles.metadata),
      'points',
      `lists the groups ${declaredGroups}, but the suite has ${suiteGroups}`,
      'use the same titles in the same order in both',
    ),
  ];
}
