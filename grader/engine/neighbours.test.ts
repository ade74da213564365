// Files of one learner follow each other in a box, each in a realm of its own: none may change the verdict of another.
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
import { afterAll, describe, expect, it } from 'vitest';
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

/** One for files with an owner, and one for those without, so that both can work at once. */
const [together, alone] = [Grader.open(), Grader.open()];
const root = mkdtempSync(join(tmpdir(), 'neighbours-'));
const catalog = readCatalog(courseRoot);

afterAll(async () => {
  await Promise.all([together.close(), alone.close()]);
  rmSync(root, { recursive: true });
});

/** The record of a text; with an owner it may share a box with others of theirs. */
async function gradeText(exercise: Exercise, text: string, owner?: string) {
  const [grader, folder] = owner
    ? [together, join(root, 'together')]
    : [alone, join(root, 'alone')];
  const path = join(folder, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  const { durationMs: _, ...record } = await grader.grade({
    exercise,
    root: folder,
    owner,
    wallClockFactor: 200,
  });
  // How far an endless loop has come when it is ended depends on the moment.
  const tests = record.tests.map((test) =>
    test.status === 'timed-out' ? { ...test, did: [], at: null, code: undefined } : test,
  );
  return { ...record, tests };
}

const spoilers: Readonly<Record<string, string>> = {
  'the language': `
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
  'what Node gives': `
    const all = globalThis as any;
    for (const name of ['TextEncoder', 'TextDecoder', 'URL', 'URLSearchParams', 'Buffer'])
      for (const method of Object.getOwnPropertyNames(all[name].prototype))
        try { all[name].prototype[method] = () => 'spoilt'; } catch {}
    all.structuredClone = all.Buffer.from = () => 'spoilt';
    all.process.exit = all.console.log = () => 'spoilt';`,
  'a timer': `
    const all = globalThis as any;
    all.setInterval(() => { for (;;); }, 0);
    all.setImmediate(() => all.process.exit(3));
    Promise.resolve().then(() => { for (;;); });`,
  'the memory': `
    (globalThis as any).kept = Array.from({ length: 60 }, () => new Array(250_000).fill(0.5));`,
};

describe('a file of the same learner that spoils', () => {
  const next = ['apiserver/authentication', 'controllers/replicaset'].map(
    (id) => catalog.find((exercise) => exercise.id === id)!,
  );

  it.each(Object.entries(spoilers))('%s changes no other verdict', async (name, spoil) => {
    const text = `import * as kit from 'course/kit';\n${readReferenceSource(notebook)}\nvoid kit;${spoil}`;
    await gradeText(notebook, text, name);
    for (const exercise of next) {
      const reference = readReferenceSource(exercise);
      const beside = await gradeText(exercise, reference, name);
      expect(beside).toMatchObject({ status: 'passed' });
      expect(beside).toEqual(await gradeText(exercise, reference));
    }
  });
});

interface Text {
  readonly exercise: Exercise;
  readonly name: string;
  readonly text: string;
}

/** The reference, the stub, other correct solutions and mistakes. */
async function textsOf(exercise: Exercise, mostMutants: number): Promise<Text[]> {
  const accepted = join(exercise.answerKey, secretFiles.accepted);
  const mutants = (await readKillableMutants(exercise)).slice(0, mostMutants);
  const texts = {
    reference: readReferenceSource(exercise),
    stub: readFileSync(join(exercise.dir, publicFiles.stub), 'utf8'),
    ...Object.fromEntries(
      (existsSync(accepted) ? readdirSync(accepted) : []).map((name) => [
        name,
        readFileSync(join(accepted, name), 'utf8'),
      ]),
    ),
    ...Object.fromEntries(mutants.map((mutant) => [mutant.name, applyMutant(exercise, mutant)])),
  };
  return Object.entries(texts).map(([name, text]) => ({ exercise, name, text }));
}

const groups = [
  { exercises: catalog.slice(0, 2), mostMutants: 3 },
  { exercises: catalog, mostMutants: Infinity },
];

for (const [{ exercises, mostMutants }, tier] of splitCases(groups))
  it(`verdicts of ${exercises.length} exercises are the same alone and together, in any order`, {
    ...tier,
    timeout: 3_600_000,
  }, async () => {
    const texts = (await Promise.all(exercises.map((each) => textsOf(each, mostMutants)))).flat();
    const random = seededRandom(1);
    const shuffled = texts
      .map((text) => ({ text, at: random.intn(1e9) }))
      .sort((a, b) => a.at - b.at)
      .map(({ text }) => text);
    expect(shuffled.length).toBeGreaterThan(exercises.length * 4);
    for (const { exercise, name, text } of shuffled) {
      const [shared, lone] = await Promise.all([
        gradeText(exercise, text, 'ada'),
        gradeText(exercise, text),
      ]);
      expect.soft(shared, `${exercise.id} ${name}`).toEqual(lone);
    }
  });
