// Runs `course author check` on the course's own exercises.
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { builtFile } from '../../grader/bundle/built-file.ts';
import { courseRoot } from '../../grader/index.ts';
import { nightly } from '../support/nightly.ts';

const ids = readCatalog(courseRoot).map(({ id }) => id);
/** `npm run check` checks this one with its mutants. */
const smallExercise = 'start/warm-up';
/** Apart from that one, only this exercise's mutants are checked in every run. */
const largeExercise = 'etcd/mvcc-store';
const timeout = 3_600_000;

async function expectToPass(...args: string[]): Promise<void> {
  const command = [builtFile('course.js'), 'author', 'check', ...args];
  const options = { cwd: courseRoot, all: true, reject: false } as const;
  const { exitCode, all } = await execa(process.execPath, command, options);
  expect(exitCode, all).toBe(0);
}

it('every exercise passes the check without its mutants', { timeout }, () =>
  expectToPass('--no-mutants', ...ids.filter((id) => id !== smallExercise && id !== largeExercise)),
);

for (const id of ids) {
  const options = { ...(id !== largeExercise && nightly), timeout };
  it(`${id} passes the check with its mutants`, options, () => expectToPass(id));
}
