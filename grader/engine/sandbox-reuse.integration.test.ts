// One learner's files can run one after another in the same sandbox, each in its own realm. No file
// may change another's verdict.

import { beforeAll, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../exercises/catalog.ts';
import { nightly } from '../../test/support/nightly.ts';
import { courseRoot } from '../course-root.ts';
import { notebook, readReferenceSource } from './testing/exercises.ts';
import { expectSameVerdicts, listShuffledSolutions, openGraders } from './testing/sandbox-reuse.ts';

const catalog = readCatalog(courseRoot);
const gradeSolution = openGraders();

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

it('two exercises get the same verdicts in a shared sandbox as in fresh ones, in any order', async () => {
  const exercises = catalog.filter(({ id }) => ['start/warm-up', 'etcd/mvcc-store'].includes(id));
  await expectSameVerdicts(gradeSolution, await listShuffledSolutions(exercises, 2));
});

it('every exercise gets the same verdicts in a shared sandbox as in fresh ones', {
  ...nightly,
  timeout: 3_600_000,
}, async () => {
  await expectSameVerdicts(gradeSolution, await listShuffledSolutions(catalog, 1));
});
