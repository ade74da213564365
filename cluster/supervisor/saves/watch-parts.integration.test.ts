import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import type { CoreSupervisor } from '../core-supervisor.ts';
import { LearnerFileCache } from '../learner-file-cache.ts';
import { watchParts } from './watch-parts.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'addons/cluster-dns')!;
const reference = join(courseRoot, 'grader/answer-keys', exercise.id, 'reference.ts');
let root: string;

beforeEach(() => {
  root = createTempDir('course-parts-');
  mkdirSync(join(root, 'addons'));
});

it("doesn't load a broken file that was saved while a passing one was being graded", async () => {
  const path = join(root, exercise.file);
  writeFileSync(path, '');
  const loaded: string[] = [];
  const core = {
    learnerIds: [exercise.id],
    swapParts: async () => void loaded.push(readFileSync(path, 'utf8')),
  } as Partial<CoreSupervisor> as CoreSupervisor;
  const report = vi.fn();
  const files = new LearnerFileCache(root);
  const watcher = watchParts({
    exercises: [exercise],
    root,
    core,
    files,
    report,
    reportDropped: vi.fn(),
    pinned: [exercise.id],
  });
  try {
    cpSync(reference, path);
    await vi.waitFor(() => expect(report).toHaveBeenCalledWith(exercise), 30_000);
    const slow = 'const end = Date.now() + 1500; while (Date.now() < end);';
    writeFileSync(path, `${readFileSync(reference, 'utf8')}${slow}`);
    // Long enough for the save to be detected, but not for grading to finish.
    await new Promise((resolve) => setTimeout(resolve, 1200));
    writeFileSync(path, 'export const broken = 1;');
    await vi.waitFor(() => expect(report.mock.lastCall?.[1]).toContain('previous version'), 30_000);
    expect(loaded.filter((code) => code.includes('broken'))).toEqual([]);
  } finally {
    await watcher.stop();
  }
});

const helperPath = () => join(root, 'addons/helper.ts');
function saveSolution(): void {
  cpSync(reference, helperPath());
  writeFileSync(join(root, exercise.file), "export * from './helper.ts';");
}

/** Watches a solution that's in use, and returns a function that lists the parts in use. */
function watchSolution(): () => readonly string[] {
  saveSolution();
  const core = {
    learnerIds: [exercise.id] as readonly string[],
    async swapParts(ids: readonly string[]) {
      core.learnerIds = ids;
    },
  };
  const files = new LearnerFileCache(root);
  const listeners = { report: vi.fn(), reportDropped: vi.fn() };
  const watcher = watchParts({ exercises: [exercise], root, core, files, ...listeners });
  onTestFinished(() => watcher.stop());
  return () => core.learnerIds;
}

const restoreHelper = () => cpSync(reference, helperPath());

it.each([
  [
    'it is reset',
    () => cpSync(join(exercise.dir, 'stub.ts'), join(root, exercise.file)),
    saveSolution,
  ],
  ['its directory is gone', () => rmSync(join(root, 'addons'), { recursive: true }), saveSolution],
  ['its import is broken', () => writeFileSync(helperPath(), 'export const = ;'), restoreHelper],
  ['its import is missing', () => rmSync(helperPath()), restoreHelper],
])("doesn't use a file while %s", async (_, damage, repair) => {
  const listParts = watchSolution();
  damage();
  await expect.poll(listParts, { timeout: 30_000 }).toEqual([]);
  repair();
  await expect.poll(listParts, { timeout: 30_000 }).toEqual([exercise.id]);
});
