import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { isAlive } from '../../../cluster/daemon/is-alive.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { hasTmux, openShell, type Terminal } from '../../support/tmux.ts';
import { leaveFromHome } from './leave-from-home.ts';

const root = join(import.meta.dirname, '../../..');
const program = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const launch = `'${process.execPath}' '${program}' launch`;
const made = mkdtempSync(join(tmpdir(), 'course left '));
let folder: string;
let terminal: Terminal;

beforeAll(() => {
  course(made, ['init']);
  leaveFromHome(made, 'course/the-whole');
});
afterAll(() => rmSync(made, { recursive: true }));
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course ends '));
  cpSync(join(made, 'my-cluster'), join(folder, 'my-cluster'), { recursive: true });
  terminal = openShell(80, 24, folder);
});
afterEach(async () => {
  await closeTerminal();
  rmSync(folder, { recursive: true, force: true });
});

/** Closes the terminal; what runs in it is told, and ends after its last word. */
async function closeTerminal(): Promise<void> {
  const left = terminal.children();
  terminal.close();
  for (const pid of left) await expect.poll(() => isAlive(pid)).toBe(false);
}

/** A program of this folder, in one file that finds the packages and the fixture course. */
async function bundleProgram(file: string): Promise<string> {
  const outfile = join(root, 'node_modules', '.cache', 'course', file.replace('.ts', '.mjs'));
  await build({
    entryPoints: [join(import.meta.dirname, file)],
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    jsx: 'automatic',
    alias: { 'course/kit': join(root, 'exercises/kit/index.ts') },
    define: {
      'process.env.NODE_ENV': '"production"',
      'import.meta.url': JSON.stringify(pathToFileURL(join(root, 'bin/tui/fixture/course.ts'))),
    },
  });
  return outfile;
}

/** In a lesson, a little below its beginning, which is on disk. */
async function openLesson(command = launch): Promise<string> {
  await terminal.waitFor('shell>');
  terminal.send(command, 'Enter');
  await terminal.waitFor(/0 of \d+ done/);
  terminal.send('Enter');
  await terminal.waitFor('Three copies, around the clock');
  terminal.send('Space', 'j');
  await expect.poll(readProgress).toContain('"position"');
  await expect.poll(readProgress).not.toMatch(/"block": 0,\s*"line": 0/);
  // Only now, because a picture arrives in pieces. The place is kept after all of them are written.
  return terminal.waitFor(/^(?![\s\S]*Three copies, around the clock)/);
}

const readProgress = () =>
  readFileSync(join(folder, 'my-cluster', '.course', 'progress.json'), 'utf8');

/** The shell has its own screen and a cursor, and shows what is typed. */
async function expectUsableShell(word: string, ended = true): Promise<void> {
  if (ended) await expect.poll(() => terminal.children()).toEqual([]);
  await expect
    .poll(() => terminal.modes())
    .toEqual({ secondScreen: false, cursor: true, mouse: false });
  terminal.send(`echo ${word}`, 'Enter');
  await terminal.waitFor(new RegExp(`echo ${word}\\n[\\s\\S]*${word}\\n`));
}

/** The first letter of the job's state in `ps`: T while it is stopped, and nothing once it is gone. */
function readJobState(): string {
  const args = ['-o', 'stat=', '-p', terminal.children().join()];
  return spawnSync('ps', args, { encoding: 'utf8' }).stdout.trim().slice(0, 1);
}

/** Sends what `bg` sends, and waits until the job has stopped again. */
async function continueInBackground(): Promise<void> {
  for (const pid of terminal.children()) process.kill(-pid, 'SIGCONT');
  await expect.poll(readJobState).toBe('T');
}

async function expectReturnTo(place: string): Promise<void> {
  terminal.send('clear', 'Enter', launch, 'Enter');
  expect(await terminal.waitFor(bodyOf(place))).toContain(bodyOf(place));
}

/** The text of a picture without its last lines, where messages and keys stand. */
function bodyOf(picture: string): string {
  return picture.split('\n').slice(2, 18).join('\n');
}

