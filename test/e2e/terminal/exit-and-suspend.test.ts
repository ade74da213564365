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
import { saveHomeSelection } from './save-home-selection.ts';

const root = join(import.meta.dirname, '../../..');
const cliPath = process.env.COURSE_PROGRAM ?? builtFile('course.js');
const launch = `'${process.execPath}' '${cliPath}' launch`;
const templateDir = mkdtempSync(join(tmpdir(), 'course left '));
let folder: string;
let terminal: Terminal;

beforeAll(() => {
  course(templateDir, ['init']);
  saveHomeSelection(templateDir, 'course/the-whole');
});
afterAll(() => rmSync(templateDir, { recursive: true }));
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'course ends '));
  cpSync(join(templateDir, 'my-cluster'), join(folder, 'my-cluster'), { recursive: true });
  terminal = openShell(80, 24, folder);
});
afterEach(async () => {
  await closeTerminal();
  rmSync(folder, { recursive: true, force: true });
});

/** Closes the terminal and waits for the processes in it to handle the hangup and exit. */
async function closeTerminal(): Promise<void> {
  const children = terminal.children();
  terminal.close();
  for (const pid of children) await expect.poll(() => isAlive(pid)).toBe(false);
}

/**
 * Bundles a script from this directory into one file that can resolve the packages and the fixture
 * course.
 */
async function bundleScript(file: string): Promise<string> {
  const outfile = join(root, 'node_modules', '.cache', 'course', file.replace('.ts', '.mjs'));
  await build({
    entryPoints: [join(import.meta.dirname, file)],
    outfile,
    bundle: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    jsx: 'automatic',
    alias: { 'course/kit': join(root, 'libraries/kit/index.ts') },
    define: {
      'process.env.NODE_ENV': '"production"',
      'import.meta.url': JSON.stringify(pathToFileURL(join(root, 'bin/tui/fixture/course.ts'))),
    },
  });
  return outfile;
}

/**
 * Opens a lesson, scrolls down a little, and waits until the position is saved. Returns the screen.
 */
async function openLesson(command = launch): Promise<string> {
  await terminal.waitFor('shell>');
  terminal.send(command, 'Enter');
  await terminal.waitFor(/0 of \d+ done/);
  terminal.send('Enter');
  await terminal.waitFor('Three copies, around the clock');
  terminal.send('Space', 'j');
  await expect.poll(readProgress).toContain('"position"');
  await expect.poll(readProgress).not.toMatch(/"block": 0,\s*"line": 0/);
  // Read the screen only now: a frame arrives in chunks, and the position is saved after all of
  // them are written.
  return terminal.waitFor(/^(?![\s\S]*Three copies, around the clock)/);
}

const readProgress = () =>
  readFileSync(join(folder, 'my-cluster', '.course', 'progress.json'), 'utf8');

/** Asserts that the shell is back on the main screen with a cursor, and echoes input. */
async function expectUsableShell(word: string, waitForExit = true): Promise<void> {
  if (waitForExit) await expect.poll(() => terminal.children()).toEqual([]);
  await expect
    .poll(() => terminal.modes())
    .toEqual({ alternateScreen: false, cursor: true, mouse: false });
  terminal.send(`echo ${word}`, 'Enter');
  await terminal.waitFor(new RegExp(`echo ${word}\\n[\\s\\S]*${word}\\n`));
}

/**
 * Returns the first letter of the job's `ps` state: T while it's stopped, and an empty string once
 * it's gone.
 */
function readJobState(): string {
  const args = ['-o', 'stat=', '-p', terminal.children().join()];
  return spawnSync('ps', args, { encoding: 'utf8' }).stdout.trim().slice(0, 1);
}

/** Sends SIGCONT as `bg` does, and waits until the job has stopped again. */
async function continueInBackground(): Promise<void> {
  for (const pid of terminal.children()) process.kill(-pid, 'SIGCONT');
  await expect.poll(readJobState).toBe('T');
}

async function expectResumeAt(savedScreen: string): Promise<void> {
  terminal.send('clear', 'Enter', launch, 'Enter');
  expect(await terminal.waitFor(bodyOf(savedScreen))).toContain(bodyOf(savedScreen));
}

/** Returns the body of a screen, without the header and the footer's messages and keys. */
function bodyOf(screen: string): string {
  return screen.split('\n').slice(2, 18).join('\n');
}

