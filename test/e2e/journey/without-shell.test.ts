// Runs a learner's first steps using only Node, so that the test also works on Windows.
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
const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys', warmUp, 'reference.ts'),
  'utf8',
);
const folder = realpathSync(mkdtempSync(join(tmpdir(), 'course journey é ')));
const workspace = join(folder, 'my-cluster');
/** Makes pipes look like a terminal, because Node can't create one on Windows. */
const fakeTtyModule = `data:text/javascript,
  Object.assign(process.stdin, { isTTY: true, setRawMode() {} });
  Object.assign(process.stdout, { isTTY: true, columns: 80, rows: 24, getColorDepth: () => 1 });`;
const children: ChildProcess[] = [];

afterEach(() => {
  for (const child of children.splice(0)) child.kill();
});
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 10 }));

function start(args: string[], nodeFlags: string[] = []) {
  // When CI is set, Ink only renders the last frame.
  const env = { ...process.env, CI: 'false', TERM: 'xterm', NO_COLOR: '1' };
  const argv = [...nodeFlags, builtFile('course.js'), ...args];
  const child = spawn(process.execPath, argv, { cwd: folder, env });
  children.push(child);
  let rawOutput = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text) => (rawOutput += text));
  const output = () => stripVTControlCharacters(rawOutput);
  const exited = once(child, 'close').then(([code]) => ({ code, output: output() }));
  return { output, exited, press: (key: string) => child.stdin.write(key) };
}

async function expectCourse(args: string[], code: number, text: string): Promise<void> {
  const { exited } = start(args);
  expect(await exited).toEqual({ code, output: expect.stringContaining(text) });
}

function save(text: string): void {
  writeFileSync(join(workspace, `${warmUp}.ts`), text.replaceAll('\n', '\r\n'));
}

it('launch creates the workspace, plays the warm-up scene, and grades on save', async () => {
  const { output, press, exited } = start(['launch'], ['--import', fakeTtyModule]);
  await expect.poll(output).toContain('Enter create');
  press('\r');
  await expect.poll(output).toContain('node-1 is overloaded');
  save(solution);
  await expect.poll(output).toMatch(/100 of 100/);
  press('q');
  expect((await exited).code).toBe(0);
});

it('read prints a lesson', () => expectCourse(['read', 'etcd/revisions'], 0, 'revision'));

it('grade reports the line of a failure', async () => {
  save('export function chooseNode() {\n  throw new Error("not yet");\n}\n');
  await expectCourse(['grade', warmUp], 1, 'start/warm-up.ts:2');
});

it("debug pauses in the learner's file", async () => {
  const { output, exited } = start(['debug', warmUp, '--port', '0']);
  const waiting = /Waiting for a debugger on 127\.0\.0\.1:(\d+)/;
  await expect.poll(output).toMatch(waiting);
  const client = await DevtoolsClient.connect(Number(waiting.exec(output())![1]));
  await client.release();
  expect((await exited).code).toBe(1);
  expect(client.pauses).toMatchObject([{ name: 'chooseNode', line: 2 }]);
});

it('hand-in creates the archive', async () => {
  save(solution);
  await expectCourse(['hand-in'], 0, 'hand-in.zip');
  expect(readFileSync(join(folder, 'hand-in.zip'), 'latin1')).toContain(`${warmUp}.ts`);
});

it.runIf(isWindows)('an infinite loop times out', async () => {
  save('export function chooseNode() {\n  for (;;);\n}\n');
  await expectCourse(['grade', warmUp, '--json'], 1, 'timed-out');
});

it.runIf(isWindows)('the cluster and the sandbox report that they need WSL', async () => {
  await expectCourse(['cluster', 'up'], 2, 'the cluster needs WSL');
  await expectCourse(['doctor'], 0, 'the sandbox requires WSL');
});
