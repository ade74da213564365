import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { type Exercise, readCatalog } from '../../../exercises/catalog.ts';
import { defineSample, nightly } from '../../../test/support/nightly.ts';
import { courseRoot } from '../../course-root.ts';
import { SimulationHarness, steps } from '../../simulation/testing/simulation-harness.ts';
import { Grader } from '../grader.ts';
import { readReferenceSource } from '../testing/exercises.ts';
import { runPlainVitest } from '../testing/plain-vitest.ts';
import { restyle, styles } from '../testing/restyle.ts';
import { declaredTypes } from './declared-types.ts';

const root = mkdtempSync(join(tmpdir(), 'course-styles-'));
const grader = Grader.open();
const exercises = readCatalog(courseRoot).filter(
  (exercise) => Object.keys(declaredTypes(exercise)).length > 0,
);
const tierOf = defineSample(
  exercises.map(({ id }) => id),
  ['etcd/mvcc-store', 'etcd/watch', 'etcd/txn-cas-cad'],
);
const txnExercise = exercises.find(({ id }) => id === 'etcd/txn-cas-cad')!;

afterAll(async () => {
  await grader.close();
  rmSync(root, { recursive: true });
});

function write(exercise: Exercise, text: string): void {
  const path = join(root, exercise.file);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

describe.each(styles)('a reference solution whose results have %s', (style) => {
  for (const exercise of exercises)
    it(`passes ${exercise.id}`, tierOf(exercise.id), async () => {
      write(exercise, restyle(exercise, style));
      const record = await grader.grade({
        exercise,
        root,
        wallClockFactor: 200,
        owner: 'the author',
      });
      expect(record.problem).toBeNull();
      expect(record.tests.find(({ status }) => status !== 'passed')).toBeUndefined();
    });

  it('also passes under plain vitest', nightly, async () => {
    write(txnExercise, restyle(txnExercise, style));
    const verdicts = (await runPlainVitest(root, [txnExercise.id])).get(txnExercise.id)!;
    expect(new Set(Object.values(verdicts))).toEqual(new Set([true]));
  });
});

it('a file gets its original object back from a suite', async () => {
  const additions = `
    const [plainAcquire, plainRelease] = [acquire, release];
    acquire = (...args) => ({ ...plainAcquire(...args), mark: 'my own claim' });
    release = (etcd, claim) => (console.log(claim.mark), plainRelease(etcd, claim));`;
  write(txnExercise, readReferenceSource(txnExercise) + additions);
  const { status, tests } = await grader.grade({
    exercise: txnExercise,
    root,
    wallClockFactor: 200,
  });
  expect(status).toBe('passed');
  expect(tests.map(({ output }) => output).join()).toContain('my own claim');
});

describe('a simulation', nightly, () => {
  const stage = new SimulationHarness();
  for (const exercise of exercises.filter(({ simulation }) => simulation))
    it(`behaves the same if ${exercise.id} returns class instances`, async () => {
      const play = async (learnerFiles: Record<string, string>) =>
        (await stage.open(exercise.simulation!, learnerFiles)).begin(1, steps(30));
      const expected = await play({});
      expect(await play({ [exercise.id]: restyle(exercise, 'a class') })).toEqual(expected);
    });
});
