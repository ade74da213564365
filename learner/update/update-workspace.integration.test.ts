import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { splitCases } from '../../test/support/nightly.ts';
import { type CourseContents, createWorkspace } from '../create-workspace.ts';
import { isUntouched, readSavedStub } from '../saved-stub.ts';
import { undo } from '../testing/learner-texts.ts';
import { crashAtWrites } from '../testing/simulate-crash.ts';
import { createTempDir, createTestCourse, write } from '../testing/temporary-course.ts';
import type { Workspace } from '../workspace.ts';
import { planUpdate, updateWorkspace } from './update-workspace.ts';

const oldStub = '// step 1\none() { todo }\n\n// step 2\ntwo() { todo }\n';
const newStub = '// step 1\none() { todo }\n\n// step 2: of two\ntwo(x) { todo }\n';
const edited = oldStub.replace('one() { todo }', 'one() { return 1; }');
const mergedText = newStub.replace('one() { todo }', 'one() { return 1; }');
const conflicting = oldStub.replace('two() { todo }', 'two() { return 2; }');
const id = 'etcd/mvcc-store';

/**
 * Creates a workspace with an old stub and the learner's text (null if deleted), and a course with
 * a newer stub.
 */
function createOldWorkspace(learnerText: string | null = oldStub) {
  const dir = createTempDir();
  const before = createTestCourse(dir);
  const stub = join(before.exercises[0]!.dir, 'stub.ts');
  write(stub, oldStub);
  const { workspace } = createWorkspace(join(dir, 'my cluster'), before);
  const path = join(workspace.dir, `${id}.ts`);
  if (learnerText === null) rmSync(path);
  else write(path, learnerText);
  const contents = createTestCourse(dir, '1.1.0', [
    id,
    'proxy/proxy-rules',
    'kubelet/probe-worker',
  ]);
  write(stub, newStub);
  const text = () => readFileSync(path, 'utf8');
  return { workspace, contents, path, text };
}

const updateAndSummarize = (workspace: Workspace, contents: CourseContents) =>
  updateWorkspace(workspace, contents).map(({ exercise, step }) => `${step.kind} ${exercise.id}`);

it('replaces an untouched file with the new stub, and adds a new exercise', () => {
  const { workspace, contents, text } = createOldWorkspace();
  expect(updateAndSummarize(workspace, contents)).toEqual([
    `updated ${id}`,
    'new kubelet/probe-worker',
  ]);
  expect(text()).toBe(newStub);
  expect(isUntouched(workspace, contents.exercises[0]!)).toBe(true);
  expect(existsSync(join(workspace.dir, 'kubelet/probe-worker.ts'))).toBe(true);
  expect(readFileSync(join(workspace.dir, '.course/types/index.d.ts'), 'utf8')).toContain('1.1.0');
});

it('merges edits with the new stub, and undo restores the file', () => {
  const { workspace, contents, text } = createOldWorkspace(edited);
  expect(updateAndSummarize(workspace, contents)[0]).toBe(`merged ${id}`);
  expect(text()).toBe(mergedText);
  undo(workspace);
  expect(text()).toBe(edited);
});

it('leaves a conflicting file unchanged and reports the lines', () => {
  const { workspace, contents, text } = createOldWorkspace(conflicting);
  const [update] = updateWorkspace(workspace, contents);
  expect(update!.step).toEqual({ kind: 'left', lines: [{ first: 5, last: 5 }] });
  expect(text()).toBe(conflicting);
});

it('does not restore a file that the learner deleted', () => {
  const { workspace, contents, path } = createOldWorkspace(null);
  expect(updateAndSummarize(workspace, contents)[0]).toBe(`deleted ${id}`);
  expect(existsSync(path)).toBe(false);
});

it('changes nothing when planning, and has nothing to do after an update', () => {
  const { workspace, contents, text } = createOldWorkspace(edited);
  expect(planUpdate(workspace, contents)).toHaveLength(2);
  expect(text()).toBe(edited);
  updateWorkspace(workspace, contents);
  expect(planUpdate(workspace, contents)).toEqual([]);
});

for (const [step, tier] of splitCases([5, 1]))
  it.each([
    ['an untouched file', oldStub, newStub],
    ['an edited file', edited, mergedText],
    ['a file that cannot be merged', conflicting, conflicting],
  ])(
    `loses nothing from %s in a crash before one in ${step} disk writes, and finishes on the next update`,
    tier,
    (_, learnerText, after) => {
      crashAtWrites(
        step,
        () => createOldWorkspace(learnerText),
        ({ workspace, contents }) => updateWorkspace(workspace, contents),
        ({ workspace, contents, text }) => {
          expect([learnerText, after]).toContain(text());
          updateWorkspace(workspace, contents);
          expect(text()).toBe(after);
          expect(planUpdate(workspace, contents)).toEqual([]);
          if (learnerText !== after) {
            undo(workspace);
            expect(text()).toBe(learnerText);
          }
        },
      );
    },
  );

it.each([
  ['an untouched file', oldStub, 'updated', newStub],
  ['a CRLF checkout', oldStub.replaceAll('\n', '\r\n'), 'updated', newStub],
  ['a formatted stub', oldStub.replaceAll('{ todo }', '{\n\ttodo;\n}'), 'updated', newStub],
  ['an edited file', edited, 'merged', mergedText],
])('updates %s again after the update was taken back', (_, before, kind, after) => {
  const { workspace, contents, path, text } = createOldWorkspace(before);
  const exercise = contents.exercises[0]!;
  updateWorkspace(workspace, contents);
  write(path, before);
  expect(isUntouched(workspace, exercise)).toBe(kind === 'updated');
  expect(readSavedStub(workspace, exercise).toString()).toBe(oldStub);
  expect(updateAndSummarize(workspace, contents)).toEqual([`${kind} ${id}`]);
  expect(text()).toBe(after);
});

it('leaves a file alone that another computer updated and then edited', () => {
  const { workspace, contents } = createOldWorkspace(newStub.replaceAll('todo', 'return x'));
  expect(readSavedStub(workspace, contents.exercises[0]!).toString()).toBe(newStub);
  expect(updateAndSummarize(workspace, contents)).toEqual(['new kubelet/probe-worker']);
});

it('reports a conflict once, compares with the new stub, and merges when the conflict is gone', () => {
  const { workspace, contents, path } = createOldWorkspace(conflicting);
  updateWorkspace(workspace, contents);
  write(path, `// more work\n${conflicting}`);
  expect(planUpdate(workspace, contents)).toEqual([]);
  expect(readSavedStub(workspace, contents.exercises[0]!).toString()).toBe(newStub);
  write(path, edited);
  expect(updateAndSummarize(workspace, contents)).toEqual([`merged ${id}`]);
});
