import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { Grader } from '../engine/grader.ts';
import { notebook } from '../engine/testing/exercises.ts';
import { onPath } from './host.ts';
import { descendantsOf } from './process-tree.ts';
import { findOwnProcessor, listProcessors } from './processors.ts';

const canKeep = listProcessors().length > 1 && onPath('taskset') !== null;
if (!canKeep) console.warn('SKIPPED: keeping a box on a processor needs two of them and taskset.');

it('the processors are read from ranges and single numbers', () => {
  expect(listProcessors('Name:\tnode\nCpus_allowed_list:\t0-2,5,8-9\n')).toEqual([
    0, 1, 2, 5, 8, 9,
  ]);
  expect(listProcessors('')).toEqual([]);
});

it.runIf(canKeep)(
  'a box stays on the processor that was asked for, and the grader is free',
  async () => {
    const [all, processor] = [listProcessors(), findOwnProcessor()];
    const grader = Grader.open();
    const request = { exercise: notebook, root: notebook.answerKey, file: 'reference.ts' };
    const listAllowed = () =>
      descendantsOf(process.pid).map((pid) => listProcessors(readStatus(pid)));
    try {
      const record = await grader.grade({ ...request, owner: 'one', processor });
      expect(record.status).toBe('passed');
      await expect.poll(listAllowed).toContainEqual([processor]);
      expect(listProcessors()).toEqual(all);
    } finally {
      await grader.close();
    }
  },
);

function readStatus(pid: number): string {
  return readFileSync(`/proc/${pid}/status`, 'latin1');
}
