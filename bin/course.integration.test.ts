import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Command } from 'commander';
import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
  vi,
} from 'vitest';
import { readCatalog } from '../exercises/catalog.ts';
import { builtFile } from '../grader/bundle/built-file.ts';
import { Grader } from '../grader/engine/grader.ts';
import { courseRoot } from '../grader/index.ts';
import { parseResultRecord } from '../grader/verdict/record.ts';
import { createLazyAction } from './program/lazy-action.ts';
import { course } from './testing/course-process.ts';
import { runCourseInProcess } from './testing/run-course-in-process.ts';
import { shareGrader } from './testing/share-grader.ts';

const catalog = readCatalog(courseRoot);
const store = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const templateDir = mkdtempSync(join(tmpdir(), 'course walk '));
let folder: string;
let workspace: string;

shareGrader();
beforeAll(() => course(templateDir, ['init']));
afterAll(() => rmSync(templateDir, { recursive: true }));
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course walk 集群 '));
  workspace = join(folder, 'my-cluster');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const subcommands: Record<string, readonly string[]> = {
  author: ['new', 'check', 'mutate'],
  cluster: ['up', 'down', 'status', 'blame', 'shell', 'get', 'logs', 'env', 'goal', 'drill'],
  class: [
    'grade',
    'report',
    'export',
    'similar',
    'interview',
    'override',
    'excuse',
    'attempt',
    'comment',
  ],
};
const runInChild = (...args: string[]) => course(folder, args);
/** Runs a command in this process. */
const runInProcess = (...args: string[]) => runCourseInProcess(folder, args);
/** Copies a workspace freshly created by `init`. */
const createWorkspace = () =>
  cpSync(join(templateDir, 'my-cluster'), workspace, { recursive: true });
const writeExercise = (text: string) => writeFileSync(join(workspace, store.file), text);
const parseRecords = (out: string) =>
  (JSON.parse(out) as { format: string; results: unknown[] }).results.map(parseResultRecord);
const solve = () =>
  copyFileSync(join(store.answerKey, 'reference.ts'), join(workspace, store.file));

