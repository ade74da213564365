// Checks that grading and simulations on the site match the CLI.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, inject, it } from 'vitest';
import type { Files } from '../../../classroom/testing/write-archives.ts';
import { getStoryOwner } from '../../../cluster/story/story-owner.ts';
import { publicFiles } from '../../../exercises/catalog.ts';
import { recursionExamples } from '../../../grader/engine/testing/endless-recursion.ts';
import {
  applyMutant,
  readKillableMutants,
  readReferenceSource,
} from '../../../grader/engine/testing/exercises.ts';
import {
  courseRoot,
  listSimulationParts,
  openGrader,
  openSimulation,
  type ResultRecord,
  type SimulationFrame,
  type SimulationInput,
} from '../../../grader/index.ts';
import { nightly } from '../../support/nightly.ts';
import { chromium } from './browsers/chromium.ts';
import { describeBrowser } from './browsers/describe-browser.ts';
import {
  catalog,
  findExercise,
  importKit,
  smokeTestIds,
  warmUp,
  warmUpWith,
  writeWorkspace,
} from './learner-files.ts';
import { openProbe, type Probe } from './probe.ts';

const story = getStoryOwner(courseRoot);
const needsInstall = findExercise('apiserver/authentication');
const steps: SimulationInput[] = Array(5).fill({ do: 'step' });
/** Short, but well above what the browser grader charges for a single pause on a busy machine. */
const shortLimitMs = 1200;
const grader = await openGrader();

afterAll(() => grader.close());

function pickVerdict({ status, points, groups, problem, tests }: ResultRecord) {
  const testResults = tests.map(({ id, status, at, output }) => ({
    id,
    status,
    line: at?.line,
    output,
  }));
  return {
    status,
    points,
    groups,
    problem: problem && [problem.kind, problem.at?.line],
    told: testResults,
  };
}

