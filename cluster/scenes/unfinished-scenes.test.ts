import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadScene } from './load-scene.ts';
import { playUnfinished } from './rehearse-scene.ts';
import { unfinishedFiles } from './testing/unfinished-files.ts';

const root = mkdtempSync(join(tmpdir(), 'course-unfinished-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

it.each(unfinishedFiles)('$id with $name', { timeout: 120_000 }, async ({ id, write, ends }) => {
  const path = join(root, `${id}.ts`);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, await write(id));
  const end = (await playUnfinished(await loadScene(id), root)).at(-1)!;
  const text = end.kind === 'end' ? end.text : '';
  const line = Number(/line (\d+)/.exec(text)?.[1]);
  const quoted = readFileSync(path, 'utf8').split('\n')[line - 1]?.trim();
  expect(quoted ? `${text} ${quoted}` : text).toMatch(ends);
});
