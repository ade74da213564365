import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import type { LivingCore } from '../living-core.ts';
import { TakenFiles } from '../taken-files.ts';
import { followParts } from './follow-parts.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'addons/cluster-dns')!;
const reference = join(courseRoot, 'grader/answer-keys', exercise.id, 'reference.ts');
let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'course-parts-'));
  mkdirSync(join(root, 'addons'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it('a file that is saved again while it is graded is not taken for the one that passed', async () => {
  const path = join(root, exercise.file);
  writeFileSync(path, '');
  const taken: string[] = [];
  const core = {
    own: [exercise.id],
    exchangeParts: async () => void taken.push(readFileSync(path, 'utf8')),
  } as Partial<LivingCore> as LivingCore;
  const tell = vi.fn();
  const files = new TakenFiles(root);
  const { stop } = followParts({ exercises: [exercise], root, core, files, tell });
  try {
    cpSync(reference, path);
    await vi.waitFor(() => expect(tell).toHaveBeenCalledWith(exercise), 30_000);
    const slow = 'const end = Date.now() + 1500; while (Date.now() < end);';
    writeFileSync(path, `${readFileSync(reference, 'utf8')}${slow}`);
    // Time enough to be noticed, but not to be graded.
    await new Promise((resolve) => setTimeout(resolve, 1200));
    writeFileSync(path, 'export const broken = 1;');
    await vi.waitFor(() => expect(tell.mock.lastCall?.[1]).toContain('previous version'), 30_000);
    expect(taken.filter((code) => code.includes('broken'))).toEqual([]);
  } finally {
    await stop();
  }
});
