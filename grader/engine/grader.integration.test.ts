import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { Grader, GradingCancelled } from './grader.ts';
import {
  applyMutant,
  notebook,
  readKillableMutants,
  readReferenceSource,
} from './testing/exercises.ts';
import { getStatuses, referenceWith, Workspace } from './testing/workspace.ts';

const grader = Grader.open();
const workspace = new Workspace();
/** Generous, so that a busy machine doesn't cause timeouts. */
const wallClockFactor = 200;
/**
 * Reuses one sandbox, because starting one takes longer than grading. sandbox-reuse.integration.test.ts
 * verifies that the verdicts are the same.
 */
const grade = (text: string) =>
  workspace.grade(grader, text, { wallClockFactor, owner: 'the author' });
/**
 * Grades a file that hangs or kills its sandbox. With an owner, it would be graded twice. Pass a
 * longer limit if other tests have to pass.
 */
const gradeAlone = (text: string, timeLimitMs = 300) =>
  workspace.grade(grader, text, { wallClockFactor, timeLimitMs });
const gradeTraced = (text: string) => {
  workspace.write(notebook.file, text);
  return grader.grade({ exercise: notebook, root: workspace.root, trace: true });
};

afterAll(async () => {
  await grader.close();
  workspace.remove();
});

const decipher = 'export function decipher(text: string, shift: number): string {';

