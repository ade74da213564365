// A learner's way with nothing but Node, so that Windows can play it, too.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, afterEach, expect, it } from 'vitest';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { DevtoolsClient } from '../../../grader/debugging/testing/devtools-client.ts';
import { isWindows } from '../../../platform/windows/windows.ts';

const warmUp = 'start/warm-up';
const answer = readFileSync(join(courseRoot, 'grader/answer-keys', warmUp, 'reference.ts'), 'utf8');
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'course journey é ')));
const workspace = join(folder, 'my-cluster');
/** Lets pipes pass for a terminal, because Node has none to give on Windows. */
const asTerminal = `data:text/javascript,
  Object.assign(process.stdin, { isTTY: true, setRawMode() {} });
  Object.assign(process.stdout, { isTTY: true, columns: 80, rows: 24, getColorDepth: () => 1 });`;
const started: ChildProcess[] = [];

afterEach(() => {
  for (const child of started.splice(0)) child.kill();
});
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));

function start(args: string[], nodeFlags: string[] = []) {
  // With CI set, Ink draws only its last picture.
  const env = { ...process.env, CI: 'false', TERM: 'xterm', NO_COLOR: '1' };
  const words = [...nodeFlags, builtFile('course.js'), ...args];
  const child = spawn(process.execPath, words, { cwd: folder, env });
  started.push(child);
  let printed = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (printed += text));
  const said = () => stripVTControlCharacters(printed);
  const ended = once(child, 'close').then(([code]) => ({ code, said: said() }));
  return { said, ended, press: (key: string) => child.stdin.write(key) };
}

async function expectCourse(args: string[], code: number, text: string): Promise<void> {
  const { ended } = start(args);
  expect(await ended).toEqual({ code, said: expect.stringContaining(text) });
}

function save(text: string): void {
  writeFileSync(join(workspace, `${warmUp}.ts`), text.replaceAll('\n', '\r\n'));
}

it('launch makes the workspace, plays the warm-up, and grades a save', async () => {
  const { said, press, ended } = start(['launch'], ['--import', asTerminal]);
  await expect.poll(said).toContain('Enter create');
  press('\r');
  await expect.poll(said).toContain('node-1 is overloaded');
  save(answer);
  await expect.poll(said).toMatch(/100 of 100/);
  press('q');
  expect((await ended).code).toBe(0);
});

it('a lesson is printed', () => expectCourse(['read', 'etcd/revisions'], 0, 'revision'));

it('a failure has its line', async () => {
  save('export function chooseNode() {\n  throw new Error("not yet");\n}\n');
  await expectCourse(['grade', warmUp], 1, 'start/warm-up.ts:2');
});

it('a debugger stops in the file', async () => {
  const { said, ended } = start(['debug', warmUp, '--port', '0']);
  const waiting = /Waiting for a debugger on 127\.0\.0\.1:(\d+)/;
  await expect.poll(said).toMatch(waiting);
  const client = await DevtoolsClient.connect(Number(waiting.exec(said())![1]));
  await client.release();
  expect((await ended).code).toBe(1);
  expect(client.pauses).toMatchObject([{ name: 'chooseNode', line: 2 }]);
});

it('hand-in makes its file', async () => {
  save(answer);
  await expectCourse(['hand-in'], 0, 'hand-in.zip');
  expect(readFileSync(join(folder, 'hand-in.zip'), 'latin1')).toContain(`${warmUp}.ts`);
});

it.runIf(isWindows)('an endless loop is ended', async () => {
  save('export function chooseNode() {\n  for (;;);\n}\n');
  await expectCourse(['grade', warmUp, '--json'], 1, 'timed-out');
});

it.runIf(isWindows)('the cluster and the sandbox say that they need WSL', async () => {
  await expectCourse(['cluster', 'up'], 2, 'the cluster needs WSL');
  await expectCourse(['doctor'], 0, 'the sandbox requires WSL');
});
