import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { CourseClass } from '../../commands/class.ts';
import { prepareRun } from '../../lazy.ts';
import type { RunRequest } from '../../results/setup/run-request.ts';
import { writeFiles } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);
const cole = '1003,Cy Cole,cole@example.org';
const dunn = '1004,Cy Dunn,cy@example.org';

/** Enrolls a class with these students, and returns the id of the one who gets the work. */
async function findOwner(root: string, rows: string[], request: Partial<RunRequest> = {}) {
  writeFiles(root, {
    'in/otter77/start/warm-up.ts': 'export const a = 1;',
    'roster.csv': ['id,name,email', ...rows].join('\n'),
  });
  const paths = { submissions: join(root, 'in'), roster: join(root, 'roster.csv') };
  const run = await prepareRun({ out: join(root, 'out'), ...paths, ...request }, catalog);
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  await run.enroll(course);
  const learners = await course.store.data.learners().finally(() => course.close());
  return learners.find(({ entry }) => entry !== null)!.id;
}

it.each([
  ['a namesake joins', [cole, dunn], '1003'],
  ['their name is corrected', ['1003,Sam Cole,cole@example.org'], '1003'],
  ['they leave and a namesake joins', [dunn], 'otter77'],
])('never gives an assigned entry to another student when %s', async (_, rows, owner) => {
  const root = createTempDir('assigned ');
  expect(await findOwner(root, [cole], { answer: { otter77: 'cy' } })).toBe('1003');
  expect(await findOwner(root, rows)).toBe(owner);
});
