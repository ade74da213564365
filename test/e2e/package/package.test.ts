import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';
import { parseNpmPackOutput } from '../../support/npm-pack.ts';

const root = join(import.meta.dirname, '../../..');
const contentsPath = join(import.meta.dirname, 'package-contents.txt');

it('the package contains exactly the committed list of files (RECORD=1 updates it)', () => {
  const packed = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = parseNpmPackOutput(packed);
  const text = `${[...new Set(files.map(({ path }) => collapseVariableNames(path)))].sort().join('\n')}\n`;
  if (process.env.RECORD) writeFileSync(contentsPath, text);
  expect(text).toBe(readFileSync(contentsPath, 'utf8'));
});

it("accepts both the array and npm 12's object as `npm pack` output", () => {
  const packed = { filename: 'course-1.tgz', files: [{ path: 'README.md' }] };
  expect(parseNpmPackOutput(JSON.stringify([packed]))).toEqual([packed]);
  expect(parseNpmPackOutput(JSON.stringify({ course: packed }))).toEqual([packed]);
});

/**
 * Collapses build-generated file names into a wildcard. Goal names are collapsed too, so that
 * adding a goal doesn't change the list.
 */
function collapseVariableNames(path: string): string {
  return path
    .replace(/^cluster\/goals\/[^/]+\//, 'cluster/goals/*/')
    .replace(/^dist\/chunks\/.*/, 'dist/chunks/*')
    .replace(/^dist\/kit-types\/.*/, 'dist/kit-types/*');
}
