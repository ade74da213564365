import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseAssignment } from './assignment.ts';
import { isAnother } from './is-another.ts';

const catalog = readCatalog(courseRoot);
const first = { title: 'Week 1', exercises: ['etcd/watch'], due: '2026-11-01T12:00:00Z' };
const due = '2026-11-08T12:00:00Z';
const both = ['etcd/watch', 'etcd/mvcc-store'];

function compare(before: object, change: object): boolean {
  const read = (given: object) => parseAssignment(JSON.stringify(given), 'a.json', catalog);
  const old = read(before);
  const exercises = old.exercises.map(({ exercise, points }) => ({ ...exercise, points }));
  return isAnother({ ...old, exercises }, read({ ...before, ...change }));
}

it.each([{}, { title: 'Week 01: etcd' }, { count: 'steps' }, { due, exercises: both }])(
  'with %j it is a corrected assignment',
  (change) => expect(compare(first, change)).toBe(false),
);

it.each([
  { exercises: ['etcd/mvcc-store'] },
  { title: 'Week 2' },
  { title: 'Resit', due },
  { title: 'More', exercises: both },
  { title: undefined, exercises: undefined },
])('with %j it is another one', (change) => expect(compare(first, change)).toBe(true));

it('without titles, exercises and deadline must both change', () => {
  const untitled = { ...first, title: undefined };
  expect(compare(untitled, { exercises: both })).toBe(false);
  expect(compare(untitled, { exercises: both, due })).toBe(true);
});
