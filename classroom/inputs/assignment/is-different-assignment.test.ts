import { expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { parseAssignment } from './assignment.ts';
import { isDifferentAssignment } from './is-different-assignment.ts';

const catalog = readCatalog(courseRoot);
const first = { title: 'Week 1', exercises: ['etcd/watch'], due: '2026-11-01T12:00:00Z' };
const due = '2026-11-08T12:00:00Z';
const both = ['etcd/watch', 'etcd/mvcc-store'];

function isDifferentAfter(before: object, change: object): boolean {
  const parse = (config: object) => parseAssignment(JSON.stringify(config), 'a.json', catalog);
  const old = parse(before);
  const exercises = old.exercises.map(({ exercise, points }) => ({ ...exercise, points }));
  return isDifferentAssignment({ ...old, exercises }, parse({ ...before, ...change }));
}

it.each([{}, { title: 'Week 01: etcd' }, { count: 'steps' }, { due, exercises: both }])(
  'treats the change %j as a correction',
  (change) => expect(isDifferentAfter(first, change)).toBe(false),
);

it.each([
  { exercises: ['etcd/mvcc-store'] },
  { title: 'Week 2' },
  { title: 'Resit', due },
  { title: 'More', exercises: both },
  { title: undefined, exercises: undefined },
])('treats the change %j as a different assignment', (change) =>
  expect(isDifferentAfter(first, change)).toBe(true),
);

it('treats an untitled assignment as different only if both its exercises and its deadline change', () => {
  const untitled = { ...first, title: undefined };
  expect(isDifferentAfter(untitled, { exercises: both })).toBe(false);
  expect(isDifferentAfter(untitled, { exercises: both, due })).toBe(true);
});