describe.runIf(hasTmux())('the terminal stays usable, and the next launch resumes', () => {
  it('after Ctrl+C', async () => {
    const savedScreen = await openLesson();
    terminal.send('C-c');
    await expectUsableShell('after');
    await expectResumeAt(savedScreen);
  });

  it('after kill -9', async () => {
    const savedScreen = await openLesson();
    for (const pid of terminal.children()) process.kill(pid, 'SIGKILL');
    await terminal.waitFor('The course was killed, but your work is safe.');
    await expectUsableShell('after');
    await expectResumeAt(savedScreen);
  });

  it('after SIGTERM', async () => {
    const savedScreen = await openLesson();
    for (const pid of terminal.children()) process.kill(pid, 'SIGTERM');
    await expectUsableShell('after');
    await expectResumeAt(savedScreen);
  });

  it('while suspended by Ctrl+Z, and fg restores the screen', async () => {
    const savedScreen = await openLesson();
    terminal.send('C-z');
    await terminal.waitFor('Stopped');
    await expectUsableShell('between', false);
    terminal.send('fg', 'Enter');
    await terminal.waitFor(bodyOf(savedScreen));
    terminal.send('Escape');
    await terminal.waitFor(/0 of \d+ done/);
    expect(terminal.modes()).toEqual({ alternateScreen: true, cursor: false, mouse: true });
  });

  it.each(['Ctrl+Z', 'SIGTSTP', 'SIGTTOU'])(
    'after %s and bg, and fg restores the screen',
    async (stop) => {
      const savedScreen = await openLesson();
      if (stop === 'Ctrl+Z') {
        terminal.send('C-z');
      } else {
        for (const pid of terminal.children()) process.kill(pid, stop);
      }
      await terminal.waitFor('Stopped');
      await expectUsableShell('stopped', false);
      await continueInBackground();
      await expectUsableShell('between', false);
      terminal.send('fg', 'Enter');
      await terminal.waitFor(bodyOf(savedScreen));
      expect(terminal.modes()).toEqual({ alternateScreen: true, cursor: false, mouse: true });
    },
  );

  it('after a stopped job is killed', async () => {
    await openLesson();
    terminal.send('C-z');
    await terminal.waitFor('Stopped');
    for (const pid of terminal.children()) {
      for (const signal of ['SIGTERM', 'SIGCONT']) process.kill(pid, signal);
    }
    await expect.poll(readJobState).toMatch(/^Z?$/);
    await expectUsableShell('after', false);
  });

  it('after Ctrl+Z in a quiz started by a wrapper such as npx', async () => {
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

  it("after a crash in a screen, which prints the log's path", async () => {
    const crashing = await bundleScript('crashing.ts');
    await terminal.waitFor('shell>');
    terminal.send(`'${process.execPath}' '${crashing}'; echo "ended with $?"`, 'Enter');
    await terminal.waitFor('c continue');
    terminal.send('Enter');
    const screen = await terminal.waitFor('ended with 70');
    expect(screen).toContain('The UI crashed: ');
    expect(screen).toContain('/home/ada/my-cluster/.course/log.txt');
    await expectUsableShell('after');
  });

  it('after the terminal is closed, with the usual SIGHUP exit code and no lost progress', async () => {
    const exitCodeFile = join(folder, 'note');
    // This shell outlives the terminal and records the course's exit code.
    writeFileSync(join(folder, 'run'), `trap : HUP\n${launch}\necho $? > '${exitCodeFile}'\n`);
    const savedScreen = await openLesson('sh ./run');
    await closeTerminal();
    await expect.poll(() => readFileSync(exitCodeFile, 'utf8')).toBe('129\n');
    terminal = openShell(80, 24, folder);
    await terminal.waitFor('shell>');
    await expectResumeAt(savedScreen);
  });
});

describe.runIf(hasTmux())('the UI keeps rendering correctly', () => {
  it('with DEV=true, which users set for other tools', async () => {
    await terminal.waitFor('shell>');
    terminal.send(`DEV=true ${launch}`, 'Enter');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('q');
    await expectUsableShell('after');
  });

  it('after a burst of resizes', async () => {
    const savedScreen = await openLesson();
    for (let step = 0; step < 40; step++)
      terminal.resize(62 + ((step * 37) % 90), 17 + ((step * 13) % 40));
    terminal.resize(80, 24);
    await terminal.waitFor(bodyOf(savedScreen));
    terminal.send('q');
    await expectUsableShell('after');
  });

  it('after a resize that is undone before the course notices', async () => {
    const savedScreen = await openLesson();
    // Simulate the effect: a corrupted screen and a single SIGWINCH.
    terminal.wipe();
    await terminal.waitFor(/^\s*$/);
    for (const pid of terminal.children()) process.kill(pid, 'SIGWINCH');
    await terminal.waitFor(bodyOf(savedScreen));
  });

  it('after running a terminal editor', async () => {
    const editor = join(folder, 'editor');
    writeFileSync(editor, '#!/bin/sh\nprintf "EDITING %s\\n" "$*"\nread -r line\n');
    chmodSync(editor, 0o755);
    await terminal.waitFor('shell>');
    terminal.send(`EDITOR='${editor}' ${launch}`, 'Enter');
    await terminal.waitFor(/0 of \d+ done/);
    terminal.send('/', 'etcd/mvcc-store', 'Enter', 'Enter');
    await terminal.waitFor('Verdict');
    terminal.send('e');
    // With a long temporary directory, the path wraps.
    const editing = await terminal.waitFor('EDITING');
    expect(editing.replaceAll('\n', '')).toMatch(/EDITING \+\d+ .*etcd\/mvcc-store\.ts/);
    expect(terminal.modes()).toEqual({ alternateScreen: false, cursor: true, mouse: false });
    terminal.send('written', 'Enter');
    const back = await terminal.waitFor('Verdict');
    expect(back).not.toContain('EDITING');
    terminal.send('q');
    await expectUsableShell('after');
  });
});

describe.runIf(hasTmux())('the mouse', () => {
  it("opens a row and scrolls, and pasted text isn't treated as keys", async () => {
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

  it("isn't captured if COURSE_MOUSE is 0", async () => {
    await openLesson(`COURSE_MOUSE=0 ${launch}`);
    expect(terminal.modes()).toEqual({ alternateScreen: true, cursor: false, mouse: false });
  });
});
