import { expect, it } from 'vitest';
import { parseExerciseMetadata } from './exercise-metadata.ts';
import { AuthorError } from './validate-content.ts';

const valid = {
  id: 'etcd/watch',
  component: 'etcd',
  title: 'Watch',
  lesson: 'etcd/watch',
  order: 20,
  difficulty: 'medium',
  minutes: 45,
  needs: ['etcd/mvcc-store'],
  points: { Replay: 60, Live: 40 },
};

const parseWith = (overrides: object) =>
  parseExerciseMetadata(JSON.stringify({ ...valid, ...overrides }), 'exercise.json', 'etcd/watch');

it('parses an exercise.json and applies defaults', () => {
  expect(parseWith({})).toEqual({
    ...valid,
    heart: false,
    simulation: null,
    shown: {},
    timeLimitMs: 3000,
  });
});

it.each([
  ['id', { id: 'etcd watch' }, 'component/exercise'],
  ['id', { id: 'etcd/other' }, 'etcd/watch'],
  ['component', { component: 'scheduler' }, 'etcd'],
  ['difficulty', { difficulty: 'brutal' }, '"easy" | "medium" | "hard"'],
  ['minutes', { minutes: 0 }, '1'],
  ['minutes', { minutes: '45' }, 'number'],
  ['points', { points: {} }, 'at least one group'],
  ['points.Live', { points: { Live: 1.5 } }, 'integer'],
  ['shown.Live', { shown: { Live: 'all' } }, '"group" | "names" | "values"'],
  ['needs.0', { needs: ['watch'] }, 'component/exercise'],
  ['heartOrder', { heartOrder: 20 }, '"heart": true'],
  ['heartOrder', { heart: true, heartOrder: 'first' }, 'number'],
  ['milestone.goal', { milestone: { title: 'Watch keys' } }, 'goal'],
  ['titel', { titel: 'Watch' }, 'never'],
])('reports an invalid %s and how to fix it', (field, overrides, fix) => {
  const error = catchAuthorError(() => parseWith(overrides));
  expect(error).toMatchObject({ file: 'exercise.json', field });
  expect(error.message).toContain(fix);
});

it('accepts a milestone that is only a title, as in earlier releases', () => {
  expect(parseWith({ milestone: 'Watch keys' }).milestone).toBe('Watch keys');
});

it('reports a missing field', () => {
  const { lesson, ...rest } = valid;
  const error = catchAuthorError(() =>
    parseExerciseMetadata(JSON.stringify(rest), 'exercise.json', 'etcd/watch'),
  );
  expect(error.message).toContain('lesson');
});

it('reports invalid JSON', () => {
  expect(() => parseExerciseMetadata('{', 'exercise.json', 'etcd/watch')).toThrow(
    /exercise\.json: is not valid JSON.*Fix/,
  );
});

function catchAuthorError(action: () => unknown): AuthorError {
  try {
    action();
  } catch (error) {
    if (error instanceof AuthorError) return error;
    throw error;
  }
  throw new Error('nothing was thrown');
}
