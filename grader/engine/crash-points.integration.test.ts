import { afterAll, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from './grader.ts';
import { readReferenceSource } from './testing/exercises.ts';
import { Workspace } from './testing/workspace.ts';

const grader = Grader.open();
const workspace = new Workspace();

afterAll(async () => {
  await grader.close();
  workspace.remove();
});

it.each([
  ['etcd/mvcc-store', /^ {2}deleteRange\(.*\{$/m, 'options.rangeEnd !== undefined'],
  // Later tests in this group pass callbacks that live in the sandbox.
  ['scheduler/preemption', /^ {2}const lower = .*$/m, 'priorityOf(pod) === 1'],
  // Each test's first call passes an object with methods.
  ['etcd/watch', /^ {2}#addPrevious\(.*\{$/m, "event.type === 'DELETE'"],
])('a branch of %s that crashes earns as much as one that throws', async (id, line, condition) => {
  const exercise = readCatalog(courseRoot).find((each) => each.id === id)!;
  const gradeWith = (mistake: string) => {
    const text = readReferenceSource(exercise).replace(line, `$& if (${condition}) ${mistake};`);
    workspace.write(exercise.file, text);
    return grader.grade({ exercise, root: workspace.root, wallClockFactor: 200 });
  };
  const threw = await gradeWith('throw new Error()');
  const crashed = await gradeWith('process.exit(1)');
  expect(crashed.boxesEnded).toBeGreaterThan(0);
  expect(crashed.groups).toEqual(threw.groups);
});
