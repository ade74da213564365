import { expect, it } from 'vitest';
import type { Exercise } from '../../exercises/index.ts';
import type { ResultRecord } from '../../grader/index.ts';
import { createFakeRecord, fakeExercise } from '../../grader/verdict/testing/fake-record.ts';
import type { RegradePort } from '../ports/ports.ts';
import { findSceneFailure } from './find-scene-failure.ts';

/** Has one exercise for each status, named `0`, `1` and so on. */
async function findFailure(...statuses: ResultRecord['status'][]) {
  const exercises = statuses.map((_, id) => ({ ...fakeExercise, id: `${id}` }));
  const graded: string[] = [];
  const grader: RegradePort = {
    *regrade(requested) {
      for (const { id } of requested) {
        graded.push(id);
        yield createFakeRecord({ exercise: id, status: statuses[Number(id)]! });
      }
    },
  };
  const { signal } = new AbortController();
  const failure = await findSceneFailure(grader, exercises as unknown as Exercise[], signal);
  return { failure, graded };
}

it('finds the first exercise that fails and its step, without grading the rest', async () => {
  expect(await findFailure('passed', 'failed', 'failed')).toMatchObject({
    failure: { exercise: { id: '1' }, step: { number: 2, title: 'B' } },
    graded: ['0', '1'],
  });
});

it('finds nothing if every exercise passes', async () => {
  expect(await findFailure('passed', 'passed')).toEqual({ failure: undefined, graded: ['0', '1'] });
});
