import { expect, it } from 'vitest';
import {
  clone,
  commit,
  enroll,
  file,
  gitOnDay,
  setUpRepository,
} from '../../testing/student-repository.ts';

setUpRepository();

it("names every branch with code, and doesn't assume that the student wrote it", async () => {
  for (const branch of ['solution', 'week-1']) {
    gitOnDay(2, 'switch', '--create', branch, 'main');
    commit(2, { [file]: `export const branch = '${branch}';` });
  }
  gitOnDay(2, 'switch', 'main');
  clone();
  let remarks = '';
  const { status } = await enroll({}, async ({ store }) => {
    remarks = (await store.data.learners())[0]!.remarks.join();
  });
  expect(status).toBe('not-gradable');
  expect(remarks).toMatch(
    /"origin\/solution" and "origin\/week-1".*only if it's the student's own/,
  );
  expect(remarks).not.toContain('merge');
});
