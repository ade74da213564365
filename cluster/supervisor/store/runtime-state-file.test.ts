import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { RuntimeStateFile } from './runtime-state-file.ts';

let folder: string;
let path: string;
beforeEach(() => {
  folder = createTempDir('runtime-state-');
  path = join(folder, 'containers.json');
});

it('retries a failed write until it succeeds', async () => {
  const file = new RuntimeStateFile(path);
  mkdirSync(`${path}.part`);
  file.save({ 'node-1': 'a' });
  await new Promise((resolve) => setTimeout(resolve, 700));
  rmSync(`${path}.part`, { recursive: true });
  await expect.poll(() => readFileSync(path, 'utf8')).toBe('{"node-1":"a"}');
});

it('treats a truncated file as empty', () => {
  writeFileSync(path, '{"node-1":');
  expect(new RuntimeStateFile(path).read()).toEqual({});
});
