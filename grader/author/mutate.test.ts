import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { judgeMutant } from './find-survivors.ts';
import { mutateExercise } from './mutate.ts';
import { mutateAccepted } from './mutate-accepted.ts';

const real = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;

it('records no score while the reference itself fails: every mutant would seem to be noticed', async () => {
  const answerKey = mkdtempSync(join(tmpdir(), 'course-mutate-'));
  try {
    cpSync(real.answerKey, answerKey, { recursive: true });
    rmSync(join(answerKey, 'score.json'));
    const reference = join(answerKey, 'reference.ts');
    writeFileSync(reference, readFileSync(reference, 'utf8').replace('Math.floor(', 'Math.ceil('));
    await expect(mutateExercise({ ...real, answerKey }, () => {})).rejects.toThrow(
      /reference\.ts: doesn't pass/,
    );
    expect(existsSync(join(answerKey, 'score.json'))).toBe(false);
  } finally {
    rmSync(answerKey, { recursive: true, force: true });
  }
});

it('grades a mutant again when the machine was too busy, and gives up after five times', async () => {
  const busy = { status: 'error', problem: { message: 'too busy' } } as ResultRecord;
  const records = [busy, busy, { status: 'failed' } as ResultRecord];
  const bench = { gradeUntilFailed: async () => records.shift() ?? busy };
  expect((await judgeMutant(bench, '')).status).toBe('failed');
  await expect(judgeMutant(bench, '')).rejects.toThrow("a mutant couldn't be graded: too busy");
});

it('an exercise without accepted solutions has none to mutate', async () => {
  const answerKey = mkdtempSync(join(tmpdir(), 'course-mutate-'));
  expect(await mutateAccepted({ ...real, answerKey }, () => {})).toEqual([]);
  rmSync(answerKey, { recursive: true });
});
