import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { builtFile } from '../grader/bundle/built-file.ts';
import { findUnsupported } from './unsupported.ts';

const onNode = (node: string) => findUnsupported({ versions: { node } });

it.each(['20.19.0', '22.0.0', '26.15.1'])('Node %s is new enough', (version) => {
  expect(onNode(version)).toBeUndefined();
});

it.each(['18.20.8', '20.18.3'])('Node %s is told to be too old, with what to do', (version) => {
  expect(onNode(version)).toEqual({
    what: expect.stringContaining('requires Node 20.19 or newer'),
    fix: expect.stringContaining('nvm install --lts'),
  });
});

it.each([
  ['Bun', "process.versions.bun = '1.3.0'", "you're running Bun 1.3.0"],
  ['Deno', "process.versions.deno = '2.5.0'", "you're running Deno 2.5.0"],
])('on %s, nothing is graded, and the doctor shows no tick', (_, imitation, said) => {
  const run = (...words: string[]) =>
    spawnSync(
      process.execPath,
      ['--import', `data:text/javascript,${imitation}`, builtFile('course.js'), ...words],
      { encoding: 'utf8' },
    );
  expect(run('grade', 'start/warm-up')).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(said),
  });
  const { stdout } = run('doctor');
  expect(stdout).toContain('✗ node');
  expect(stdout).toContain(said);
});
