import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';
import { belongsInPackage } from '../../support/package-files.ts';
import { parseNpmPackOutput } from '../../support/parse-npm-pack-output.ts';

const root = join(import.meta.dirname, '../../..');

it('the package contains exactly the files that belong in it', () => {
  const packed = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: root,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const [{ files }] = parseNpmPackOutput(packed);
  const paths = files.map(({ path }) => path).sort();
  expect(paths).toEqual(listFiles('').filter(belongsInPackage).sort());
  // The comparison above can't notice a file that the build failed to write.
  const required = [
    'LICENSE',
    'dist/THIRD-PARTY-LICENSES.txt',
    'dist/kit.mjs',
    'dist/lesson-index.json',
    'dist/answer-keys/fingerprints.json.gz',
    ...['declared-types', 'suite-hashes'].map((name) => `dist/${name}.json.gz`),
    ...['core', 'expressions', 'joined', 'yaml'].map((name) => `dist/cluster/${name}.json.gz`),
    ...paths.map((path) =>
      path
        .replace(/^exercises\/(.+)\/exercise\.json$/, 'dist/answer-keys/$1.suite.json.gz')
        .replace(/^exercises\/(.+)\/simulation\.ts$/, 'dist/simulations/$1.json.gz'),
    ),
  ];
  expect(required.filter((path) => !paths.includes(path))).toEqual([]);
});

it.each([
  'grader/answer-keys/etcd/watch/suite.test.ts',
  'grader/answer-keys/etcd/watch/accepted/reference.ts',
  'exercises/etcd/watch/notes.md',
  'cluster/goals/castle/plays.ts',
  'dist/course.js.map',
  'docs/.env',
])("%s doesn't belong in the package", (path) => {
  expect(belongsInPackage(path)).toBe(false);
});

it("accepts both the array and npm 12's object as `npm pack` output", () => {
  const packed = { filename: 'course-1.tgz', files: [{ path: 'README.md' }] };
  expect(parseNpmPackOutput(JSON.stringify([packed]))).toEqual([packed]);
  expect(parseNpmPackOutput(JSON.stringify({ course: packed }))).toEqual([packed]);
});

function listFiles(dir: string): string[] {
  return readdirSync(join(root, dir), { withFileTypes: true })
    .filter(({ name }) => !['.git', 'node_modules'].includes(dir + name))
    .flatMap((entry) =>
      entry.isDirectory() ? listFiles(`${dir}${entry.name}/`) : dir + entry.name,
    );
}
