// A file that passed in a released version must keep passing.
import { readFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { type Exercise, readCatalog, secretFiles } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { Grader } from '../../../grader/engine/grader.ts';
import type { ResultRecord } from '../../../grader/verdict/record.ts';
import { listSolutions, parseRecord, recordPath } from './release-record.ts';

const catalog = readCatalog(courseRoot);
const grader = Grader.open();
afterAll(() => grader.close());

const released = [...parseRecord(readFileSync(recordPath, 'utf8'))].flatMap(([id, hashes]) =>
  hashes.map((hash) => [id, hash] as const),
);

function grade(exercise: Exercise, file: string): Promise<ResultRecord> {
  return grader.grade({
    exercise,
    root: exercise.answerKey,
    file,
    owner: 'author',
    wallClockFactor: 200,
  });
}

it.each(released)('%s, released as %s, is kept and passes', async (id, hash) => {
  const exercise =
    catalog.find((each) => each.id === id) ??
    expect.unreachable(`${id} was released, so it must stay.`);
  const file = listSolutions(exercise).get(hash);
  if (file === undefined)
    expect.unreachable(
      `A released solution was changed or deleted. Save its previous version in ${exercise.answerKey}/released/.`,
    );
  // `author check` already grades the reference and the accepted solutions.
  if (!file.startsWith('released/')) return;
  const { status, problem, tests } = await grade(exercise, file);
  const failed = tests.filter((test) => test.status !== 'passed');
  expect(
    { problem, failed: failed.map(({ id, message }) => `${id}: ${message}`), status },
    file,
  ).toEqual({ problem: null, failed: [], status: 'passed' });
});

it.each([
  ['apiserver/rbac-authorizer', 'released/reference-9298a763.ts', "['*/']"],
  [
    'apiserver/request-info',
    'released/a-pattern-for-the-path-9298a763.ts',
    'ignores the field selector',
  ],
  ['controllers/operator', 'released/reference-fab300bd.ts', 'to UDP'],
  ['controllers/leader-election', 'accepted/optimistic-renewal.ts', 'If onStartedLeading calls'],
  [
    'controllers/leader-election',
    'accepted/creates-first-and-steps-down-early.ts',
    'If onStartedLeading calls',
    'If onStoppedLeading calls',
  ],
  ['scheduler/device-allocation', 'accepted/whole-sets-in-reverse.ts', 'after each device'],
])('in %s, %s gets advice, and the reference gets none', async (id, solution, ...advice) => {
  const exercise = catalog.find((each) => each.id === id)!;
  const adviceFor = async (file: string) =>
    (await grade(exercise, file)).tests.flatMap((test) => test.advice ?? []);
  expect(await adviceFor(solution)).toEqual(advice.map((text) => expect.stringContaining(text)));
  expect(await adviceFor(secretFiles.reference)).toEqual([]);
});
