import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
// For a fresh build.
import '../../../grader/bundle/built-file.ts';
import { readPacked } from '../../support/packed.ts';

const root = join(import.meta.dirname, '../../..');
const listed = join(import.meta.dirname, 'package-contents.txt');

it('the package holds exactly the committed list of files (RECORD=1 writes it)', () => {
  const packed = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = readPacked(packed);
  const text = `${[...new Set(files.map(({ path }) => foldMadeUpNames(path)))].sort().join('\n')}\n`;
  if (process.env.RECORD) writeFileSync(listed, text);
  expect(text).toBe(readFileSync(listed, 'utf8'));
});

it('npm 12 tells the same in an object', () => {
  const packed = { filename: 'course-1.tgz', files: [{ path: 'README.md' }] };
  expect(readPacked(JSON.stringify([packed]))).toEqual([packed]);
  expect(readPacked(JSON.stringify({ course: packed }))).toEqual([packed]);
});

/** Names that a build makes up are folded, and goals, so that a new one is only a new folder. */
function foldMadeUpNames(path: string): string {
  return path
    .replace(/^cluster\/goals\/[^/]+\//, 'cluster/goals/*/')
    .replace(/^dist\/chunks\/.*/, 'dist/chunks/*')
    .replace(/^dist\/kit-types\/.*/, 'dist/kit-types/*');
}
