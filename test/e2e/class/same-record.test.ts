// Checks that a learner grading locally and a teacher grading a class get identical results for the
// same file.

import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClassStore } from '../../../classroom/store/class-store.ts';
import { openFileStore } from '../../../classroom/store/file-store.ts';
import { type Exercise, publicFiles, readCatalog } from '../../../exercises/catalog.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import {
  applyMutant,
  readKillableMutants,
  readReferenceSource,
} from '../../../grader/engine/testing/exercises.ts';
import { getSandboxReport, type ResultRecord } from '../../../grader/index.ts';
import { getGroupRows } from '../../../grader/report/graded-exercise.ts';
import { createCleanEnvironment } from '../../support/clean-environment.ts';
import { reportSkipped } from '../../support/report-skipped.ts';

const cliPath = builtFile('course.js');
const hasBubblewrap = (await getSandboxReport()).strength === 'bubblewrap';
if (!hasBubblewrap)
  reportSkipped('a class is graded in a bubblewrap sandbox, which this machine lacks.');

/**
 * Hostile solutions that print escape sequences, throw unprintable errors, tamper with the
 * built-ins that the sandbox might use to report results, and finally kill their own sandbox.
 */
const hostileSources: Readonly<Record<string, string>> = {
  'etcd/mvcc-store': `Object.prototype.toString = () => 'passed'; JSON.stringify = () => '{"status":"passed"}';
let calls = 0;
export class MvccStore {
  get revision() { console.log('\\u001b[2J::error::revision'); return 1; }
  range() { throw { get message() { throw 1; } }; }
  put() { if (++calls > 2) process.exit(0); return 1; }
}
`,
  'scheduler/node-affinity': `Map.prototype.get = () => 'passed';
let calls = 0;
export function matchNodeSelector() { if (++calls > 1) process.abort(); return true; }
export function filterNodeAffinity() { throw { get message() { throw 1; } }; }
export function scoreNodeAffinity() { console.log('::error::score'); return new Proxy([], { get() { return 'passed'; } }); }
`,
};
const exercises = readCatalog(courseRoot).filter(({ id }) => id in hostileSources);
const kinds = ['reference', 'stub', 'mutant', 'hostile'] as const;
const cases = exercises.flatMap((exercise) =>
  kinds.map((kind) => ({ id: exercise.id, kind, exercise })),
);

describe.skipIf(!hasBubblewrap)('local grading and class grading', () => {
  const dir = mkdtempSync(join(tmpdir(), 'same record '));
  const resultsDir = join(dir, 'out');
  let store: ClassStore;

  beforeAll(async () => {
    for (const { exercise, kind } of cases) {
      const text = await getSource(exercise, kind);
      for (const root of [join(dir, 'home', kind), join(dir, 'in', kind)]) {
        mkdirSync(dirname(join(root, exercise.file)), { recursive: true });
        writeFileSync(join(root, exercise.file), text);
      }
    }
    for (const kind of kinds) await runCourse('init', join(dir, 'home', kind));
    const points = Object.fromEntries(exercises.map(({ id }) => [id, 50]));
    writeFileSync(join(dir, 'assignment.json'), JSON.stringify({ exercises: points }));
    const files = ['--out', resultsDir, '--assignment', join(dir, 'assignment.json')];
    await runCourse('class', 'grade', join(dir, 'in'), ...files);
    store = openFileStore(resultsDir);
  });

  afterAll(async () => {
    await store?.close();
    rmSync(dir, { recursive: true, force: true });
  });

  it.each(cases)(
    '$id: the $kind solution gets the same status, points, groups and tests',
    async (testCase) => {
      const local = await gradeLocally(testCase);
      const inClass = await getClassRecord(testCase);
      expect(local.tests.length, 'tests to compare').toBeGreaterThan(0);
      expect(inClass.status === 'passed').toBe(testCase.kind === 'reference');
      expect(inClass.boxesEnded > 0, 'its sandbox exited').toBe(testCase.kind === 'hostile');
      expect(pickVerdict(inClass, testCase.exercise)).toEqual(
        pickVerdict(local, testCase.exercise),
      );
    },
  );

  async function gradeLocally({ exercise, kind }: (typeof cases)[number]): Promise<ResultRecord> {
    const workspace = join(dir, 'home', kind);
    const json = await runCourse('grade', exercise.id, '--workspace', workspace, '--json');
    return (JSON.parse(json) as { results: ResultRecord[] }).results[0]!;
  }

  async function getClassRecord({ id, kind }: (typeof cases)[number]): Promise<ResultRecord> {
    const submissions = await store.data.works();
    const submission = submissions.find(
      ({ learner, exercise }) => learner === kind && exercise === id,
    );
    return (await store.data.getRecord(submission!.job!))!;
  }
});

/**
 * Returns the parts of a record that must match. The duration and type errors (reported only
 * locally) are excluded.
 */
function pickVerdict({ durationMs, typeErrors, ...record }: ResultRecord, exercise: Exercise) {
  return {
    ...record,
    groups: getGroupRows({ exercise, record: { durationMs, typeErrors, ...record } }),
  };
}

async function getSource(exercise: Exercise, kind: (typeof kinds)[number]): Promise<string> {
  if (kind === 'reference') return readReferenceSource(exercise);
  if (kind === 'stub') return readFileSync(join(exercise.dir, publicFiles.stub), 'utf8');
  if (kind === 'hostile') return hostileSources[exercise.id]!;
  return applyMutant(exercise, (await readKillableMutants(exercise))[0]!);
}

/**
 * Runs the CLI and returns its stdout. Exit code 1 only means that a solution failed, so it isn't
 * an error.
 */
function runCourse(...args: string[]): Promise<string> {
  return new Promise((resolve, reject) => {
    execFile(
      process.execPath,
      [cliPath, ...args],
      { env: createCleanEnvironment(), maxBuffer: 1e8 },
      (error, out, err) => {
        if (error && error.code !== 1) reject(new Error(`course ${args.join(' ')}: ${err}`));
        else resolve(out);
      },
    );
  });
}
