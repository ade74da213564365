import { EventEmitter } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { type Watch, watchFile } from './watch-file.ts';

const reporter = new EventEmitter();
vi.mock('chokidar', () => ({ watch: () => Object.assign(reporter, { close: async () => {} }) }));

const folder = mkdtempSync(join(tmpdir(), 'course-watch-'));
const path = join(folder, 'my.ts');
let watch: Watch;
afterEach(() => watch.stop());
afterAll(() => rmSync(folder, { recursive: true }));

it('a save of what the file imports is seen, too', async () => {
  const other = join(folder, 'parts', 'index.ts');
  mkdirSync(join(folder, 'parts'));
  writeFileSync(other, 'export const a = 1;');
  writeFileSync(path, "import { a } from './parts';");
  const saved = vi.fn();
  watch = watchFile(path, saved);
  writeFileSync(other, 'export const a = 22;');
  await expect.poll(() => saved).toHaveBeenCalledTimes(1);
});

it('a file that was deleted is told once, and not while an editor only replaces it', async () => {
  writeFileSync(path, '1');
  const saved = vi.fn();
  watch = watchFile(path, saved);
  rmSync(path);
  reporter.emit('all', 'unlink', path);
  await new Promise((resolve) => setTimeout(resolve, 100));
  writeFileSync(path, '22');
  await expect.poll(() => saved).toHaveBeenCalledTimes(1);
  rmSync(path);
  await expect.poll(() => saved).toHaveBeenCalledTimes(2);
});

it('a save is seen where the folder reports nothing, and where there are no watches left', async () => {
  writeFileSync(path, '1');
  const saved = vi.fn();
  watch = watchFile(path, saved);
  reporter.emit('error', new Error('ENOSPC: System limit for number of file watchers reached'));
  await watch.ready;
  writeFileSync(path, '22');
  await expect.poll(() => saved).toHaveBeenCalledTimes(1);
});
