import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  AuthorError,
  type Exercise,
  publicFiles,
  readCatalog,
  secretFiles,
} from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import type { Grader } from '../engine/grader.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { fileFindings } from './check-files.ts';
import { mutantFindings } from './check-mutants.ts';
import { simulationFindings } from './check-simulation.ts';
import { effortFindings } from './effort.ts';
import { explainRefusal } from './explain-refusal.ts';
import { scoreFindings } from './score.ts';
import { sourceFindings } from './source-links.ts';
import { VariantBench } from './variant-bench.ts';

/** One thing wrong with an exercise: where, what, and the fix. */
export type Finding = AuthorError;

/** How an exercise is checked. */
export interface CheckOptions {
  /** Writes what learners see of each mutant instead of comparing it. Read what has changed before you commit it. */
  readonly record?: boolean;
  /** All exercises: a simulation may need parts of others. By default those of the course. */
  readonly catalog?: readonly Exercise[];
  /** False leaves out the named mutants, which take most of the time. */
  readonly mutants?: boolean;
  /** One that has graded before is quicker. By default a new one. */
  readonly grader?: Grader | undefined;
}

/**
 * Proves an exercise: it fits an hour and promises honest minutes, the stub compiles and earns nothing, the reference and every accepted solution pass,
 * every named mutant fails as it says with its recorded feedback, the mutation score is fresh and high enough
 * (an open exercise has several designs instead),
 * the simulation, if there is one, goes on, fits and is the same again, no file is missing, empty or stray.
 */
export async function checkExercise(
  exercise: Exercise,
  { record = false, catalog = readCatalog(courseRoot), mutants = true, grader }: CheckOptions = {},
): Promise<Finding[]> {
  const inFiles = fileFindings(exercise);
  if (inFiles.length > 0) return inFiles;
  const bench = new VariantBench(exercise, grader);
  try {
    const basics = [
      ...(await typeFindings(exercise, bench)),
      ...(await stubFindings(exercise, bench)),
      ...(await fixedAnswerFindings(exercise, bench)),
      ...(await referenceFindings(exercise, bench)),
    ];
    if (basics.length > 0) return basics;
    return [
      ...(await acceptedFindings(exercise, bench)),
      ...(mutants ? await mutantFindings(exercise, bench, record) : []),
      ...(exercise.open ? designFindings(exercise) : await scoreFindings(exercise)),
      ...effortFindings(exercise),
      ...[publicFiles.brief, publicFiles.stub].flatMap((name) =>
        sourceFindings(join(exercise.dir, name)),
      ),
      ...(await simulationFindings(exercise, catalog)),
    ];
  } finally {
    await bench.close();
  }
}

async function typeFindings({ dir, answerKey }: Exercise, bench: VariantBench): Promise<Finding[]> {
  const paths = [join(dir, publicFiles.stub), join(answerKey, secretFiles.reference)];
  const errors = await bench.findTypeErrors(paths.map((path) => readFileSync(path, 'utf8')));
  return paths.flatMap((path, i) =>
    errors[i]
      ? new AuthorError(path, '', `doesn't compile: ${errors[i]}`, 'correct the type error')
      : [],
  );
}

async function stubFindings({ dir }: Exercise, bench: VariantBench): Promise<Finding[]> {
  const path = join(dir, publicFiles.stub);
  const record = await bench.grade(readFileSync(path, 'utf8'));
  const findings: Finding[] = [];
  if (record.problem)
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

/** What a file can earn whose functions always give the same: the plain cases of the groups must not take it. */
const mostForNothing = 5;

async function fixedAnswerFindings({ dir }: Exercise, bench: VariantBench): Promise<Finding[]> {
  const path = join(dir, publicFiles.stub);
  const text = readFileSync(path, 'utf8');
  const findings: Finding[] = [];
  for (const answer of ['undefined', 'true', '0', "''", '[]']) {
    const points = await bench.countPoints(
      text.replace(/throw new NotImplemented\([^;]*\);/g, `return ${answer} as never;`),
    );
    if (points > mostForNothing)
      findings.push(
        new AuthorError(
          path,
          '',
          `earns ${points} points when every function just returns ${answer}`,
          'start each group that it passes with a simple case that it fails',
        ),
      );
  }
  return findings;
}

async function referenceFindings(exercise: Exercise, bench: VariantBench): Promise<Finding[]> {
  const path = join(exercise.answerKey, secretFiles.reference);
  const record = await bench.grade(readFileSync(path, 'utf8'));
  return record.status === 'passed'
    ? groupFindings(exercise, record)
    : [explainRefusal(path, record)];
}

function listAccepted({ answerKey }: Exercise): string[] {
  const dir = join(answerKey, secretFiles.accepted);
  return existsSync(dir) ? readdirSync(dir).map((name) => join(dir, name)) : [];
}

async function acceptedFindings(exercise: Exercise, bench: VariantBench): Promise<Finding[]> {
  const findings: Finding[] = [];
  for (const path of listAccepted(exercise)) {
    const record = await bench.grade(readFileSync(path, 'utf8'));
    if (record.status !== 'passed') findings.push(explainRefusal(path, record));
  }
  return findings;
}

/** Besides the reference. */
const fewestDesigns = 2;

/** A suite that noticed each change of an open exercise's reference would demand its design. */
function designFindings(exercise: Exercise): Finding[] {
  const { length } = listAccepted(exercise);
  if (length >= fewestDesigns) return [];
  return [
    new AuthorError(
      join(exercise.answerKey, secretFiles.accepted),
      '',
      `has ${length} of the ${fewestDesigns} solutions that an open exercise needs`,
      'add solutions whose design differs from the reference',
    ),
  ];
}

function groupFindings({ dir, points }: Exercise, record: ResultRecord): Finding[] {
  const inSuite = [...new Set(record.tests.map(({ group }) => group))].join(', ');
  const inFacts = Object.keys(points).join(', ');
  if (inSuite === inFacts) return [];
  return [
    new AuthorError(
      join(dir, publicFiles.metadata),
      'points',
      `lists the groups ${inFacts}, but the suite has ${inSuite}`,
      'use the same titles in the same order in both',
    ),
  ];
}
