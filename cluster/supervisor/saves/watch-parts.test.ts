import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import type { CoreSupervisor } from '../core-supervisor.ts';
import { LearnerFileCache } from '../learner-file-cache.ts';
import { watchParts } from './watch-parts.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'addons/cluster-dns')!;
const reference = join(courseRoot, 'grader/answer-keys', exercise.id, 'reference.ts');
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-parts-'));
  mkdirSync(join(root, 'addons'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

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
  const { stop } = watchParts({ exercises: [exercise], root, core, files, report });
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
    await stop();
  }
});
