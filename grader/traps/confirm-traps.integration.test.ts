import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { courseRoot, openGrader } from '../index.ts';
import { listFailures } from '../verdict/rules/test-state.ts';
import { withTraps } from './with-traps.ts';

const exercise = readCatalog(courseRoot).find(({ id }) => id === 'kubelet/compute-pod-actions')!;
const grader = await openGrader();
afterAll(() => grader.close());

/** A slip in `countDone`, which only runs for a Pod that has init containers and a sandbox. */
const slip = "if (findRun(status, containers[0]!)?.state in ['Created', 'Running']) return 0;";

it.each([
  ['crashes', 'return { start: [initContainers[0]!.name] };'],
  ['returns a wrong value', 'return endPod(7);'],
])('only blames a slip for the tests that ran it, if another function %s', async (_, startAnew) => {
  const source = readFileSync(join(exercise.dir, 'stub.ts'), 'utf8')
    .replace("throw new NotImplemented('step 1: compare');", 'return { name, keep: true };')
    .replace("throw new NotImplemented('step 3: startAnew');", startAnew)
    .replace(
      "throw new NotImplemented('step 4: countDone');",
      `${slip}\n  return initContainers.length;`,
    );
  const root = createTempDir('course-traps-');
  mkdirSync(dirname(join(root, exercise.file)));
  writeFileSync(join(root, exercise.file), source);

  const { tests } = await withTraps(await grader.grade({ exercise, root }), root, exercise, grader);
  const getFirstNote = (group: string) =>
    listFailures(tests.filter((test) => test.group === group))[0]!.trap?.code;
  expect(getFirstNote('Containers')).not.toBe(slip);
  expect(getFirstNote('Sandbox')).not.toBe(slip);
  expect(getFirstNote('Init containers')).toBe(slip);
});
