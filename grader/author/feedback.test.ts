import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import { formatFailure } from '../report/format-failure.ts';
import { listFailures } from '../verdict/rules/test-state.ts';
import { readMutants } from './read-mutants.ts';
import { VariantGrader } from './variant-grader.ts';

const catalog = readCatalog(courseRoot);

it.each(catalog)('labels the values in the feedback of $id', ({ answerKey }) => {
  const entries = readFileSync(join(answerKey, 'feedback.txt'), 'utf8').split(/^# /m);
  const inFull = entries.filter((entry) => /^\S+\n/.test(entry));
  const withValues = inFull.filter((entry) => /^ {2}expected {2}(?!an error)/m.test(entry));
  expect(withValues.filter((entry) => !/^ {2}compared /m.test(entry))).toEqual([]);
});

// `author check` accepts a file without points, for the sake of schools' own answer keys.
it.each(catalog)("records the points of $id's mutants", ({ answerKey }) => {
  const text = readFileSync(join(answerKey, 'feedback.txt'), 'utf8');
  const names = text.match(/(?<=^# )\S+/gm)!;
  expect(names.filter((name) => !text.includes(`\n${name}: `))).toEqual([]);
});

// feedback.txt only has first screens, so these cover the full values and call logs.
it.each([
  ['scheduler/node-resources-fit', 'counts-limits'],
  ['etcd/mvcc-store', 'keeps-only-what-exists-now'],
  ['etcd/txn-cas-cad', 'overwrites-what-was-written-in-between'],
])('formats the whole failure of %s for %s', async (id, name) => {
  const exercise = catalog.find((each) => each.id === id)!;
  const mutants = await readMutants(join(exercise.answerKey, 'mutants.ts'));
  const { find, replace } = mutants.find((each) => each.name === name)!;
  const reference = readFileSync(join(exercise.answerKey, 'reference.ts'), 'utf8');
  const grader = new VariantGrader(exercise);
  onTestFinished(() => grader.close());
  const { tests } = await grader.grade(
    reference.replace(find, () => replace),
    {
      bail: true,
      pointsOnly: true,
    },
  );
  await expect(`${formatFailure(listFailures(tests)[0]!)}\n`).toMatchFileSnapshot(
    `../report/golden/${name}.txt`,
  );
});
