import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import {
  addStubVersion,
  findOrigin,
  listStubVersions,
  readStubHistory,
  stubHistoryFile,
} from '../../exercises/stub-updates/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { nightlyUnless } from '../../test/support/nightly.ts';
import { isSameCode, removeComments } from '../../text/index.ts';
import { createWorkspace } from '../create-workspace.ts';
import { countOwnLines, isUntouched, readSavedStub } from '../saved-stub.ts';
import { createTempDir, createTestCourse, write } from '../testing/temporary-course.ts';
import { learnerFile } from '../workspace.ts';
import { planUpdate } from './update-workspace.ts';

const path = join(courseRoot, 'exercises', stubHistoryFile);
const exercises = readCatalog(courseRoot);

function createFreshWorkspace(selected = exercises) {
  const contents = { ...createTestCourse(createTempDir()), exercises: selected };
  return { contents, workspace: createWorkspace(createTempDir(), contents).workspace };
}

it('returns each version exactly, newest first', () => {
  const versions = ['a\n\nb\n\n', 'b\na\nc\nc', '', 'a\r\nb\r\n'];
  const history = versions.reduce((before, text) => addStubVersion(before, 'a.ts', text), {});
  expect(listStubVersions(history, 'a.ts')).toEqual([...versions].reverse());
});

for (const exercise of exercises)
  it(
    `recognizes every earlier stub of ${exercise.id} in a new workspace, even after an edit`,
    nightlyUnless(exercise.heart),
    () => {
      const { workspace } = createFreshWorkspace([exercise]);
      for (const stub of listStubVersions(readStubHistory(path), exercise.file)) {
        write(learnerFile(workspace, exercise), stub);
        expect(isUntouched(workspace, exercise), exercise.id).toBe(true);
        write(learnerFile(workspace, exercise), `${stub}const mine = 1;\n`);
        expect(isUntouched(workspace, exercise), exercise.id).toBe(false);
        expect(isSameCode(`${readSavedStub(workspace, exercise)}`, stub), exercise.id).toBe(true);
        expect(countOwnLines(workspace, exercise), exercise.id).toBe(1);
      }
    },
  );

it("doesn't mistake a solution without comments for an earlier stub", () => {
  const { workspace, contents } = createFreshWorkspace();
  for (const exercise of exercises) {
    const solution = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
    write(learnerFile(workspace, exercise), removeComments(solution));
  }
  expect(planUpdate(workspace, contents)).toEqual([]);
});

it("doesn't take a name that an earlier stub imported as a sign of that stub", () => {
  const current = "import {\n  a,\n} from 'course/kit';\n";
  const earlier = current.replace('a,', 'a,\n  helper,');
  expect(findOrigin(`${earlier}helper();\n`, [current, earlier])).toBe(current);
});
