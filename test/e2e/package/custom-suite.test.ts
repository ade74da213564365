// The package has no sources for the modules that suites import, so the grader must provide them.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { packCourse } from '../../support/npm-pack.ts';

const dir = mkdtempSync(join(tmpdir(), 'custom-suite-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const formatSuite = (importFastCheck: string, test: string) => `
import { keyOf } from 'course/kit';
${importFastCheck}
import { describe, expect, it } from 'vitest';
import { chooseNode } from '#exercise/start/warm-up';
import { FakeCluster } from '#suite';

describe.each([
  'Pods go to the node with the fewest Pods',
  'A node that is not ready gets no Pods',
  'If no node is ready, the Pod waits',
])('%s', () => {
  it('chooses the only node', ${test});
});`;

function run(program: string, args: readonly string[], cwd = dir): string {
  return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
}

beforeAll(async () => {
  run('tar', ['-xzf', await packCourse()]);
  symlinkSync(join(courseRoot, 'node_modules'), join(dir, 'package/node_modules'));
  writeFiles(dir, {
    'quiz.json': JSON.stringify({ exercises: ['start/warm-up'], answerKeys: 'keys' }),
    // This passes only the custom suite.
    'class/ada/start/warm-up.ts': 'export const chooseNode = (nodes) => nodes[0].name;',
  });
}, 120_000);

/** Grades the class with `suite`, and returns what the command printed. */
function gradeWith(suite: string): string {
  writeFiles(dir, { 'keys/start/warm-up/suite.test.ts': suite });
  rmSync(join(dir, 'results'), { recursive: true, force: true });
  const grade = ['class', 'grade', 'class', '--out', 'results', '--assignment', 'quiz.json'];
  const args = ['package/bin/start.mjs', ...grade];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: dir,
    encoding: 'utf8',
  });
  return `${stdout}${stderr}\nexit code ${status}`;
}

it('the installed package grades with a custom suite that uses the fake cluster', () => {
  const test = `async () => {
    const name = keyOf(new FakeCluster().client.create('nodes', { metadata: { name: 'a' } }));
    const [pods] = await fc.sample(fc.nat(9), { numRuns: 1 });
    expect(chooseNode([{ name, pods, ready: true }])).toBe('a');
  }`;

  const output = gradeWith(formatSuite("import * as fc from 'fast-check';", test));

  expect(output).toContain('Exercises: passed 1, failed 0');
  expect(output).toContain('exit code 0');
});

const failingProperty = `fc.property(fc.nat(9), (pods) =>
  chooseNode([{ name: 'a', pods, ready: false }]) === null)`;

it('a suite written for fast-check 4 grades nobody, and tells the teacher to add await', () => {
  const test = `() => { fc.assert(${failingProperty}); }`;

  const output = gradeWith(formatSuite("import fc from 'fast-check';", test));

  expect(output).toContain('exit code 2');
  expect(output).toMatch(/the suite doesn't await fc\.assert\(\).*Add\s+"await"/s);
});

it("a property that fails in a helper can't pass, even if the test doesn't await the helper", () => {
  const test = `async () => {
    const check = async () => await fc.assert(${failingProperty});
    check();
    await fc.sample(fc.nat());
    await fc.sample(fc.nat());
  }`;

  const output = gradeWith(formatSuite("import * as fc from 'fast-check';", test));

  expect(output).toContain('passed 0, failed 1, timed out 0, could not be graded 0');
});
