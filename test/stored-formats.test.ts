import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { layerNames } from './import-rules.ts';

const root = join(import.meta.dirname, '..');

function listFormats(text: string): string[] {
  return text.match(/\bcourse\/[a-z-]+\/v\d+\b/g) ?? [];
}

it('lists every format that the source names under "Stored formats" in test/README.md', () => {
  const named = layerNames
    .flatMap((layer) =>
      readdirSync(join(root, layer), { recursive: true }).map((path) => `${layer}/${path}`),
    )
    .filter((path) => /\.tsx?$/.test(path) && !/\.test\.|answer-keys/.test(path))
    .flatMap((path) => listFormats(readFileSync(join(root, path), 'utf8')));
  const table = readFileSync(join(root, 'test/README.md'), 'utf8')
    .split(/^## /m)
    .find((section) => section.startsWith('Stored formats'));
  expect(new Set(listFormats(table!))).toEqual(new Set(named));
});
