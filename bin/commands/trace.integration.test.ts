import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/index.ts';
import { runCourseInProcess } from '../testing/run-course-in-process.ts';

const store = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;
const reference = join(store.answerKey, 'reference.ts');
let folder: string;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'course-trace-'));
  await runCourseInProcess(folder, ['init']);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const run = (...args: string[]) => runCourseInProcess(folder, ['trace', ...args]);
const learnerFilePath = () => join(folder, 'my-cluster', store.file);
const writeBuggySolution = () =>
  writeFileSync(
    learnerFilePath(),
    readFileSync(reference, 'utf8').replace('#revision = 1;', '#revision = 0;'),
  );

it('replays the first failing test as numbered steps, followed by the result', async () => {
  writeBuggySolution();
  const { code, out } = await run('mvcc-store');
  expect(code).toBe(1);
  expect(out).toMatch(/^etcd\/mvcc-store: your run of “.*starts at revision 1.*”, seed \d+\n/);
  expect(out).toMatch(/\n 1\. new MvccStore\(\)\n 2\. mvccStore\.revision -> 0/);
  expect(out).toMatch(/Result\n {2}compared {2}the value of mvccStore.revision\n {2}expected/);
});

it('replays the test selected by --test and prints its steps as JSON', async () => {
  writeBuggySolution();
  const { out } = await run('mvcc-store', '--test', 'each put', '--json', '--seed', '5');
  const { format, seed, test, steps } = JSON.parse(out) as {
    format: string;
    seed: number;
    test: { id: string };
    steps: string[];
  };
  expect({ format, seed }).toEqual({ format: 'course/trace/v1', seed: 5 });
  expect(test.id.toLowerCase()).toContain('each put');
  expect(steps[0]).toBe('new MvccStore()');
  const noMatch = await run('mvcc-store', '--test', 'nowhere');
  expect(noMatch.code).toBe(2);
  expect(noMatch.err).toMatch(
    /No failing test in etcd\/mvcc-store matches "nowhere".*starts at revision 1/s,
  );
});

it('has nothing to replay when all tests pass or none can run', async () => {
  copyFileSync(reference, learnerFilePath());
  const passed = await run('mvcc-store');
  expect(passed.code).toBe(0);
  expect(passed.out).toContain("there's no failure to replay");
  writeFileSync(learnerFilePath(), 'class {');
  const broken = await run('mvcc-store');
  expect(broken.code).toBe(1);
  expect(broken.err).toContain("No tests ran, so there's nothing to replay.");
});
