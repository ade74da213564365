import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { builtFile } from '../grader/bundle/built-file.ts';
import { findRuntimeProblem } from './find-runtime-problem.ts';

const checkNodeVersion = (node: string) => findRuntimeProblem({ versions: { node } });

it.each(['26.0.0', '26.15.1', '28.0.0'])('accepts Node %s', (version) => {
  expect(checkNodeVersion(version)).toBeUndefined();
});

it.each(['18.20.8', '24.24.0', '25.9.0'])(
  'rejects Node %s as too old and explains how to upgrade',
  (version) => {
    expect(checkNodeVersion(version)).toEqual({
      message: expect.stringContaining('requires Node 26 or newer'),
      fix: expect.stringContaining('nvm install --lts'),
    });
  },
);

it.each([
  ['Bun', "process.versions.bun = '1.3.0'", "you're running Bun 1.3.0"],
  ['Deno', "process.versions.deno = '2.5.0'", "you're running Deno 2.5.0"],
])('on %s, commands exit with an error', (_, fakeRuntime, message) => {
  const run = (...args: string[]) =>
    spawnSync(
      process.execPath,
      ['--import', `data:text/javascript,${fakeRuntime}`, builtFile('course.js'), ...args],
      { encoding: 'utf8' },
    );
  for (const args of [['grade', 'start/warm-up'], ['doctor']])
    expect(run(...args)).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringContaining(message),
    });
});
