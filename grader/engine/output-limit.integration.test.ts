import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { createTempDir, write } from '../../learner/testing/temporary-course.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import { readReferenceSource } from './testing/exercises.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'etcd/mvcc-store')!;

it("stops formatting once a test's output is full, and starts again in the next test", async () => {
  const grader = Grader.open();
  onTestFinished(() => grader.close());
  const logging = `
    let formatted = 0;
    const { put } = MvccStore.prototype;
    MvccStore.prototype.put = function (...args) {
      console.log('%s', { toString: () => String(++formatted).padEnd(9000) });
      return put.apply(this, args);
    };`;
  const root = createTempDir();
  write(join(root, exercise.file), readReferenceSource(exercise) + logging);
  const { status, tests } = await grader.grade({ exercise, root });
  const counts = tests.flatMap(({ output }) => (output ? [Number.parseInt(output, 10)] : []));
  expect(status).toBe('passed');
  expect(counts.length).toBeGreaterThan(20);
  expect(counts).toEqual(counts.map((_, i) => i + 1));
});