describe.runIf(hasTmux())('the terminal is left usable, and the next launch resumes', () => {
  it('after Ctrl+C', async () => {
    const place = await openLesson();
    terminal.send('C-c');
    await expectUsableShell('after');
    await expectReturnTo(place);
  });

  it('after kill -9', async () => {
    const place = await openLesson();
    for (const pid of terminal.children()) process.kill(pid, 'SIGKILL');
    await terminal.waitFor('The course was killed, but your work is safe.');
    await expectUsableShell('after');
    await expectReturnTo(place);
  });

  it('after SIGTERM', async () => {
    const place = await openLesson();
    for (const pid of terminal.children()) process.kill(pid, 'SIGTERM');
    await expectUsableShell('after');
    await expectReturnTo(place);
  });

  it('while Ctrl+Z lets it sleep, and fg brings the picture back', async () => {
    const place = await openLesson();
    terminal.send('C-z');
    await terminal.waitFor('Stopped');
    await expectUsableShell('between', false);
    terminal.send('fg', 'Enter');
    await terminal.waitFor(bodyOf(place));
    terminal.send('Escape');
    await terminal.waitFor(/0 of \d+ done/);
    expect(terminal.modes()).toEqual({ secondScreen: true, cursor: false, mouse: true });
  });

  it.each(['Ctrl+Z', 'SIGTSTP', 'SIGTTOU'])('after %s and bg, until fg', async (stop) => {
    const place = await openLesson();
    if (stop === 'Ctrl+Z') terminal.send('C-z');
    else for (const pid of terminal.children()) process.kill(pid, stop);
    await terminal.waitFor('Stopped');
    await expectUsableShell('stopped', false);
    await continueInBackground();
    await expectUsableShell('between', false);
    terminal.send('fg', 'Enter');
    await terminal.waitFor(bodyOf(place));
    expect(terminal.modes()).toEqual({ secondScreen: true, cursor: false, mouse: true });
  });

  it('after a stopped job is killed', async () => {
    await openLesson();
    terminal.send('C-z');
    await terminal.waitFor('Stopped');
    for (const pid of terminal.children())
      for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal);
    await expect.poll(readJobState).toMatch(/^Z?$/);
    await expectUsableShell('after', false);
  });

  it('after Ctrl+Z in a quiz that a wrapper such as npx has started', async () => {
    writeFileSync(
      join(folder, 'run'),
      `${launch.replace(/launch$/, 'quiz etcd/revisions')}\nexit\n`,
    );
    await terminal.waitFor('shell>');
    terminal.send('sh ./run', 'Enter');
    await terminal.waitFor('Your answer');
    terminal.send('C-z');
    await terminal.waitFor('Stopped');
    terminal.send('clear; fg', 'Enter');
    await terminal.waitFor(/^(?![\s\S]*Stopped)[\s\S]*Your answer/);
    terminal.send('z', 'Enter');
    await terminal.waitFor(`"z" isn't one of the choices`);
  });

  it('after a crash inside a screen, which says where the log is', async () => {
    const crashing = await bundleProgram('crashing.ts');
    await terminal.waitFor('shell>');
    terminal.send(`'${process.execPath}' '${crashing}'; echo "ended with $?"`, 'Enter');
    await terminal.waitFor('c continue');
    terminal.send('Enter');
    const screen = await terminal.waitFor('ended with 70');
    expect(screen).toContain('The UI crashed: ');
    expect(screen).toContain('/home/ada/my-cluster/.course/log.txt');
    await expectUsableShell('after');
  });

  it('after the terminal was closed: the process ends as all others do, and nothing is lost', async () => {
    const note = join(folder, 'note');
    // This shell outlives the terminal, and hears how the course ended.
    writeFileSync(join(folder, 'run'), `trap : HUP\n${launch}\necho $? > '${note}'\n`);
    const place = await openLesson('sh ./run');
    await closeTerminal();
    await expect.poll(() => readFileSync(note, 'utf8')).toBe('129\n');
    terminal = openShell(80, 24, folder);
    await terminal.waitFor('shell>');
    await expectReturnTo(place);
  });
});

describe.runIf(hasTmux())('nothing disturbs the picture', () => {
  it('not DEV=true, which people set for other programs', async () => {
    await terminal.waitFor('shell>');
    terminal.send(`DEV=true ${launch}`, 'Enter');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('q');
    await expectUsableShell('after');
  });

  it('not a storm of resizes', async () => {
    const place = await openLesson();
    for (let step = 0; step < 40; step++)
      terminal.resize(62 + ((step * 37) % 90), 17 + ((step * 13) % 40));
    terminal.resize(80, 24);
    await terminal.waitFor(bodyOf(place));
    terminal.send('q');
    await expectUsableShell('after');
  });

  it('not a size that changes and is the old one again before the course looks', async () => {
    const place = await openLesson();
    // What is left of it: the picture is damaged, and one signal comes.
    terminal.wipe();
    await terminal.waitFor(/^\s*$/);
    for (const pid of terminal.children()) process.kill(pid, 'SIGWINCH');
    await terminal.waitFor(bodyOf(place));
  });

  it('not an editor that lives in the terminal', async () => {
    const editor = join(folder, 'editor');
    writeFileSync(editor, '#!/bin/sh\nprintf "EDITING %s\\n" "$*"\nread -r line\n');
    chmodSync(editor, 0o755);
    await terminal.waitFor('shell>');
    terminal.send(`EDITOR='${editor}' ${launch}`, 'Enter');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await terminal.waitFor('Verdict');
    terminal.send('e');
    await terminal.waitFor(/EDITING \+\d+ .*etcd\/mvcc-store\.ts/);
    expect(terminal.modes()).toEqual({ secondScreen: false, cursor: true, mouse: false });
    terminal.send('written', 'Enter');
    const back = await terminal.waitFor('Verdict');
    expect(back).not.toContain('EDITING');
    terminal.send('q');
    await expectUsableShell('after');
  });
});

describe.runIf(hasTmux())('the mouse', () => {
  it('opens a row and scrolls, and a paste is no key', async () => {
    await terminal.waitFor('shell>');
    terminal.send(launch, 'Enter');
    const home = await terminal.waitFor(/0 of \d+ done[\s\S]*q quit/);
    const row = home.split('\n').findIndex((text) => /▸ . lesson/.test(text)) + 1;
    terminal.send('-l', `\u001b[<0;20;${row}M\u001b[<0;20;${row}m`);
    await terminal.waitFor('Three copies, around the clock');
    terminal.send('-l', '\u001b[<65;20;9M'.repeat(8));
    await terminal.waitFor(/^(?![\s\S]*Three copies, around the clock)/);
    terminal.send('-l', '\u001b[200~quit\u001b[201~');
    await terminal.waitFor('Paste ignored');
  });

  it('stays with the terminal if COURSE_MOUSE is 0', async () => {
    await openLesson(`COURSE_MOUSE=0 ${launch}`);
    expect(terminal.modes()).toEqual({ secondScreen: true, cursor: false, mouse: false });
  });
});
