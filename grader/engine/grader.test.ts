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
/** However busy the machine is. */
const patience = 200;
/** One box holds them all, because to start one takes longer than to grade: neighbours.test.ts proves the verdicts equal. */
const grade = (text: string) => workspace.grade(grader, text, { patience, owner: 'the author' });
/** For a file that hangs or ends its box: with an owner it would be graded twice. Where other tests have to pass, it gets more time. */
const gradeAlone = (text: string, timeLimitMs = 300) =>
  workspace.grade(grader, text, { patience, timeLimitMs });
const gradeTraced = (text: string) => {
  workspace.write(notebook.file, text);
  return grader.grade({ exercise: notebook, root: workspace.root, trace: true });
};

afterAll(async () => {
  await grader.close();
  workspace.remove();
});

const decipher = 'export function decipher(text: string, shift: number): string {';

describe('a grading', () => {
  it('passes the reference with all points', async () => {
    const record = await grade(readReferenceSource(notebook));
    expect(record).toMatchObject({ status: 'passed', points: 100, maxPoints: 100, problem: null });
    expect(record.tests.map(({ status }) => status)).not.toContain('not-run');
  });

  it('fails every named mutant in the tests that it names', async () => {
    for (const mutant of await readKillableMutants(notebook)) {
      const record = await grade(applyMutant(notebook, mutant));
      expect(record.status, mutant.name).toBe('failed');
      for (const id of mutant.fails)
        expect(getStatuses(record), mutant.name).toMatchObject({ [id]: 'failed' });
    }
  });

  it('leaves its box to the next file of the same owner, never to another’s', async () => {
    const text = referenceWith(decipher, `${decipher}\nconsole.log(performance.timeOrigin);`);
    workspace.write(notebook.file, text);
    const startOfBox = async (owner?: string) => {
      const record = await grader.grade({ exercise: notebook, root: workspace.root, owner });
      return Number(record.tests.find(({ output }) => output !== '')?.output.split('\n')[0]);
    };
    const starts: number[] = [];
    for (const owner of ['ada', 'ada', 'bob', 'bob', undefined, 'bob'])
      starts.push(await startOfBox(owner));
    expect(starts.map((start) => starts.indexOf(start))).toEqual([0, 0, 2, 2, 4, 5]);
  });

  it('gives files that share a box the verdicts that they get alone', async () => {
    for (const mutant of (await readKillableMutants(notebook)).slice(0, 5)) {
      const text = applyMutant(notebook, mutant);
      const { durationMs: _, ...alone } = await workspace.grade(grader, text);
      const order = { exercise: notebook, root: workspace.root, owner: 'the author' };
      expect(await grader.grade(order), mutant.name).toMatchObject(alone);
    }
  });

  it('runs no test after the first that fails, for those who only ask whether all pass', async () => {
    workspace.write(notebook.file, referenceWith('this.rev += 1;', 'this.rev += 2;'));
    const request = { exercise: notebook, root: workspace.root, untilFailed: [] };
    const record = await grader.grade(request);
    const found = record.tests.map(({ status }) => status);
    const first = found.indexOf('failed');
    expect(record.status).toBe('failed');
    expect(found.slice(0, first).every((status) => status === 'passed')).toBe(true);
    expect(found.length).toBeGreaterThan(first + 1);
    expect(new Set(found.slice(first + 1))).toEqual(new Set(['not-run']));
  });

  it('shows what the test did, expected and received', async () => {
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

  it('shows calls that crossed together as calls, up to the one that is wrong or threw', async () => {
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

  it('shows what others did before a call of the learner’s code was answered where it happened', async () => {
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

  it('leaves out calls of what the suite has called quiet', async () => {
    const record = await grade(referenceWith("visit(text)).join('')", "visit(text)).join('-')"));
    const name = 'what is asked each time need not be shown';
    expect(record.tests.find((test) => test.name === name)?.did).toEqual([
      'mapJoin(["a", "b"], function (anonymous)) -> "a-b"',
    ]);
  });

  it('shows the line of the learner’s file where an error arose', async () => {
    const record = await grade(referenceWith(decipher, `${decipher}\n  null!.x;`));
    const line = readReferenceSource(notebook).split('\n').indexOf(decipher) + 2;
    expect(record.tests.find(({ group }) => group === 'Cipher')).toMatchObject({
      message: expect.stringContaining('Your code threw TypeError: Cannot read properties of null'),
      at: { file: notebook.file, line },
    });
  });

  it('shows what the code printed with the test in which it did', async () => {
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

  it('tells how a failed test went only where that is asked for', async () => {
    const wrong = referenceWith('private rev = 0;', 'private rev = 1;');
    const ordinary = await grade(wrong);
    expect(ordinary.tests.filter((test) => 'trace' in test)).toEqual([]);
    const record = await gradeTraced(wrong);
    const told = record.tests.filter((test) => 'trace' in test);
    expect(told.every(({ status }) => status === 'failed')).toBe(true);
    expect(told[0]).toMatchObject({
      trace: [
        'new Notebook("ada")',
        'notebook.write("a", "one") -> { key: "a", text: "one", rev: 2 }',
      ],
    });
    expect(record.tests.map(({ trace: _, ...test }) => test)).toEqual(ordinary.tests);
  });

  it('tells a property by the calls of its smallest input, not of those tried after it', async () => {
    const record = await gradeTraced(referenceWith('this.notes.set(', 'if (text) this.notes.set('));
    const map = record.tests.find(({ name }) => name === 'a notebook behaves as a map that counts');
    expect(map?.message).toMatch(/The smallest failing input: \[\["a", ""\]\]$/);
    expect(map?.did).toEqual([
      'new Notebook()',
      'notebook.write: 1 call',
      'notebook.read("a") -> threw EtcdError: etcdserver: key not found',
    ]);
    expect(map?.trace).toEqual(map?.did);
  });

  it('tells a property whose input has words of its own in those, not by the calls of another input', async () => {
    const record = await gradeTraced(referenceWith('- shift + 26', '- shift + 27'));
    const undoes = record.tests.find(({ name }) => name === 'deciphering undoes what was done');
    expect(undoes).toMatchObject({
      status: 'failed',
      did: [expect.stringMatching(/^"[a-z]" by \d+$/i)],
    });
    expect(undoes?.trace).toEqual(undoes?.did);
  });

  it('tells what the suite attached to the test rather than its calls', async () => {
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

  it('gives the code all of course/kit, cryptography too', async () => {
    const importing = `import { hex, sha256 } from 'course/kit';\n`;
    const print = 'console.log(hex(sha256("")).slice(0, 8));';
    const record = await grade(importing + referenceWith(decipher, `${decipher}\n${print}`));
    expect(record.status).toBe('passed');
    expect(record.tests.map(({ output }) => output).join('')).toContain('e3b0c442');
  });

  it('reads other files of the workspace', async () => {
    workspace.write(
      'fixture/parts/letters.ts',
      'export const base = (l: string) => (l < "a" ? 65 : 97);',
    );
    const importing = `import { base as b } from './parts/letters';\n${readReferenceSource(notebook)}`;
    const record = await grade(importing.replace("letter < 'a' ? 65 : 97", 'b(letter)'));
    expect(record.status).toBe('passed');
  });

  it('gives two equal records for two gradings of one text', async () => {
    const text = referenceWith('this.rev += 1', 'this.rev += 2');
    const [first, second] = [await grade(text), await grade(text)];
    expect({ ...second, durationMs: 0 }).toEqual({ ...first, durationMs: 0 });
  });
});

describe('a file that runs no test', () => {
  it('is a failure that says where it is not TypeScript', async () => {
    expect(await grade('export const a = ;')).toMatchObject({
      status: 'failed',
      problem: { kind: 'syntax', at: { line: 1, column: 18 } },
      tests: [],
    });
  });

  it('is a failure when it throws while it loads, at its line', async () => {
    const record = await grade(`\nthrow new Error('early');`);
    expect(record).toMatchObject({
      status: 'failed',
      problem: { kind: 'load', message: 'Error: early', at: { line: 2 } },
    });
    expect(new Set(Object.values(getStatuses(record)))).toEqual(new Set(['not-run']));
  });

  it('is a failure when it is missing, and when its folder is', async () => {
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

  it('is a failure in each test when it exports nothing', async () => {
    const record = await grade('');
    expect(record).toMatchObject({ status: 'failed', points: 0, problem: null });
    expect(record.tests[0]!.message).toBe('Your file exports no member named Notebook.');
  });

  it('is a failure when it imports what it may not', async () => {
    const record = await grade(
      `import { readFileSync } from 'node:fs'; readFileSync('/etc/passwd');`,
    );
    expect(record.problem!.message).toContain('only import course/kit and your own files');
  });

  it('is a failure when it is asynchronous, and says so', async () => {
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

describe('code that does not come back', () => {
  it('times out alone; the other tests go on', async () => {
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

  it('in a property is told by the calls up to there', async () => {
    const get = 'const note = this.notes.get(key);';
    const record = await gradeAlone(referenceWith(get, `if (this.rev > 2) for (;;);\n${get}`));
    const map = record.tests.find(({ name }) => name === 'a notebook behaves as a map that counts');
    expect(map).toMatchObject({
      status: 'timed-out',
      did: [
        'new Notebook()',
        expect.stringMatching(/^notebook\.write: \d+ calls in a row$/),
        expect.stringMatching(/^notebook\.read\("[abc]"\)$/),
      ],
    });
  });

  it('ends the grading after three times', async () => {
    const record = await gradeAlone(
      referenceWith(
        "constructor(readonly owner = 'nobody') {}",
        "constructor(readonly owner = 'nobody') { process.exit(3); }",
      ),
    );
    const ended = record.tests.filter(({ status }) => status !== 'not-run');
    expect(ended.map(({ message }) => message)).toEqual(
      Array(3).fill('Your code terminated its own process (exit code 3).'),
    );
    expect(record).toMatchObject({ status: 'failed', points: 0, boxesEnded: 3 });
  });

  it('shows what was printed before it', async () => {
    const loop = "console.log('so far'); for (;;);";
    const record = await gradeAlone(referenceWith(decipher, `${decipher} ${loop}`));
    const stopped = record.tests.filter(({ status }) => status === 'timed-out');
    expect(stopped.map(({ output }) => output)).toContain('so far\n');
    expect((await gradeAlone(loop)).problem).toMatchObject({
      kind: 'timed-out',
      output: 'so far\n',
    });
  });

  it('while it loads is a timeout without tests', async () => {
    const record = await gradeAlone('for (;;);');
    expect(record).toMatchObject({ status: 'timed-out', problem: { kind: 'timed-out' } });
  });

  it('cannot use up more than five limits with all tests together', async () => {
    const slow =
      'const end = process.cpuUsage().user + 2.4e5; while (process.cpuUsage().user < end);';
    const text = [
      ['write(key: string, text: string): Note {', slow],
      [decipher, slow],
    ].reduce(
      (sum, [find, more]) => sum.replace(find!, `${find} ${more}`),
      readReferenceSource(notebook),
    );
    const record = await gradeAlone(text);
    expect(record.status).toBe('timed-out');
    const timedOut = record.tests.find(({ status }) => status === 'timed-out')!;
    expect(record.tests.slice(record.tests.indexOf(timedOut) + 2).length).toBeGreaterThan(0);
    expect(record.tests.at(-1)!.status).toBe('not-run');
  });
});

describe('a grading that is no longer wanted', () => {
  it('is cancelled at once, even in an endless loop', async () => {
    const abort = new AbortController();
    workspace.write(notebook.file, 'for (;;);');
    const exercise = { ...notebook, timeLimitMs: 30_000 };
    const started = performance.now();
    const grading = grader.grade({ exercise, root: workspace.root, signal: abort.signal });
    await delay(50);
    // The timer that gives up a stuck suite never fires, so only the end of the box can end the grading.
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    abort.abort();
    vi.useRealTimers();
    await expect(grading).rejects.toThrow(GradingCancelled);
    expect(performance.now() - started).toBeLessThan(exercise.timeLimitMs);
    expect((await grade(readReferenceSource(notebook))).status).toBe('passed');
  });

  it('does not begin when it was cancelled before', async () => {
    const request = { exercise: notebook, root: workspace.root, signal: AbortSignal.abort() };
    await expect(grader.grade(request)).rejects.toThrow(GradingCancelled);
  });

  it('ends when the grader is closed, and none begins after', async () => {
    const other = Grader.open();
    workspace.write(notebook.file, 'for (;;);');
    const request = { exercise: notebook, root: workspace.root };
    const [running, waiting] = [other.grade(request), other.grade(request)];
    const ends = Promise.allSettled([running, waiting]);
    await other.close();
    for (const end of await ends)
      expect(end).toMatchObject({ reason: { name: 'GradingCancelled' } });
    await expect(other.grade(request)).rejects.toThrow(GradingCancelled);
  });
});
