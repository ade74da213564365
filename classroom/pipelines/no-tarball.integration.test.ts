// Checks that the CI and container templates fail clearly when the course's npm tarball is missing.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parse } from 'yaml';

const read = (file: string) => readFileSync(join(import.meta.dirname, file), 'utf8');

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'pipelines-'));
  mkdirSync(join(root, 'source'));
});
afterEach(() => rmSync(root, { recursive: true }));

/**
 * Runs a script with the installers mocked: `npm` only prints its arguments, and `apt-get` and
 * `curl` do nothing.
 */
function run(script: string, env: object = {}) {
  const mocks = 'npm() { echo npm "$@"; }; apt-get() { :; }; curl() { :; }';
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', `${mocks}\n${script}`], {
    encoding: 'utf8',
    env: { PATH: process.env.PATH, AUTOGRADER_ROOT: root, ...env },
  });
  return [status, stdout + stderr];
}

it('the GitHub workflow names the missing variable', () => {
  const steps: { name?: string; run: string }[] = parse(read('github-workflow.yml')).jobs.grade
    .steps;
  const { run: script } = steps.find(({ name }) => name === 'course')!;
  expect(run(script)).toEqual([1, expect.stringContaining('COURSE_TARBALL is not set')]);
  expect(run(script, { COURSE_TARBALL: 'c.tgz' })).toEqual([
    0,
    expect.stringMatching(/^npm .* c.tgz/),
  ]);
});

it('gradescope/setup.sh installs libatomic1, without which Node 26 fails to start', () => {
  writeFileSync(join(root, 'source/my-cluster-course-1.tgz'), '');
  const script = `apt-get() { echo "$@"; }\n${read('gradescope/setup.sh')}`;
  expect(run(script)).toEqual([0, expect.stringMatching(/^install .* libatomic1 /m)]);
});

describe.each([
  ['gradescope/setup.sh', (text: string) => text],
  [
    'workers/Dockerfile',
    (text: string) => /target=\/here(.*?)\n#/s.exec(text)![1]!.replace('/here', `${root}/source`),
  ],
])('%s', (file, findScript) => {
  it.each([
    [0, 1, /needs exactly one my-cluster-course/],
    [1, 0, /^npm install .*course-0.tgz/],
    [2, 1, /needs exactly one my-cluster-course/],
  ])('with %i tarballs, exits with status %i', (tarballs, status, output) => {
    for (let n = 0; n < tarballs; n++)
      writeFileSync(join(root, `source/my-cluster-course-${n}.tgz`), '');
    expect(run(findScript(read(file)))).toEqual([status, expect.stringMatching(output)]);
  });
});
