import { EventEmitter } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, expect, it, vi } from 'vitest';
import { type Watch, watchFile } from './watch-file.ts';

const fakeWatcher = new EventEmitter();
vi.mock('chokidar', () => ({ watch: () => Object.assign(fakeWatcher, { close: async () => {} }) }));

const folder = mkdtempSync(join(tmpdir(), 'course-watch-'));
const path = join(folder, 'my.ts');
let watch: Watch;
afterEach(() => watch.stop());
afterAll(() => rmSync(folder, { recursive: true }));

it('detects a save of an imported file', async () => {
  const imported = join(folder, 'parts', 'index.ts');
  mkdirSync(join(folder, 'parts'));
  writeFileSync(imported, 'export const a = 1;');
  writeFileSync(path, "import { a } from './parts';");
  const onSave = vi.fn();
  watch = watchFile(path, onSave);
  writeFileSync(imported, 'export const a = 22;');
  await expect.poll(() => onSave).toHaveBeenCalledTimes(1);
});

it('reports a deleted file once, but not while an editor is replacing it', async () => {
  writeFileSync(path, '1');
  const onSave = vi.fn();
  watch = watchFile(path, onSave);
  rmSync(path);
  fakeWatcher.emit('all', 'unlink', path);
  await new Promise((resolve) => setTimeout(resolve, 100));
  writeFileSync(path, '22');
  await expect.poll(() => onSave).toHaveBeenCalledTimes(1);
  rmSync(path);
  await expect.poll(() => onSave).toHaveBeenCalledTimes(2);
});

it('detects a save by polling when the system has run out of watchers', async () => {
  writeFileSync(path, '1');
  const onSave = vi.fn();
  watch = watchFile(path, onSave);
  fakeWatcher.emit('error', new Error('ENOSPC: System limit for number of file watchers reached'));
  await watch.ready;
  writeFileSync(path, '22');
  await expect.poll(() => onSave).toHaveBeenCalledTimes(1);
});