describeBrowser((kind, binary) => {
  const ids = kind === chromium ? [...catalog.map(({ id }) => id), story.id] : smokeTestIds;
  const tierOf = (id: string) => (smokeTestIds.includes(id) ? {} : nightly);
  let probe: Probe;

  const call: Probe['call'] = (...args) => probe.call(...args);
  const grade = (...args: [id: string, files: Files, timeLimitMs?: number]) =>
    call('grade', ...args) as Promise<ResultRecord>;
  const play = (id: string, files: Files, timeLimitMs?: number) =>
    call('play', id, files, steps, timeLimitMs) as Promise<SimulationFrame[]>;

  async function gradeInBoth(id: string, files: Files): Promise<ResultRecord> {
    const record = await grade(id, files);
    const installed = await grader.grade({
      exercise: findExercise(id),
      root: writeWorkspace(files),
    });
    expect(pickVerdict(record)).toEqual(pickVerdict(installed));
    return record;
  }

  async function simulateInBoth(id: string, files: Files): Promise<SimulationFrame[]> {
    const exercises = catalog.filter(({ file }) => file in files).map((each) => each.id);
    const own = { root: writeWorkspace(files), exercises };
    const installed = await openSimulation({ owner: findExercise(id) ?? story, catalog, own });
    const frames = await installed.begin(1, steps).finally(() => installed.close());
    expect(await play(id, files)).toEqual(JSON.parse(JSON.stringify(frames)));
    return frames;
  }

  beforeAll(async () => {
    probe = await openProbe(inject('site'), kind, binary);
    return probe.close;
  });

  for (const exercise of catalog.filter((each) => each !== needsInstall && ids.includes(each.id))) {
    const { id, file, dir } = exercise;

    it(`awards the same points as the CLI for ${id}`, tierOf(id), async () => {
      const passed = await gradeInBoth(id, { [file]: readReferenceSource(exercise) });
      expect(passed).toMatchObject({ status: 'passed', sandbox: 'browser' });
      const stub = readFileSync(join(dir, publicFiles.stub), 'utf8');
      const [mutant] = await readKillableMutants(exercise);
      for (const text of [stub, applyMutant(exercise, mutant!)])
        expect((await gradeInBoth(id, { [file]: text })).points).toBeLessThan(passed.points);
    });
  }

  for (const id of ids.filter((each) => listSimulationParts(each).length > 0))
    it(
      `simulates ${id} with the reference solutions and with the learner's file`,
      tierOf(id),
      async () => {
        const part = findExercise(listSimulationParts(id)[0]!);
        expect((await simulateInBoth(id, {})).length).toBeGreaterThan(1);
        await simulateInBoth(id, { [part.file]: readReferenceSource(part) });
      },
    );

  it('reports that an exercise needs the installed course', async () => {
    const record = await grade(needsInstall.id, {
      [needsInstall.file]: readReferenceSource(needsInstall),
    });
    expect(record.status).toBe('not-gradable');
    expect(record.problem?.message).toContain('installed course');
  });

  it("narrows results to the stub's types", async () => {
    const store = findExercise('etcd/mvcc-store');
    const text = readReferenceSource(store).replace('modRevision: revision,', '$& mine: 1,');
    expect(text).not.toBe(readReferenceSource(store));
    expect((await gradeInBoth(store.id, { [store.file]: text })).status).toBe('passed');
  });

  it.each([
    ['an error', warmUpWith("console.log('a', 1);", 'for (const n of [1]) (null as any).x(n);'), 3],
    ['a thrown error', warmUpWith('', "throw new Error('no');"), 3],
    ['an error in a chain', warmUpWith('return nodes', '.filter(() => true)', '.first();'), 4],
    ['an error while the file loads', warmUpWith('}', '(null as any).x; {'), 3],
    ['a tail call into the kit', warmUpWith('', "return parseQuantity('?');", importKit), 3],
    [
      'a tail call in a callback',
      warmUpWith('nodes.map(', '(n) => n && parseQuantity(n.name));', importKit),
      3,
    ],
    ['an assignment to a constant', warmUpWith('const n = nodes.length;', 'n++;'), 3],
    ['a stack overflow', warmUpWith('const f = (): never => f();', 'return f();'), 2],
    ['an undeclared `name`', warmUpWith('', 'name = 1;'), 3],
    ['an undeclared `when`', warmUpWith('', 'when = 1;'), 3],
    ["a read of the browser's `location`", warmUpWith('', 'return location.href;'), 3],
    ['a global that a sandbox lacks', warmUpWith('', 'new EventTarget();'), 3],
    ['a duplicate declaration', warmUpWith('let a;', 'let a;'), 3],
    ['a syntax error', warmUpWith('', '', 'return (;'), 4],
    ['a missing file', warmUpWith('return x;', "} import { x } from './x.ts'; {"), 3],
  ])('reports the line of %s', async (_, files, line) => {
    const { problem, tests } = await gradeInBoth(warmUp.id, files);
    expect((problem ?? tests[0]!).at?.line).toBe(line);
  });

  it('has the same globals as a sandbox', async () => {
    const names = Object.getOwnPropertyNames(globalThis).filter(
      // These depend on the engine's version, or on a page's headers.
      (name) => !/Stack$|^(Shared|Suppressed|Float16|Temporal)/.test(name),
    );
    const { tests } = await gradeInBoth(
      warmUp.id,
      warmUpWith(
        `console.log(${JSON.stringify([...names, 'self', 'close'])}.filter((name) => name in globalThis).join());`,
        'console.log(process.hrtime().length, typeof process.hrtime.bigint(), typeof performance.now());',
        "console.log(crypto.randomUUID().length, Buffer.from('a').toString('hex'), global.process === process);",
      ),
    );
    expect(tests[0]!.output).toContain('2 bigint number\n36 61 true');
  });

  it.each([
    ['for (node of nodes);', 'for (const node of ...)'],
    ['(Object.freeze({ a: 1 }) as any).a = 2;', 'Change a copy'],
    ['new AbortController();', 'Keep a boolean'],
  ])('suggests a fix for `%s`', async (code, fix) => {
    expect((await grade(warmUp.id, warmUpWith(code))).tests[0]!.message).toContain(fix);
  });

  it('reports the line in an imported file, whatever its name', async () => {
    const file = "start/zoë's copy (1).ts";
    const files = { [warmUp.file]: `import "../${file}";`, [file]: '\n\n(null as any).x;' };
    expect((await gradeInBoth(warmUp.id, files)).problem?.at).toMatchObject({ file, line: 3 });
  });

  it.each([
    'while (true) {}',
    'do { try { for (;;); } catch {} } while (true);',
    'again: for (;;) if (nodes) continue again; else break;',
  ])('stops the loop %s and reports its test, line and output', async (loop) => {
    // Each test that loops uses up a time limit, so only the first one's input gets that far.
    const start = "console.log('here'); if (nodes[0]?.pods !== 6) return null;";
    const record = await grade(warmUp.id, warmUpWith(start, loop), shortLimitMs);
    expect(record.status).toBe('timed-out');
    const expected = { status: 'timed-out', at: { line: 3 }, output: 'here\n' };
    expect(record.tests[0]).toMatchObject(expected);
  });

  it.each(recursionExamples)(
    'points at the call that repeats $name',
    async ({ id, text, line }) => {
      const { problem, tests } = await grade(id, { [findExercise(id).file]: text }, 60_000);
      const failures = (problem ? [problem] : tests).filter(
        ({ message }) => !/export|skipped/.test(message),
      );
      expect(new Set(failures.map(({ at }) => at?.line))).toEqual(new Set([line]));
    },
  );

  it('stops runaway recursion and continues with the other tests', async () => {
    const slowRecursion = 'const f = (n: number): number => (n ? f(n - 1) + f(n - 1) : 1);';
    const text = `${readReferenceSource(warmUp).replace(/^ {2}const ready/m, 'if (nodes.length === 0) f(99);\n$&')}\n${slowRecursion}`;
    const { status, tests, points } = await grade(warmUp.id, { [warmUp.file]: text }, shortLimitMs);
    expect(status).toBe('timed-out');
    expect(tests[0]!.status).toBe('passed');
    expect(points).toBeGreaterThan(0);
  });

  it.each([
    ['a loop', 'for (;;);'],
    ['a hang outside a loop', '(function f(n: number): void { if (n) f(n - 1), f(n - 1); })(99);'],
  ])('still tries every step after %s in each of them', nightly, async (_, mistake) => {
    const { tests } = await grade(warmUp.id, warmUpWith(mistake), shortLimitMs);
    const tried = tests.filter(({ status }) => status !== 'not-run');
    expect(tried.map(({ group, status }) => [group, status])).toEqual(
      Object.keys(warmUp.points).map((group) => [group, 'timed-out']),
    );
  });

  it.each([
    '(async () => { for (;;) await 0; })();',
    '(function again(): void { Promise.resolve().then(again); })();',
  ])("doesn't wait for the promise callbacks of `%s`", async (code) => {
    const text = readReferenceSource(warmUp).replace(/^ {2}const ready/m, `${code}\n$&`);
    expect(text).toContain(code);
    expect((await grade(warmUp.id, { [warmUp.file]: text }, shortLimitMs)).status).toBe('passed');
  });

  it('stops a simulation whose file throws or loops', async () => {
    const thrown = await simulateInBoth(warmUp.id, warmUpWith("} throw new Error('no'); {"));
    expect(thrown.at(-1)!.sentences.at(-1)).toBe(`This happened in ${warmUp.file}, line 2.`);
    const looped = await play(warmUp.id, warmUpWith('for (;;);'), shortLimitMs);
    expect(looped.at(-1)!.sentences.join()).toContain('your code timed out');
  });
});
