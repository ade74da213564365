// The package has no sources for the modules that suites import, so the grader must provide them.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
// Imported to ensure a fresh build.
import '../../../grader/bundle/built-file.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { parseNpmPackOutput } from '../../support/npm-pack.ts';

const dir = mkdtempSync(join(tmpdir(), 'custom-suite-'));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const suite = `
import { keyOf } from 'course/kit';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseNode } from '#exercise/start/warm-up';
import { FakeCluster } from '#suite';

describe.each([
  'Pods go to the node with the fewest Pods',
  'A node that is not ready gets no Pods',
  'If no node is ready, the Pod waits',
])('%s', () => {
  it('chooses the only node', async () => {
    const name = keyOf(new FakeCluster().client.create('nodes', { metadata: { name: 'a' } }));
    const [pods] = await fc.sample(fc.nat(9), { numRuns: 1 });
    expect(chooseNode([{ name, pods, ready: true }])).toBe('a');
  });
});`;

function run(program: string, args: readonly string[], cwd = dir): string {
  return execFileSync(program, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
}

it('the installed package grades with a custom suite that uses the fake cluster', () => {
  const pack = ['pack', '--json', '--ignore-scripts', '--pack-destination', dir];
  const [{ filename }] = parseNpmPackOutput(run('npm', pack, courseRoot));
  run('tar', ['-xzf', filename]);
  symlinkSync(join(courseRoot, 'node_modules'), join(dir, 'package/node_modules'));
  writeFiles(dir, {
    'keys/start/warm-up/suite.test.ts': suite,
    'quiz.json': JSON.stringify({ exercises: ['start/warm-up'], answerKeys: 'keys' }),
    // This passes only the custom suite.
    'class/ada/start/warm-up.ts': 'export const chooseNode = (nodes) => nodes[0].name;',
  });

  const grade = ['class', 'grade', 'class', '--out', 'results', '--assignment', 'quiz.json'];
  const output = run(process.execPath, ['package/bin/start.mjs', ...grade]);

  expect(output).toContain('Exercises: passed 1, failed 0');
});
