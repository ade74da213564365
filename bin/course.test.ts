import { spawnSync } from 'node:child_process';
import {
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
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../exercises/catalog.ts';
import { builtFile } from '../grader/bundle/built-file.ts';
import { courseRoot } from '../grader/index.ts';
import { parseResultRecord } from '../grader/verdict/record.ts';
import { courseHere } from './testing/course-here.ts';
import { course } from './testing/course-process.ts';

const catalog = readCatalog(courseRoot);
const store = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const made = mkdtempSync(join(tmpdir(), 'course walk '));
let folder: string;
let workspace: string;

beforeAll(() => course(made, ['init']));
afterAll(() => rmSync(made, { recursive: true }));
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course walk 集群 '));
  workspace = join(folder, 'my-cluster');
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const families: Record<string, readonly string[]> = {
  author: ['new', 'check', 'mutate'],
  cluster: ['up', 'down', 'status', 'blame', 'shell', 'get', 'logs', 'env', 'goal', 'drill'],
  class: ['grade', 'report', 'export', 'similar', 'override', 'excuse', 'attempt', 'comment'],
};
const run = (...args: string[]) => course(folder, args);
/** The same without a process of its own. */
const here = (...args: string[]) => courseHere(folder, args);
/** A workspace as `init` makes it. */
const begin = () => cpSync(join(made, 'my-cluster'), workspace, { recursive: true });
const write = (text: string) => writeFileSync(join(workspace, store.file), text);
const records = (out: string) =>
  (JSON.parse(out) as { format: string; results: unknown[] }).results.map(parseResultRecord);
const solve = () =>
  copyFileSync(join(store.answerKey, 'reference.ts'), join(workspace, store.file));

describe('a day with the course, in plain commands', () => {
  it('list shows both exercises before there is a workspace', async () => {
    const { exercises } = JSON.parse((await here('list', '--json')).out) as {
      exercises: { id: string }[];
    };
    expect(exercises.map(({ id }) => id)).toEqual(
      expect.arrayContaining(['etcd/mvcc-store', 'scheduler/node-affinity']),
    );
  });

  it('a locale without UTF-8 gets plain signs, and programs get what they always get', async () => {
    const ascii = async (...args: string[]) =>
      (await courseHere(folder, args, { LC_ALL: 'C' })).out;
    for (const args of [['list'], ['read', 'etcd/revisions'], ['brief', store.id]])
      expect((await ascii(...args)).match(/[·★✓…“”’─│→]/g) ?? []).toEqual([]);
    expect(await ascii('list', '--json')).toBe((await here('list', '--json')).out);
  });

  it('a terminal that cannot draw gets plain commands, without colors', () => {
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

  it('a workflow finds the file of a workspace in a subfolder', async () => {
    begin();
    write('export const x = ;');
    const args = ['grade', store.id, '--reporter', 'github'];
    const { out } = await courseHere(workspace, args, { GITHUB_WORKSPACE: folder });
    expect(out).toMatch(/^::error file=my-cluster\/etcd\/mvcc-store\.ts,line=1,/);
  });

  it('a reader that stops early, as head does, is no error', () => {
    const line = '{ "$0" "$1" grade --help; echo "code $?" >&2; } | true';
    const program = builtFile('course.js');
    const { stderr } = spawnSync('sh', ['-c', line, process.execPath, program], {
      cwd: folder,
      encoding: 'utf8',
      timeout: 120_000,
    });
    expect(stderr).toBe('code 0\n');
  });

  it('init makes the workspace, and a second init overwrites nothing', async () => {
    expect((await here('init')).code).toBe(0);
    write('// mine');
    const again = await here('init');
    expect(again.code).toBe(0);
    expect(again.out).toContain('already set up');
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('a workspace that git cloned is completed where it is, and not made a second time', async () => {
    begin();
    write('// mine');
    const clone = join(folder, 'cloned');
    renameSync(workspace, clone);
    for (const command of [['list'], ['hint', store.id]]) {
      rmSync(join(clone, '.course'), { recursive: true });
      const { err } = await courseHere(clone, command);
      expect(err).toContain(
        'cloned was missing .course/, which git ignores. It has been recreated.',
      );
    }
    expect(readFileSync(join(clone, store.file), 'utf8')).toBe('// mine');
    expect(existsSync(join(clone, '.course', 'workspace.json'))).toBe(true);
    expect(existsSync(join(clone, 'my-cluster'))).toBe(false);
  });

  it('the stub does not pass, the reference does, and both give a record', () => {
    begin();
    const stub = run('grade', store.id, '--json');
    expect(stub.code).toBe(1);
    expect(records(stub.out)[0]).toMatchObject({
      format: 'course/result/v1',
      exercise: store.id,
      status: 'failed',
      points: 0,
    });
    solve();
    const solved = run('grade', store.id, '--json');
    expect(solved.code).toBe(0);
    expect(records(solved.out)[0]).toMatchObject({ status: 'passed', points: 100, typeErrors: [] });
    expect(run('list').out).toMatch(/✓ exercise {2}etcd\/mvcc-store/);
  });

  it('a class is shown what failed, and what is not written yet, but no value of the suite', async () => {
    begin();
    const { out } = await here('grade', store.id, '--json', '--view', 'class');
    const [record] = records(out);
    expect(record!.tests.length).toBeGreaterThan(20);
    for (const test of record!.tests)
      expect(test).toMatchObject({ did: [], expected: null, message: '' });
    const received = record!.tests.map((test) => test.received ?? '');
    for (const told of received) expect(told).toMatch(/^(NotImplemented: .*step \d+: #?\w+)?$/);
    expect((await here('grade', store.id, '--view', 'class')).out).not.toContain(
      'What the test did',
    );
  });

  it('without a name the current exercise is graded', async () => {
    begin();
    expect((await here('grade')).out).toContain('start/warm-up');
  });

  it('the reference and its diff open only after a pass', async () => {
    begin();
    const early = await here('solution', store.id);
    expect(early).toMatchObject({ code: 2, out: '' });
    expect(early.err).toContain('unlocks once you pass');
    solve();
    await here('grade', store.id);
    expect((await here('solution', store.id)).out).toBe(
      readFileSync(join(store.answerKey, 'reference.ts'), 'utf8'),
    );
    expect((await here('diff', store.id)).out).toContain(
      'Your file is identical to the reference solution.',
    );
  });

  it('a pass names the guide, except for programs', async () => {
    begin();
    const command = `npx course guide ${store.id}`;
    expect((await here('grade', store.id)).out).not.toContain(command);
    solve();
    expect((await here('grade', store.id)).out).toContain(`Read the real code: ${command}\n`);
    expect((await here('grade', store.id, '--json')).out).not.toContain(command);
  });

  it('a guide is printed with its addresses, and with its answer only on request', async () => {
    const { out } = await here('guide', store.id);
    expect(out).toMatch(/<https:\/\/github\.com\/\S+#L\d+-L\d+>/);
    expect(out).toContain('--answer');
    expect(out).not.toMatch(/^\W*Answer$/im);
    expect((await here('guide', store.id, '--answer')).out).toMatch(/^\W*Answer$/im);
  });

  it('an exercise without a guide names those with one', async () => {
    const { code, err } = await here('guide', 'scheduler/node-affinity');
    expect(code).toBe(2);
    expect(err).toContain('scheduler/node-affinity has no guide.');
    expect(err).toContain(store.id);
  });

  it('hints come one rung at a time', async () => {
    begin();
    expect((await here('hint', store.id)).out).toContain('hint 1 of');
    expect((await here('hint', store.id)).out).toContain('hint 2 of');
    expect((await here('hint', store.id, '1')).out).toContain('hint 1 of');
    expect(await here('hint', store.id, '99')).toMatchObject({ code: 2 });
  });

  it('reset saves the file and undo brings it back', async () => {
    begin();
    write('// an evening of work');
    expect((await here('reset', store.id, '--yes')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(
      readFileSync(join(store.dir, 'stub.ts'), 'utf8'),
    );
    expect((await here('undo')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// an evening of work');
  });

  it('update brings a new stub into an edited file and undo takes it back', async () => {
    begin();
    expect((await here('update')).out).toContain('up to date');
    const given = join(workspace, '.course', 'stubs', store.file);
    const stub = readFileSync(given, 'utf8');
    // As if an older course had made this workspace: its stub had another first line.
    const [first, ...rest] = stub.split('\n');
    const old = ['// An older stub.', '', ...rest].join('\n');
    const mine = `${old}// an evening of work\n`;
    writeFileSync(given, old);
    write(mine);
    expect((await here('update', '--dry-run')).out).toMatch(/merged +etcd\/mvcc-store.ts/);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(mine);
    expect((await here('update')).out).toContain('npx course undo');
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(
      [first, ...rest, '// an evening of work', '']
        .join('\n')
        .replace('\n\n// an evening', '\n// an evening'),
    );
    expect((await here('undo')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe(mine);
  });

  it('reset without a terminal asks for --yes and changes nothing', async () => {
    begin();
    write('// mine');
    expect(await here('reset', store.id)).toMatchObject({ code: 2 });
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('read prints a lesson and quiz its questions', async () => {
    expect((await here('read', 'etcd/revisions')).out).toContain('revision');
    expect((await here('quiz', 'etcd/revisions')).out).toMatch(/1\. /);
  });

  it('launch without a terminal prints the outline and a command for each step', () => {
    const { code, out } = run('launch');
    expect(code).toBe(0);
    for (const words of [
      'npx course read etcd/revisions',
      'npx course grade etcd/mvcc-store',
      'npx course read scheduler/node-affinity',
    ])
      expect(out).toContain(words);
  });

  it('each command stands in a group of the help', async () => {
    for (const family of [[], ['cluster'], ['class']])
      expect((await here(...family, '--help')).out).not.toMatch(/^Commands:/m);
  });

  it('every command has help with an example', async () => {
    const names = [...run('--help').out.matchAll(/^ {2}([a-z][a-z-]*)/gm)]
      .map(([, name]) => name!)
      .filter((name) => name !== 'help');
    expect(names.length).toBeGreaterThan(12);
    for (const name of names.filter((each) => !(each in families)))
      expect((await here(name, '--help')).out, name).toMatch(/Examples?:/);
    for (const [family, members] of Object.entries(families))
      for (const name of members)
        expect((await here(family, name, '--help')).out, name).toMatch(/Examples?:/);
  });
});

/** Runs a command as someone who may read the workspace and not write to it; root may write everywhere, so it steps down. */
function asReader(args: readonly string[]): { code: number | null; said: string } {
  for (const dir of [folder, workspace]) chmodSync(dir, 0o755);
  chmodSync(join(workspace, '.course'), 0o555);
  const { code, err } = course(folder, args, {}, process.getuid?.() === 0 ? 65534 : undefined);
  chmodSync(join(workspace, '.course'), 0o755);
  return { code, said: err };
}

describe('bad input', () => {
  const expectFailure = async (code: number, said: RegExp, ...args: string[]) => {
    const { code: ended, err, out } = await here(...args);
    expect({ ended, said: `${err}${out}` }).toEqual({
      ended: code,
      said: expect.stringMatching(said),
    });
  };

  it('an unknown exercise suggests the nearest', async () => {
    begin();
    await expectFailure(
      2,
      /There's no exercise named "etcd\/mvc-store"[\s\S]*Did you mean etcd\/mvcc-store\?/,
      'grade',
      'etcd/mvc-store',
    );
  });

  it('an unknown command suggests the nearest', () =>
    expectFailure(2, /Did you mean grade\?/, 'grad'));

  it('a seed that is no number is refused', () =>
    expectFailure(2, /whole number/, 'grade', '--seed', 'abc'));

  it('no workspace: says how to make one', () =>
    expectFailure(2, /No workspace found[\s\S]*npx course init/, 'grade'));

  it('a workspace that moved away is named', async () => {
    begin();
    renameSync(workspace, join(folder, 'elsewhere'));
    await expectFailure(
      2,
      /The directory .* doesn't exist[\s\S]*npx course init/,
      'grade',
      '--workspace',
      'my-cluster',
    );
    expect((await here('grade', '--workspace', 'elsewhere')).code).toBe(1);
  });

  it('a half-deleted workspace is named and can be completed', async () => {
    begin();
    write('// mine');
    rmSync(join(workspace, '.course', 'workspace.json'));
    await expectFailure(2, /an incomplete workspace[\s\S]*npx course init/, 'grade');
    expect((await here('init')).code).toBe(0);
    expect(readFileSync(join(workspace, store.file), 'utf8')).toBe('// mine');
  });

  it('a workspace of a newer course names both versions', async () => {
    begin();
    const path = join(workspace, '.course', 'workspace.json');
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(/"courseVersion": "[^"]*"/, '"courseVersion": "99.0.0"'),
    );
    await expectFailure(2, /99\.0\.0/, 'grade');
  });

  it('a broken progress file is set aside and said', async () => {
    begin();
    await here('hint', store.id);
    writeFileSync(join(workspace, '.course', 'progress.json'), '{ half');
    const { err, code } = await here('grade', store.id);
    expect(code).toBe(1);
    expect(err).toMatch(/Couldn't read[\s\S]*moved to/);
  });

  it('a deleted stub is a failed grading that says how to get it back', async () => {
    begin();
    rmSync(join(workspace, store.file));
    await expectFailure(1, /is missing[\s\S]*npx course reset/, 'grade', store.id);
    expect((await here('reset', store.id, '--yes')).code).toBe(0);
    expect(existsSync(join(workspace, store.file))).toBe(true);
  });

  it('a syntax error is shown with its line', async () => {
    begin();
    write('export class MvccStore {\n  put( {\n}\n');
    await expectFailure(1, /etcd\/mvcc-store\.ts:4:1/, 'grade', store.id);
  });

  it('a type error is shown beside the verdict and does not decide it', async () => {
    begin();
    solve();
    const path = join(workspace, store.file);
    writeFileSync(
      path,
      `${readFileSync(path, 'utf8')}\nconst wrong: number = 'text';\nvoid wrong;\n`,
    );
    await expectFailure(
      0,
      /Exercise complete[\s\S]*Found 1 type error[\s\S]*TS2322/,
      'grade',
      store.id,
    );
  });

  // Each has as much time as the slowest right answer.
  it('an endless loop runs out of time and is no hang', async () => {
    begin();
    const reference = readFileSync(join(store.answerKey, 'reference.ts'), 'utf8');
    const given = "if (key === '') throw new EtcdError('EmptyKey');";
    expect(reference).toContain(given);
    write(reference.replaceAll(given, "if (key === '') for (;;);"));
    await expectFailure(1, /timed out\. Check for an infinite loop/, 'grade', store.id);
  });

  it('an endless loop while loading runs out of time as well', async () => {
    begin();
    write('for (;;) {}\n');
    await expectFailure(1, /timed out while loading/, 'grade', store.id);
  });

  it('a terminal that cannot be written to or a folder that is a file is named', async () => {
    writeFileSync(join(folder, 'taken'), '');
    await expectFailure(2, /is a file/, 'init', 'taken');
  });

  it('a workspace that may not be written to is named', () => {
    begin();
    const reader = asReader(['hint', store.id]);
    expect(reader).toEqual({ code: 2, said: expect.stringMatching(/not writable|read-only/) });
    expect(existsSync(join(workspace, '.course', 'progress.json'))).toBe(false);
  });

  it('open starts the editor at the TODO of the first step', async () => {
    begin();
    const editor = join(folder, 'vi');
    writeFileSync(editor, '#!/bin/sh\nsed -n "$(($1))p" "$2" > "$0.line"\n', { mode: 0o755 });
    await courseHere(folder, ['open', store.id], { VISUAL: editor, PATH: process.env.PATH! });
    expect(readFileSync(`${editor}.line`, 'utf8')).toContain('TODO step 1');
  });

  it('no editor at all: says how to name one', async () => {
    begin();
    mkdirSync(join(folder, 'bin'));
    const { code, err } = await courseHere(folder, ['open', store.id], {
      PATH: join(folder, 'bin'),
    });
    expect(code).toBe(2);
    expect(err).toMatch(/EDITOR/);
  });
});
