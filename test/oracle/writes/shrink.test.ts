import { expect, it } from 'vitest';
import { readPath } from '../changes.ts';
import type { Sequence, Write } from './sequence.ts';
import { shrink } from './shrink.ts';

const apply = (manager: string, data: object): Write => ({
  verb: 'apply',
  manager,
  body: { data },
});

it('keeps only the writes, options and fields that a failure needs', async () => {
  const writes = [
    apply('alpha', { x: 'a', y: 'a' }),
    apply('alpha', { x: 'a' }),
    apply('gamma', { y: 'b' }),
    { ...apply('beta', { x: 'b', y: 'b' }), force: true, dryRun: true },
  ];
  // Either of the first two writes can go, but not both.
  const takesOverX = async (sequence: Sequence) => {
    const writers = sequence.writes.filter(({ body }) => readPath(body, 'data.x'));
    return writers.length > 1 && writers.some(({ force }) => force);
  };
  expect((await shrink({ kind: 'ConfigMap', writes }, takesOverX)).writes).toEqual([
    apply('alpha', { x: 'a' }),
    { ...apply('beta', { x: 'b' }), force: true },
  ]);
});
