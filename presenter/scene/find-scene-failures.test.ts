import { expect, it } from 'vitest';
import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import { createFakeRecord, fakeExercise } from '../../grader/verdict/testing/fake-record.ts';
import type { RegradePort } from '../ports/ports.ts';
import { findSceneFailures } from './find-scene-failures.ts';

/** Has one exercise for each status, named `0`, `1` and so on. */
function findFailures(...statuses: ResultRecord['status'][]) {
  const exercises = statuses.map((_, id) => ({ ...fakeExercise, id: `${id}` }));
  const grader: RegradePort = {
    *regrade(requested) {
      for (const { id } of requested) {
        yield createFakeRecord({ exercise: id, status: statuses[Number(id)]! });
      }
    },
  };
  const { signal } = new AbortController();
  return findSceneFailures(grader, exercises as unknown as Exercise[], signal);
}

it('finds each exercise that fails, and its step', async () => {
  expect(await findFailures('passed', 'failed', 'failed')).toMatchObject([
    { exercise: { id: '1' }, failingStep: { number: 2, title: 'B' } },
    { exercise: { id: '2' } },
  ]);
});

it('finds nothing if every exercise passes', async () => {
  expect(await findFailures('passed', 'passed')).toEqual([]);
});