describe('Grader.grade', () => {
  it('awards the reference solution full points', async () => {
    const record = await grade(readReferenceSource(notebook));
    expect(record).toMatchObject({ status: 'passed', points: 100, maxPoints: 100, problem: null });
    expect(record.tests.map(({ status }) => status)).not.toContain('not-run');
  });

  it('fails each mutant in the tests that it lists', async () => {
    for (const mutant of await readKillableMutants(notebook)) {
      const record = await grade(applyMutant(notebook, mutant));
      expect(record.status, mutant.name).toBe('failed');
      for (const id of mutant.fails)
        expect(getStatuses(record), mutant.name).toMatchObject({ [id]: 'failed' });
    }
  });

  it('reuses a sandbox for the same owner, but never for another', async () => {
    const text = referenceWith(decipher, `${decipher}\nconsole.log(performance.timeOrigin);`);
    workspace.write(notebook.file, text);
    const getSandboxStartTime = async (owner?: string) => {
      const record = await grader.grade({ exercise: notebook, root: workspace.root, owner });
      return Number(record.tests.find(({ output }) => output !== '')?.output.split('\n')[0]);
    };
    const starts: number[] = [];
    for (const owner of ['ada', 'ada', 'bob', 'bob', undefined, 'bob'])
      starts.push(await getSandboxStartTime(owner));
    expect(starts.map((start) => starts.indexOf(start))).toEqual([0, 0, 2, 2, 4, 5]);
  });

  it('grades a file again in a fresh sandbox if a reused one dies', async () => {
    const first = await grade(
      referenceWith(decipher, `${decipher}\nconsole.log(performance.timeOrigin);`),
    );
    const startTime = first.tests.find(({ output }) => output !== '')!.output.split('\n')[0];
    const exitIfReused = `if (performance.timeOrigin === ${startTime}) process.exit(3);`;
    const printStartTime = 'console.log(performance.timeOrigin);';
    const second = await grade(
      referenceWith(decipher, `${decipher}\n${exitIfReused}\n${printStartTime}`),
    );
    expect(second).toMatchObject({ status: 'passed', points: 100 });
    expect(second.tests.map(({ output }) => output).join('')).not.toContain(startTime);
  });

  it('generates the random input from the requested seed', async () => {
    workspace.write(
      notebook.file,
      referenceWith(decipher, `${decipher}\nconsole.log(text, shift);`),
    );
    const listInputs = async (seed: number) => {
      const request = { exercise: notebook, root: workspace.root, owner: 'the author', seed };
      const record = await grader.grade(request);
      expect(record.seed).toBe(seed);
      return record.tests.map(({ output }) => output);
    };
    const inputs = await listInputs(7);
    expect(await listInputs(7)).toEqual(inputs);
    expect(await listInputs(8)).not.toEqual(inputs);
  });

  it('returns the same verdicts in a reused sandbox as in a fresh one', async () => {
    for (const mutant of (await readKillableMutants(notebook)).slice(0, 5)) {
      const text = applyMutant(notebook, mutant);
      const { durationMs: _, ...alone } = await workspace.grade(grader, text);
      const request = { exercise: notebook, root: workspace.root, owner: 'the author' };
      expect(await grader.grade(request), mutant.name).toMatchObject(alone);
    }
  });

  it('stops at the first failed test if bail is set', async () => {
    workspace.write(notebook.file, referenceWith('this.rev += 1;', 'this.rev += 2;'));
    const request = { exercise: notebook, root: workspace.root, bail: true };
    const record = await grader.grade(request);
    const testStatuses = record.tests.map(({ status }) => status);
    const first = testStatuses.indexOf('failed');
    expect(record.status).toBe('failed');
    expect(testStatuses.slice(0, first).every((status) => status === 'passed')).toBe(true);
    expect(testStatuses.length).toBeGreaterThan(first + 1);
    expect(new Set(testStatuses.slice(first + 1))).toEqual(new Set(['not-run']));
  });

  it("shows the test's calls and the expected and received values", async () => {
    const record = await grade(referenceWith('private rev = 0;', 'private rev = 1;'));
    const test = record.tests.find(({ id }) => id.startsWith('Notes > writing gives'));
    expect(test).toMatchObject({
      did: [
        'new Notebook("ada")',
        'notebook.write("a", "one")\n  -> { key: "a", text: "one", rev: 2 }',
      ],
      expected: '{ key: "a", text: "one", rev: 1 }',
      received: '{ key: "a", text: "one", rev: 2 }',
      at: null,
    });
  });

  it('shows batched calls individually, up to the one that was wrong or threw', async () => {
    const record = await grade(referenceWith('this.rev += 1;', 'this.rev += 2;'));
    const test = record.tests.find(({ name }) => name === 'may stand for calls made one by one');
    expect(test?.did).toEqual([
      'new Notebook()',
      'notebook.write("a", "one")\n  -> { key: "a", text: "one", rev: 2 }',
      'notebook.write("a", "two")\n  -> { key: "a", text: "two", rev: 4 }',
    ]);
    const throwing = 'throw new EtcdError("KeyNotFound");';
    const early = await grade(referenceWith('this.rev += 1;', throwing));
    expect(early.tests.find(({ name }) => name === test?.name)?.did).toEqual([
      'new Notebook()',
      'notebook.write("a", "one") -> threw EtcdError: etcdserver: key not found',
    ]);
  });

  it("shows the suite's calls during a callback nested under that callback", async () => {
    const record = await grade(referenceWith("visit(text)).join('')", "visit(text)).join('-')"));
    const name = 'others may act before a call is answered';
    expect(record.tests.find((test) => test.name === name)?.did).toEqual([
      'wall.post("before") -> 6',
      'mapJoin(["a", ""], function quoted) -> "<a>-"',
      '  your code called quoted("a")',
      '    meanwhile wall.post("a") -> 1',
      '    result of quoted -> "<a>"',
      '  your code called quoted("")',
      '    meanwhile wall.post("") -> 0',
      '    result of quoted -> ""',
    ]);
  });

  it('omits calls to functions that the suite marked as quiet', async () => {
    const record = await grade(referenceWith("visit(text)).join('')", "visit(text)).join('-')"));
    const name = 'what is asked each time need not be shown';
    expect(record.tests.find((test) => test.name === name)?.did).toEqual([
      'mapJoin(["a", "b"], function (anonymous)) -> "a-b"',
    ]);
  });

  it("shows the line of the learner's file that threw an error", async () => {
    const record = await grade(referenceWith(decipher, `${decipher}\n  null!.x;`));
    const line = readReferenceSource(notebook).split('\n').indexOf(decipher) + 2;
    expect(record.tests.find(({ group }) => group === 'Cipher')).toMatchObject({
      message: expect.stringContaining('Your code threw TypeError: Cannot read properties of null'),
      at: { file: notebook.file, line },
    });
  });

  it.each([
    ['"oops"', /^Your code threw a value that isn't an Error: "oops"\. If the brief/],
    ['{ code: 404 }', /^Your code threw a value that isn't an Error: { code: 404 }/],
    ['(async () => new Error())()', /^Your code returned a Promise\. .* async or await\.$/],
  ])('explains throwing %s, which is not an Error', async (value, message) => {
    const record = await grade(referenceWith(decipher, `${decipher}\n  throw ${value};`));
    expect(record.tests.find(({ group }) => group === 'Cipher')!.message).toMatch(message);
  });

  it('attaches printed output to the test that produced it', async () => {
    const print = "console.log('deciphering', { shift }); process.stdout.write('out\\n');";
    const record = await grade(referenceWith(decipher, `${decipher}\n${print}`));
    expect(record.status).toBe('passed');
    const outputs = record.tests.map(({ group, output }) => [group, output.slice(0, 33)]);
    expect(outputs).toContainEqual([
      'Cipher',
      expect.stringMatching(/^deciphering \{ shift: \d+ }\nout\n/),
    ]);
    expect(outputs).toContainEqual(['Notes', '']);
  });

  it('adds a trace to failed tests only on request', async () => {
    const wrong = referenceWith('private rev = 0;', 'private rev = 1;');
    const ordinary = await grade(wrong);
    expect(ordinary.tests.filter((test) => 'trace' in test)).toEqual([]);
    const record = await gradeTraced(wrong);
    const traced = record.tests.filter((test) => 'trace' in test);
    expect(traced.every(({ status }) => status === 'failed')).toBe(true);
    expect(traced[0]).toMatchObject({
      trace: [
        'new Notebook("ada")',
        'notebook.write("a", "one") -> { key: "a", text: "one", rev: 2 }',
      ],
    });
    expect(record.tests.map(({ trace: _, ...test }) => test)).toEqual(ordinary.tests);
  });

  it("shows the calls for a property's smallest failing input, not for later attempts", async () => {
    const record = await gradeTraced(referenceWith('this.notes.set(', 'if (text) this.notes.set('));
    const map = record.tests.find(({ name }) => name === 'a notebook behaves as a map that counts');
    expect(map?.message).toMatch(/Found with random input\.$/);
    expect(map?.did).toEqual([
      'new Notebook()',
      expect.stringContaining('notebook.write("a", "")'),
      'notebook.read("a") -> threw EtcdError: etcdserver: key not found',
    ]);
    expect(map?.trace).toEqual(map?.did.with(1, 'notebook.write: 1 call'));
  });

  it("shows a property's own description of its input instead of another input's calls", async () => {
    const record = await gradeTraced(referenceWith('- shift + 26', '- shift + 27'));
    const undoes = record.tests.find(({ name }) => name === 'deciphering undoes what was done');
    expect(undoes).toMatchObject({
      status: 'failed',
      did: [expect.stringMatching(/^"[a-z]" by \d+$/i)],
    });
    expect(undoes?.trace).toEqual(undoes?.did);
  });

  it("shows the suite's attached description instead of the test's calls", async () => {
    const record = await gradeTraced(referenceWith('return this.notes.size;', 'return this.rev;'));
    const size = record.tests.find(({ name }) => name === 'the size counts keys, not writes');
    expect(size?.trace).toEqual([
      'A note a is written.',
      'A note b is written.',
      'A note a is written.',
    ]);
    expect(size?.did).toEqual(['notebook.write("a")\n  and b, and a again', 'notebook.size']);
    const others = record.tests.filter((test) => test !== size);
    expect(others.filter(({ trace }) => trace?.includes('A note a is written.'))).toEqual([]);
    expect(others.filter(({ did }) => did.includes('notebook.size'))).toEqual([]);
  });

  it('provides all of course/kit, including cryptography', async () => {
    const importing = `import { hex, sha256 } from 'course/kit';\n`;
    const print = 'console.log(hex(sha256("")).slice(0, 8));';
    const record = await grade(importing + referenceWith(decipher, `${decipher}\n${print}`));
    expect(record.status).toBe('passed');
    expect(record.tests.map(({ output }) => output).join('')).toContain('e3b0c442');
  });

  it('lets the file import other workspace files', async () => {
    workspace.write(
      'fixture/parts/letters.ts',
      'export const base = (l: string) => (l < "a" ? 65 : 97);',
    );
    const importing = `import { base as b } from './parts/letters';\n${readReferenceSource(notebook)}`;
    const record = await grade(importing.replace("letter < 'a' ? 65 : 97", 'b(letter)'));
    expect(record.status).toBe('passed');
  });

  it('returns equal records when the same file is graded twice', async () => {
    const text = referenceWith('this.rev += 1', 'this.rev += 2');
    const first = await grade(text);
    const second = await grade(text);
    expect({ ...second, durationMs: 0 }).toEqual({ ...first, durationMs: 0 });
  });
});

describe("a file that can't be tested normally", () => {
  it('fails with the position of a syntax error', async () => {
    expect(await grade('export const a = ;')).toMatchObject({
      status: 'failed',
      problem: { kind: 'syntax', at: { line: 1, column: 18 } },
      tests: [],
    });
  });

  it('fails with the line number if it throws while loading', async () => {
    const record = await grade(`\nthrow new Error('early');`);
    expect(record).toMatchObject({
      status: 'failed',
      problem: { kind: 'load', message: 'Error: early', at: { line: 2 } },
    });
    expect(new Set(Object.values(getStatuses(record)))).toEqual(new Set(['not-run']));
  });

  it('fails if it or its directory is missing', async () => {
    const missing = { exercise: notebook, root: workspace.root, file: 'none.ts' };
    expect(await grader.grade(missing)).toMatchObject({
      status: 'failed',
      problem: { kind: 'missing' },
    });
    expect(await grader.grade({ ...missing, root: '/nowhere' })).toMatchObject({
      status: 'failed',
      problem: { kind: 'missing' },
    });
  });

  it('fails its tests if it exports nothing', async () => {
    const record = await grade('');
    expect(record).toMatchObject({ status: 'failed', points: 0, problem: null });
    expect(record.tests[0]!.message).toBe('Your file exports no member named Notebook.');
  });

  it('fails if it has a forbidden import', async () => {
    const record = await grade(
      `import { readFileSync } from 'node:fs'; readFileSync('/etc/passwd');`,
    );
    expect(record.problem!.message).toContain('only import course/kit and your own files');
  });

  it("fails with an explanation if it's asynchronous", async () => {
    const record = await grade(referenceWith(decipher, decipher.replace('export', 'export async')));
    const test = record.tests.find(({ group }) => group === 'Cipher')!;
    expect(test).toMatchObject({
      status: 'failed',
      received: "a Promise (don't use async or await here)",
      message:
        "Your code returned a Promise. Everything in this exercise is synchronous, so don't use async or await.",
    });
  });
});

describe('code that never returns', () => {
  it('times out only the affected test', async () => {
    const record = await gradeAlone(
      referenceWith(decipher, `${decipher} if (text.includes('\\0')) for (;;);`),
      1000,
    );
    expect(record.status).toBe('passed');
    const loop = await gradeAlone(
      referenceWith('get size(): number {', 'get size(): number { for (;;);'),
      1000,
    );
    expect(loop).toMatchObject({ status: 'timed-out', points: 96 });
    const stopped = loop.tests.find(({ status }) => status === 'timed-out')!;
    expect(stopped.code).toContain('get size(): number { for (;;);');
    expect(getStatuses(loop)).toMatchObject({
      'Notes > the size counts keys, not writes': 'timed-out',
      'Notes > the title can be changed, the owner is given': 'passed',
    });
  });

  it('in a property test is shown with the calls made so far', async () => {
    const get = 'const note = this.notes.get(key);';
    const record = await gradeAlone(referenceWith(get, `if (this.rev > 2) for (;;);\n${get}`));
    const map = record.tests.find(({ name }) => name === 'a notebook behaves as a map that counts');
    expect(map?.status).toBe('timed-out');
    expect(map?.did.join('\n')).toMatch(
      /^new Notebook\(\)\nnotebook\.write.*\nnotebook\.read\("[abc]"\)$/s,
    );
  });

  it('in a constructor leaves the points of the group that needs no instance', async () => {
    const record = await gradeAlone(
      referenceWith(
        "constructor(readonly owner = 'nobody') {}",
        "constructor(readonly owner = 'nobody') { process.exit(3); }",
      ),
    );
    expect(record.tests.slice(0, 2)).toMatchObject([
      { status: 'failed', message: 'Your code terminated its own process (exit code 3).' },
      { status: 'not-run' },
    ]);
    expect(record.groups).toContainEqual({ group: 'Cipher', earned: 10, worth: 10 });
  });

  it('still shows what it printed before hanging', async () => {
    const loop = "console.log('so far'); for (;;);";
    const record = await gradeAlone(referenceWith(decipher, `${decipher} ${loop}`));
    const stopped = record.tests.filter(({ status }) => status === 'timed-out');
    expect(stopped.map(({ output }) => output)).toContain('so far\n');
    expect((await gradeAlone(loop)).problem).toMatchObject({
      kind: 'timed-out',
      output: 'so far\n',
    });
  });

  it('while loading is reported as a timeout of the whole file', async () => {
    const record = await gradeAlone('for (;;);');
    expect(record).toMatchObject({ status: 'timed-out', problem: { kind: 'timed-out' } });
  });

  it("can't use more than five times the time limit in one group", async () => {
    const get = 'const note = this.notes.get(key);';
    const { tests } = await gradeAlone(referenceWith(get, `while (this.owner === 'ada');\n${get}`));
    const getGroup = (title: string) =>
      tests.filter(({ group }) => group === title).map(({ status }) => status);
    expect(getGroup('Notes').filter((status) => status === 'timed-out')).toHaveLength(5);
    expect(getGroup('Notes').at(-1)).toBe('not-run');
    expect(getGroup('Cipher')).toEqual(['passed', 'passed']);
  });
});

describe('a canceled grading', () => {
  it('stops immediately, even in an infinite loop', async () => {
    const abort = new AbortController();
    workspace.write(notebook.file, 'for (;;);');
    const exercise = { ...notebook, timeLimitMs: 30_000 };
    const started = performance.now();
    const grading = grader.grade({ exercise, root: workspace.root, signal: abort.signal });
    await delay(50);
    // Fake timers keep the fallback timer for a stuck suite from firing, so only killing the
    // sandbox can end the grading.
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    abort.abort();
    vi.useRealTimers();
    await expect(grading).rejects.toThrow(GradingCancelled);
    expect(performance.now() - started).toBeLessThan(exercise.timeLimitMs);
    expect((await grade(readReferenceSource(notebook))).status).toBe('passed');
  });

  it("doesn't start if its signal is already aborted", async () => {
    const request = { exercise: notebook, root: workspace.root, signal: AbortSignal.abort() };
    await expect(grader.grade(request)).rejects.toThrow(GradingCancelled);
  });

  it('stops when the grader is closed, and no further grading starts', async () => {
    const other = Grader.open();
    workspace.write(notebook.file, 'for (;;);');
    const request = { exercise: notebook, root: workspace.root };
    const running = other.grade(request);
    const waiting = other.grade(request);
    const results = Promise.allSettled([running, waiting]);
    await other.close();
    for (const result of await results)
      expect(result).toMatchObject({ reason: { name: 'GradingCancelled' } });
    await expect(other.grade(request)).rejects.toThrow(GradingCancelled);
  });
});