describe("a learner's workflow with plain commands", () => {
  it('list shows the exercises before a workspace exists', async () => {
    const { exercises } = JSON.parse((await runInProcess('list', '--json')).out) as {
      exercises: { id: string }[];
    };
    expect(exercises.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['etcd/mvcc-store', 'scheduler/node-affinity']),
    );
  });

  it('prints ASCII symbols in a non-UTF-8 locale, and leaves JSON output unchanged', async () => {
    const ascii = async (...args: string[]) =>
      (await runCourseInProcess(folder, args, { LC_ALL: 'C' })).out;
    for (const args of [['list'], ['read', 'etcd/revisions'], ['brief', store.id]])
      expect((await ascii(...args)).match(/[·★✓…“”’─│→]/g) ?? []).toEqual([]);
    expect(await ascii('list', '--json')).toBe((await runInProcess('list', '--json')).out);
  });

  it('launch falls back to plain commands without colors in a dumb terminal', () => {
    const program = `'${process.execPath}' '${builtFile('course.js')}'`;
    const { stdout } = spawnSync('script', ['-qec', `${program} launch`, '/dev/null'], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 120_000,
      env: { PATH: process.env.PATH, TERM: 'dumb' },
    });
    expect(stdout).toContain("This terminal can't display the UI (TERM=dumb)");
    expect(stdout).not.toContain('\u001b');
  });

  it('GitHub annotations use the right path for a workspace in a subdirectory', async () => {
    createWorkspace();
    writeExercise('export const x = ;');
    const args = ['grade', store.id, '--reporter', 'github'];
    const { out } = await runCourseInProcess(workspace, args, { GITHUB_WORKSPACE: folder });
    expect(out).toMatch(/^::error file=my-cluster\/etcd\/mvcc-store\.ts,line=1,/);
  });

  it('asks for another push on GitHub if an exercise has no work', async () => {
    createWorkspace();
    const { out } = await runCourseInProcess(workspace, [
      'grade',
      store.id,
      '--reporter',
      'github',
    ]);
    expect(out).toMatch(/^::warning .*etcd\/mvcc-store\.ts.*push again/m);
  });

  it('ignores a reader that closes the pipe early, as head does', () => {
    const line = '{ "$0" "$1" grade --help; echo "code $?" >&2; } | true';
    const program = builtFile('course.js');
    const { stderr } = spawnSync('sh', ['-c', line, process.execPath, program], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 120_000,
    });
    expect(stderr).toBe('code 0\n');
  });

  it('init creates the workspace, and a second init overwrites nothing', async () => {
    expect((await runInProcess('init')).code).toBe(0);
    writeExercise('// mine');
    const again = await runInProcess('init');
    expect(again.code).toBe(0);
    expect(again.out).toContain('already set up');
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('restores .course/ in a cloned workspace instead of creating a second workspace', async () => {
    createWorkspace();
    writeExercise('// mine');
    const clone = join(folder, 'cloned');
    renameSync(workspace, clone);
    for (const command of [['list'], ['hint', store.id]]) {
      rmSync(join(clone, '.course'), { recursive: true });
      const { err } = await runCourseInProcess(clone, command);
      expect(err).toContain(
        'cloned was missing .course/, which git ignores. It has been recreated.',
      );
    }
    expect(readFileSync(join(clone, store.file), 'utf8')).toBe('// mine');
    expect(existsSync(join(clone, '.course', 'workspace.json'))).toBe(true);
    expect(existsSync(join(clone, 'my-cluster'))).toBe(false);
  });

  it('the stub fails, the reference solution passes, and both produce a record', () => {
    createWorkspace();
    const stub = runInChild('grade', store.id, '--json');
    expect(stub.code).toBe(1);
    expect(parseRecords(stub.out)[0]).toMatchObject({
      format: 'course/result/v1',
      exercise: store.id,
      status: 'failed',
      points: 0,
    });
    solve();
    const solved = runInChild('grade', store.id, '--json');
    expect(solved.code).toBe(0);
    expect(parseRecords(solved.out)[0]).toMatchObject({
      status: 'passed',
      points: 100,
      typeErrors: [],
    });
    expect(runInChild('list').out).toMatch(/✓ exercise {2}etcd\/mvcc-store/);
  });

  it('the class view shows failures and unimplemented steps, but no values from the suite', async () => {
    createWorkspace();
    const { out } = await runInProcess('grade', store.id, '--json', '--view', 'class');
    const [record] = parseRecords(out);
    expect(record!.tests.length).toBeGreaterThan(20);
    for (const test of record!.tests)
      expect(test).toMatchObject({ did: [], expected: null, message: '' });
    const received = record!.tests.map((test) => test.received ?? '');
    for (const text of received) expect(text).toMatch(/^(NotImplemented: .*step \d+: #?\w+)?$/);
    expect((await runInProcess('grade', store.id, '--view', 'class')).out).not.toContain(
      'What the test did',
    );
  });

  it('grade defaults to the current exercise', async () => {
    createWorkspace();
    expect((await runInProcess('grade')).out).toContain('start/warm-up');
  });

  it('solution and diff reveal the reference solution only after a pass', async () => {
    createWorkspace();
    const early = await runInProcess('solution', store.id);
    expect(early).toMatchObject({ code: 2, out: '' });
    expect(early.err).toContain('unlocks once you pass');
    solve();
    await runInProcess('grade', store.id);
    expect((await runInProcess('solution', store.id)).out).toBe(
      readFileSync(join(store.answerKey, 'reference.ts'), 'utf8'),
    );
    expect((await runInProcess('diff', store.id)).out).toContain(
      'Your file is identical to the reference solution.',
    );
  });

  it('grade suggests the guide after a pass, except in JSON output', async () => {
    createWorkspace();
    const command = `npx course guide ${store.id}`;
    expect((await runInProcess('grade', store.id)).out).not.toContain(command);
    solve();
    expect((await runInProcess('grade', store.id)).out).toContain(
      `Read a guide to the real code: ${command}\n`,
    );
    expect((await runInProcess('grade', store.id, '--json')).out).not.toContain(command);
  });

  it('guide prints link URLs, and the answer only with --answer', async () => {
    const { out } = await runInProcess('guide', store.id);
    expect(out).toMatch(/<https:\/\/github\.com\/\S+#L\d+-L\d+>/);
    expect(out).toContain('--answer');
    expect(out).not.toMatch(/^\W*Answer$/im);
    expect((await runInProcess('guide', store.id, '--answer')).out).toMatch(/^\W*Answer$/im);
  });

  it("guide lists the exercises that have one when the requested exercise doesn't", async () => {
    const { code, err } = await runInProcess('guide', 'scheduler/node-affinity');
    expect(code).toBe(2);
    expect(err).toContain('scheduler/node-affinity has no guide.');
    expect(err).toContain(store.id);
  });

  it('hint reveals one level at a time', async () => {
    createWorkspace();
    expect((await runInProcess('hint', store.id)).out).toContain('hint 1 of');
    expect((await runInProcess('hint', store.id)).out).toContain('hint 2 of');
    expect((await runInProcess('hint', store.id, '1')).out).toContain('hint 1 of');
    expect(await runInProcess('hint', store.id, '99')).toMatchObject({ code: 2 });
  });

  it('reset backs up the file and undo restores it', async () => {
    createWorkspace();
    writeExercise('// an evening of work');
    expect((await runInProcess('reset', store.id, '--yes')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(
      readFileSync(join(store.dir, 'stub.ts'), 'utf8'),
    );
    expect((await runInProcess('undo')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// an evening of work');
  });

  it('update merges a new stub into an edited file and undo reverts it', async () => {
    createWorkspace();
    expect((await runInProcess('update')).out).toContain('up to date');
    const savedStub = join(workspace, '.course', 'stubs', store.file);
    const stub = readFileSync(savedStub, 'utf8');
    // Simulate a workspace created by an older version, whose stub had a different first line.
    const [first, ...rest] = stub.split('\n');
    const old = ['// An older stub.', '', ...rest].join('\n');
    const edited = `${old}// an evening of work\n`;
    writeFileSync(savedStub, old);
    writeExercise(edited);
    expect((await runInProcess('update', '--dry-run')).out).toMatch(/merged +etcd\/mvcc-store.ts/);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(edited);
    expect((await runInProcess('update')).out).toContain('npx course undo');
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(
      [first, ...rest, '// an evening of work', '']
        .join('\n')
        .replace('\n\n// an evening', '\n// an evening'),
    );
    expect((await runInProcess('undo')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(edited);
  });

  it('reset without a terminal requires --yes and changes nothing', async () => {
    createWorkspace();
    writeExercise('// mine');
    expect(await runInProcess('reset', store.id)).toMatchObject({ code: 2 });
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('read prints a lesson and quiz prints its questions', async () => {
    expect((await runInProcess('read', 'etcd/revisions')).out).toContain('revision');
    expect((await runInProcess('quiz', 'etcd/revisions')).out).toMatch(/1\. /);
  });

  it("quiz prints a checkpoint's three questions and its goal", async () => {
    const { out } = await runInProcess('quiz', 'checkpoint-4');
    expect(out.match(/^\d\. /gm)).toHaveLength(3);
    expect(out).toContain('npx course cluster goal ferry');
    expect((await runInProcess('quiz', 'checkpoint-11')).out).toContain('cluster goal florist');
    expect((await runInProcess('quiz', 'checkpoint-20')).code).toBe(2);
  });

  it('launch without a terminal prints the outline and a command for each step', () => {
    const { code, out } = runInChild('launch');
    expect(code).toBe(0);
    for (const words of [
      'npx course read etcd/revisions',
      'npx course grade etcd/mvcc-store',
      'npx course read scheduler/node-affinity',
    ])
      expect(out).toContain(words);
  });

  it('every command belongs to a group in the help', async () => {
    for (const parent of [[], ['cluster'], ['class']])
      expect((await runInProcess(...parent, '--help')).out).not.toMatch(/^Commands:/m);
  });

  it('every command has help with an example', async () => {
    const names = [...runInChild('--help').out.matchAll(/^ {2}([a-z][a-z-]*)/gm)]
      .map(([, name]) => name!)
      .filter((name) => name !== 'help');
    expect(names.length).toBeGreaterThan(12);
    for (const name of names.filter((each) => !(each in subcommands)))
      expect((await runInProcess(name, '--help')).out, name).toMatch(/Examples?:/);
    for (const [parent, members] of Object.entries(subcommands)) {
      for (const name of members)
        expect((await runInProcess(parent, name, '--help')).out, name).toMatch(/Examples?:/);
    }
  });
});

/**
 * Runs a command with read-only access to the workspace. Root can write anywhere, so it switches to
 * an unprivileged user.
 */
function runReadOnly(args: readonly string[]): { code: number | null; stderr: string } {
  for (const dir of [folder, workspace]) chmodSync(dir, 0o755);
  chmodSync(join(workspace, '.course'), 0o555);
  const { code, err } = course(folder, args, {}, process.getuid?.() === 0 ? 65534 : undefined);
  chmodSync(join(workspace, '.course'), 0o755);
  return { code, stderr: err };
}

describe('bad input', () => {
  const expectExit = async (code: number, pattern: RegExp, ...args: string[]) => {
    const { code: actualCode, err, out } = await runInProcess(...args);
    expect({ ended: actualCode, output: `${err}${out}` }).toEqual({
      ended: code,
      output: expect.stringMatching(pattern),
    });
  };

  it('suggests the closest match for an unknown exercise', async () => {
    createWorkspace();
    await expectExit(
      2,
      /There's no exercise named "etcd\/mvc-store"[\s\S]*Did you mean etcd\/mvcc-store\?/,
      'grade',
      'etcd/mvc-store',
    );
  });

  it.each([
    ['test', 'grade'],
    ['check', 'grade'],
    ['run', 'grade'],
    ['submit', 'hand-in'],
  ])('points from %s to %s', async (guess, command) => {
    const { code, err } = await runInProcess(guess, 'warm-up');
    expect([code, err]).toEqual([2, expect.stringContaining(`npx course ${command}`)]);
  });

  it("accepts any path to an exercise's file, but not to a copy of it", async () => {
    createWorkspace();
    const run = (...args: string[]) => runCourseInProcess(join(workspace, 'start'), args);
    expect((await run('grade', './warm-up.ts')).out).toContain('start/warm-up ');
    for (const command of ['brief', 'types', 'diff']) {
      for (const path of ['warm-up.ts', `../${store.file}`, join(workspace, store.file)])
        expect(await run(command, path)).toMatchObject({ code: 0 });
    }
    for (const command of ['grade', 'reset'])
      expect((await run(command, `../.course/stubs/${store.file}`)).err).toContain(
        "isn't the file for etcd/mvcc-store",
      );
  });

  it('suggests the closest match for an unknown command', () =>
    expectExit(2, /Did you mean grade\?/, 'grad'));

  it.each([
    ['status', /unknown command 'status'.*npx course list.*npx course cluster status/s],
    ['continue', /npx course launch/],
    ['reset --all', /unknown option '--all'.*npx course init --fresh/s],
  ])('says what to run instead of %s', (guess, advice) =>
    expectExit(2, advice, ...guess.split(' ')),
  );

  it('rejects a non-numeric seed', () => expectExit(2, /whole number/, 'grade', '--seed', 'abc'));

  it('explains how to create a workspace when there is none', () =>
    expectExit(2, /No workspace found[\s\S]*npx course init/, 'grade'));

  it('reports a workspace that has been moved', async () => {
    createWorkspace();
    renameSync(workspace, join(folder, 'elsewhere'));
    await expectExit(
      2,
      /The directory .* doesn't exist[\s\S]*npx course init/,
      'grade',
      '--workspace',
      'my-cluster',
    );
    expect((await runInProcess('grade', '--workspace', 'elsewhere')).code).toBe(1);
  });

  it('reports a damaged workspace, which init repairs', async () => {
    createWorkspace();
    writeExercise('// mine');
    writeFileSync(join(workspace, '.course', 'workspace.json'), '{');
    await expectExit(2, /an incomplete workspace[\s\S]*npx course init/, 'grade');
    expect((await runInProcess('init')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('reports the version of a workspace created by a newer course', async () => {
    createWorkspace();
    const path = join(workspace, '.course', 'workspace.json');
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(/"courseVersion": "[^"]*"/, '"courseVersion": "99.0.0"'),
    );
    await expectExit(2, /99\.0\.0/, 'grade');
  });

  it('moves a corrupt progress file aside and reports it', async () => {
    createWorkspace();
    await runInProcess('hint', store.id);
    writeFileSync(join(workspace, '.course', 'progress.json'), '{ half');
    const { err, code } = await runInProcess('grade', store.id);
    expect(code).toBe(1);
    expect(err).toMatch(/Couldn't read[\s\S]*moved to/);
  });

  it('fails a deleted exercise file and explains how to restore it', async () => {
    createWorkspace();
    rmSync(join(workspace, store.file));
    await expectExit(1, /is missing[\s\S]*npx course reset/, 'grade', store.id);
    expect((await runInProcess('reset', store.id, '--yes')).code).toBe(0);
    expect(existsSync(join(workspace, store.file))).toBe(true);
  });

  it('shows a syntax error with its line number', async () => {
    createWorkspace();
    writeExercise('export class MvccStore {\n  put( {\n}\n');
    await expectExit(1, /etcd\/mvcc-store\.ts:4:1/, 'grade', store.id);
  });

  it('shows a type error next to the verdict without affecting it', async () => {
    createWorkspace();
    solve();
    const path = join(workspace, store.file);
    writeFileSync(
      path,
      `${readFileSync(path, 'utf8')}\nconst wrong: number = 'text';\nvoid wrong;\n`,
    );
    await expectExit(
      0,
      /Exercise complete[\s\S]*Found 1 type error[\s\S]*TS2322/,
      'grade',
      store.id,
    );
  });

  /** The real time limit has to allow for the slowest correct solution, so it takes a while. */
  function shortenTimeLimit(): void {
    const { grade } = Grader.prototype;
    const spy = vi.spyOn(Grader.prototype, 'grade').mockImplementation(function (
      this: Grader,
      request,
    ) {
      return grade.call(this, { ...request, exercise: { ...request.exercise, timeLimitMs: 500 } });
    });
    onTestFinished(() => spy.mockRestore());
  }

  it('times out on an infinite loop instead of hanging', async () => {
    shortenTimeLimit();
    createWorkspace();
    const reference = readFileSync(join(store.answerKey, 'reference.ts'), 'utf8');
    const emptyKeyCheck = "if (key === '') throw new EtcdError('EmptyKey');";
    expect(reference).toContain(emptyKeyCheck);
    writeExercise(reference.replaceAll(emptyKeyCheck, "if (key === '') for (;;);"));
    await expectExit(1, /timed out\. Check for an infinite loop/, 'grade', store.id);
  });

  it('times out on an infinite loop at load time', async () => {
    shortenTimeLimit();
    createWorkspace();
    writeExercise('for (;;) {}\n');
    await expectExit(1, /timed out while loading/, 'grade', store.id);
  });

  it('init rejects a path that is a file', async () => {
    writeFileSync(join(folder, 'taken'), '');
    await expectExit(2, /is a file/, 'init', 'taken');
  });

  it('reports a read-only workspace', () => {
    createWorkspace();
    const reader = runReadOnly(['hint', store.id]);
    expect(reader).toEqual({ code: 2, stderr: expect.stringMatching(/not writable|read-only/) });
    expect(existsSync(join(workspace, '.course', 'progress.json'))).toBe(false);
  });

  it.each(['brief', 'list', 'list --json', 'hint --opened', 'guide', 'cluster goal'])(
    '%s works in a read-only workspace, even after an edit',
    (command) => {
      createWorkspace();
      appendFileSync(join(workspace, 'start/warm-up.ts'), 'export const edited = true;\n');
      expect(runReadOnly(command.split(' ')).code).toBe(0);
    },
  );

  it('open starts the editor at the TODO of the first step', async () => {
    createWorkspace();
    const editor = join(folder, 'vi');
    writeFileSync(editor, '#!/bin/sh\nsed -n "$(($1))p" "$2" > "$0.line"\n', { mode: 0o755 });
    await runCourseInProcess(folder, ['open', store.id], {
      VISUAL: editor,
      PATH: process.env.PATH!,
    });
    expect(readFileSync(`${editor}.line`, 'utf8')).toContain('TODO step 1');
  });

  it('open explains how to set an editor when none is found', async () => {
    createWorkspace();
    mkdirSync(join(folder, 'bin'));
    const { code, err } = await runCourseInProcess(folder, ['open', store.id], {
      PATH: join(folder, 'bin'),
    });
    expect(code).toBe(2);
    expect(err).toMatch(/EDITOR/);
  });
});

it("doesn't compile a handler whose parameters differ from its command's", () => {
  const command = new Command().command('greet [name]').option('--dry-run').option('--times <n>');
  const lazy = createLazyAction(() => {});
  command.action(lazy(async () => (_name?: string, _options?: { dryRun?: boolean }) => {}));
  // @ts-expect-error The argument is optional.
  command.action(lazy(async () => (_name: string) => {}));
  // @ts-expect-error The option has no parser, so it's a string.
  command.action(lazy(async () => (_name: unknown, _options: { times?: number }) => {}));
  // @ts-expect-error One option is misspelled.
  command.action(lazy(async () => (_: unknown, _options: { times?: string; dry?: true }) => {}));
});
