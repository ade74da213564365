import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { createFakeRecord } from '../../grader/verdict/testing/fake-record.ts';
import { parseAssignment } from '../inputs/assignment/assignment.ts';
import { writeFiles } from '../testing/write-archives.ts';
import { CourseClass } from './class.ts';

const catalog = readCatalog(courseRoot);
const assignment = (points: number) =>
  parseAssignment(JSON.stringify({ exercises: { 'etcd/watch': points } }), 'a.json', catalog);

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'class '));
  mkdirSync(join(root, 'in'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it("doesn't report grades as changed when an interrupted first run is resumed", async () => {
  writeFiles(join(root, 'in', 'ada'), { 'etcd/watch.ts': '1' });
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  const { queue } = course.store;

  await course.enroll(join(root, 'in'), assignment(10), null);
  // Simulate an interruption by running the same command again.
  await course.enroll(join(root, 'in'), assignment(10), null);
  await queue.startRun(() => false);
  for (const { id } of await queue.claim('me', 1000))
    await queue.record(id, 'me', { record: createFakeRecord() });
  expect(await course.takeChanges()).toBeNull();

  await course.enroll(join(root, 'in'), assignment(20), null);
  expect(await course.takeChanges()).toMatchObject([{ learner: 'ada' }]);
  await course.close();
});
