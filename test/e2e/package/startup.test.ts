import { copyFileSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { course } from '../../../bin/testing/course-process.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';

const chunks = builtFile('chunks');

/** Returns the code of a chunk and of everything that it imports statically. */
function readWithImports(entry: string): string {
  const paths = new Set([entry]);
  let code = '';
  for (const path of paths) {
    const text = readFileSync(path, 'utf8');
    for (const [, file] of text.matchAll(/(?:from|import)"(\.[^"]+\.js)"/g))
      paths.add(join(dirname(path), file!));
    code += text;
  }
  return code;
}

it('loads no large library before it knows which command to run', () => {
  const entry = readdirSync(chunks).find((name) => /^run-[A-Z0-9]{8}\.js$/.test(name))!;
  const code = readWithImports(join(chunks, entry));
  expect(code).toContain('CommanderError');
  // Only CommonJS packages leave their paths in the bundle.
  expect(code.match(/node_modules\/(yaml|highlight\.js|react)\/|ExecaError/g)).toBeNull();
});

/** Returns the files in dist/ that a command's main thread ran. */
function listLoadedFiles(dir: string, ...args: string[]): string[] {
  const coverage = createTempDir('course startup ');
  course(dir, args, { NODE_V8_COVERAGE: coverage });
  const urls = readdirSync(coverage)
    .filter((name) => name.endsWith('-0.json'))
    .flatMap((name) => JSON.parse(readFileSync(join(coverage, name), 'utf8')).result)
    .map(({ url }) => url as string);
  return urls.filter((url) => url.includes('/dist/chunks/')).map((url) => fileURLToPath(url));
}

it('keeps the code pages out of every other file', () => {
  const files = readdirSync(builtFile(), { recursive: true, encoding: 'utf8' }).filter(
    (file) => /\.c?js$/.test(file) && /big5hkscs/i.test(readFileSync(builtFile(file), 'utf8')),
  );
  expect(files).toEqual(['code-pages.js']);
});

// Without merge-startup-chunks.mjs, each of these loads about a hundred files.
it.each([
  ['list', [], 20, 500_000],
  ['grade', ['start/warm-up'], 30, 700_000],
])('loads few files and little code for %s', (command, args, maxFiles, maxBytes) => {
  const dir = createTempDir('course startup ');
  course(dir, ['init']);
  copyFileSync(
    join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
    join(dir, 'my-cluster/start/warm-up.ts'),
  );
  course(dir, ['grade', 'start/warm-up']);
  const files = listLoadedFiles(dir, command, ...args);
  expect(files).toContainEqual(expect.stringContaining(`${command}-`));
  expect(files.length).toBeLessThan(maxFiles);
  expect(files.reduce((sum, file) => sum + statSync(file).size, 0)).toBeLessThan(maxBytes);
});
