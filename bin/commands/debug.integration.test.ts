import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';

const store = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
const folder = mkdtempSync(join(tmpdir(), 'course-debug-'));
const workspace = join(folder, 'my-cluster');
const path = join(workspace, store.file);

beforeAll(async () => {
  await runCourseInProcess(folder, ['init']);
  writeFileSync(path, readFileSync(join(store.answerKey, 'reference.ts')));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const debug = (...args: string[]) => runCourseInProcess(workspace, ['debug', store.id, ...args]);

it('fails immediately when the port is in use', async () => {
  const otherServer = createServer().listen(0, '127.0.0.1');
  await new Promise((resolve) => otherServer.once('listening', resolve));
  const { port } = otherServer.address() as { port: number };
  const { code, err } = await debug('--port', String(port));
  otherServer.close();
  expect(code).toBe(2);
  expect(err).toContain(`Can't listen on port ${port}: another program is using it`);
});

it("doesn't wait for a debugger when all tests pass", async () => {
  const { code, out } = await debug('--port', '0');
  expect(code).toBe(0);
  expect(out).toContain("All tests pass, so there's no failing test to debug.");
});

it("doesn't wait for a debugger when the test is unknown or the file has a syntax error", async () => {
  const { code, err } = await debug('--port', '0', '--test', 'no such test');
  expect([code, err]).toEqual([2, expect.stringContaining('matches "no such test"')]);
  writeFileSync(path, 'export class MvccStore {\n  put( {\n}\n');
  const broken = await debug('--port', '0');
  expect([broken.code, broken.out]).toEqual([1, expect.stringContaining('mvcc-store.ts:4:1')]);
});
