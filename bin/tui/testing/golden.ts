import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';

/**
 * Compares text with `golden/<name>.txt` next to the test. With RECORD=1, writes the file instead;
 * review it before committing.
 */
export function expectGolden(directory: string, name: string, text: string): void {
  const path = join(directory, 'golden', `${name}.txt`);
  const normalized = `${text.trimEnd()}\n`.replace(/ +$/gm, '');
  if (process.env.RECORD === '1') {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, normalized);
  }
  expect(existsSync(path), `${path} is missing: run the test once with RECORD=1`).toBe(true);
  expect(normalized).toBe(readFileSync(path, 'utf8'));
}
