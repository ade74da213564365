import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { reportSkipped } from '../../test/support/report-skipped.ts';
import { Grader } from '../engine/grader.ts';
import { notebook } from '../engine/testing/exercises.ts';
import { findOnPath } from './host.ts';
import { listDescendants } from './process-tree.ts';
import { getCurrentProcessor, listProcessors } from './processors.ts';

const canPin = listProcessors().length > 1 && findOnPath('taskset') !== null;
if (!canPin) reportSkipped('pinning a sandbox needs two processors and taskset.');

it('parses processor ranges and single numbers', () => {
  expect(listProcessors('Name:\tnode\nCpus_allowed_list:\t0-2,5,8-9\n')).toEqual([
    0, 1, 2, 5, 8, 9,
  ]);
  expect(listProcessors('')).toEqual([]);
});

it.runIf(canPin)('pins the sandbox to the requested processor, but not the grader', async () => {
  const all = listProcessors();
  const processor = getCurrentProcessor();
  const grader = Grader.open();
  const request = { exercise: notebook, root: notebook.answerKey, file: 'reference.ts' };
  const listAllowed = () =>
    listDescendants(process.pid).map((pid) => listProcessors(readStatus(pid)));
  try {
    const record = await grader.grade({ ...request, owner: 'one', processor });
    expect(record.status).toBe('passed');
    await expect.poll(listAllowed).toContainEqual([processor]);
    expect(listProcessors()).toEqual(all);
  } finally {
    await grader.close();
  }
});

function readStatus(pid: number): string {
  return readFileSync(`/proc/${pid}/status`, 'latin1');
}
