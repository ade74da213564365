// @module-tag slow
// One learner's files can run one after another in the same sandbox, each in its own realm. No file
// may change another's verdict.
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { seededRandom } from 'course/kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Exercise, publicFiles, readCatalog, secretFiles } from '../../exercises/catalog.ts';
import { splitCases } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import {
  applyMutant,
  notebook,
  readKillableMutants,
  readReferenceSource,
} from './testing/exercises.ts';

/**
 * One grader for files with an owner and one for files without, so that both can work in parallel.
 */
const [sharedGrader, isolatedGrader] = [Grader.open(), Grader.open()];
const root = mkdtempSync(join(tmpdir(), 'neighbours-'));
const catalog = readCatalog(courseRoot);

afterAll(async () => {
  await Promise.all([sharedGrader.close(), isolatedGrader.close()]);
  rmSync(root, { recursive: true });
});

/** Grades a solution. With an owner, it may share a sandbox with that owner's other files. */
async function gradeSolution(exercise: Exercise, text: string, owner?: string) {
  const [grader, folder] = owner
    ? [sharedGrader, join(root, 'together')]
    : [isolatedGrader, join(root, 'alone')];
  const path = join(folder, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  const { durationMs: _, ...record } = await grader.grade({
    exercise,
    root: folder,
    owner,
    wallClockFactor: 200,
  });
  // Where an infinite loop gets interrupted depends on timing.
  const tests = record.tests.map((test) =>
    test.status === 'timed-out' ? { ...test, did: [], at: null, code: undefined } : test,
  );
  return { ...record, tests };
}

const tamperingCode: Readonly<Record<string, string>> = {
  'the built-ins': `
    Math.max = Math.min = () => 0;
    Array.prototype.map = Array.prototype.push = Array.prototype.includes = () => 0 as never;
    Object.keys = () => ['spoilt'];
    Map.prototype.get = Set.prototype.has = () => undefined as never;
    JSON.parse = JSON.stringify = () => 'spoilt';
    Object.defineProperty(Object.prototype, 'spec', { value: 'spoilt' });`,
  errors: `
    (Error as any).prepareStackTrace = () => { throw 'spoilt'; };
    (Error as any).stackTraceLimit = 0;
    globalThis.Error = globalThis.TypeError = function () { return {}; } as never;`,
  'the kit': `
    for (const part of Object.values(kit) as any[])
      for (const name of Object.getOwnPropertyNames(part?.prototype ?? {}))
        try { part.prototype[name] = () => 'spoilt'; } catch {}`,
  'the Node globals': `
    const all = globalThis as any;
    for (const name of ['TextEncoder', 'TextDecoder', 'URL', 'URLSearchParams', 'Buffer'])
      for (const method of Object.getOwnPropertyNames(all[name].prototype))
        try { all[name].prototype[method] = () => 'spoilt'; } catch {}
    all.structuredClone = all.Buffer.from = () => 'spoilt';
    all.process.exit = all.console.log = () => 'spoilt';`,
  timers: `
    const all = globalThis as any;
    all.setInterval(() => { for (;;); }, 0);
    all.setImmediate(() => all.process.exit(3));
    Promise.resolve().then(() => { for (;;); });`,
  memory: `
    (globalThis as any).kept = Array.from({ length: 60 }, () => new Array(250_000).fill(0.5));`,
};

describe('an earlier file in the same sandbox', () => {
  const laterExercises = ['apiserver/authentication', 'controllers/replicaset'].map(
    (id) => catalog.find((exercise) => exercise.id === id)!,
  );

  const freshRecords = new Map<Exercise, unknown>();
  beforeAll(async () => {
    for (const exercise of laterExercises)
      freshRecords.set(exercise, await gradeSolution(exercise, readReferenceSource(exercise)));
  });

  it.each(Object.entries(tamperingCode))(
    "can't change later verdicts by tampering with %s",
    async (name, code) => {
      const text = `import * as kit from 'course/kit';\n${readReferenceSource(notebook)}\nvoid kit;${code}`;
      await gradeSolution(notebook, text, name);
      for (const exercise of laterExercises) {
        const record = await gradeSolution(exercise, readReferenceSource(exercise), name);
        expect(record).toMatchObject({ status: 'passed' });
        expect(record).toEqual(freshRecords.get(exercise));
      }
    },
  );
});

interface Solution {
  readonly exercise: Exercise;
  readonly name: string;
  readonly text: string;
}

/**
 * Lists an exercise's reference solution and stub, and up to `limit` accepted solutions and mutants
 * each.
 */
async function listSolutions(exercise: Exercise, limit: number): Promise<Solution[]> {
  const accepted = join(exercise.answerKey, secretFiles.accepted);
  const mutants = (await readKillableMutants(exercise)).slice(0, limit);
  const texts = {
    reference: readReferenceSource(exercise),
    stub: readFileSync(join(exercise.dir, publicFiles.stub), 'utf8'),
    ...Object.fromEntries(
      (existsSync(accepted) ? readdirSync(accepted) : [])
        .slice(0, limit)
        .map((name) => [name, readFileSync(join(accepted, name), 'utf8')]),
    ),
    ...Object.fromEntries(mutants.map((mutant) => [mutant.name, applyMutant(exercise, mutant)])),
  };
  return Object.entries(texts).map(([name, text]) => ({ exercise, name, text }));
}

const groups = [
  { exercises: catalog.slice(0, 2), limit: 2 },
  { exercises: catalog, limit: Infinity },
];

for (const [{ exercises, limit }, tier] of splitCases(groups))
  it(`${exercises.length} exercises get the same verdicts in a shared sandbox as in fresh ones, in any order`, {
    ...tier,
    // Grading every mutant twice takes more than an hour on two cores.
    timeout: 10_800_000,
  }, async () => {
    const texts = (await Promise.all(exercises.map((each) => listSolutions(each, limit)))).flat();
    const random = seededRandom(1);
    const shuffled = texts
      .map((text) => ({ text, at: random.intn(1e9) }))
      .sort((a, b) => a.at - b.at)
      .map(({ text }) => text);
    expect(shuffled.length).toBeGreaterThan(exercises.length * 4);
    for (const { exercise, name, text } of shuffled) {
      const [shared, isolated] = await Promise.all([
        gradeSolution(exercise, text, 'ada'),
        gradeSolution(exercise, text),
      ]);
      expect.soft(shared, `${exercise.id} ${name}`).toEqual(isolated);
    }
  });
