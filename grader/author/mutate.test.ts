import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../course-root.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { gradeMutant } from './find-survivors.ts';
import { mutateExercise } from './mutate.ts';
import { mutateAccepted } from './mutate-accepted.ts';

const realExercise = readCatalog(courseRoot).find(({ id }) => id === 'scheduler/node-affinity')!;

it('records no score if the reference fails, since every mutant would count as killed', async () => {
  const answerKey = mkdtempSync(join(tmpdir(), 'course-mutate-'));
  try {
    cpSync(realExercise.answerKey, answerKey, { recursive: true });
    rmSync(join(answerKey, 'score.json'));
    const reference = join(answerKey, 'reference.ts');
    writeFileSync(reference, readFileSync(reference, 'utf8').replace('Math.floor(', 'Math.ceil('));
    await expect(mutateExercise({ ...realExercise, answerKey }, () => {})).rejects.toThrow(
      /reference\.ts: doesn't pass/,
    );
    expect(existsSync(join(answerKey, 'score.json'))).toBe(false);
  } finally {
    rmSync(answerKey, { recursive: true, force: true });
  }
});

it('retries a mutant when the machine is too busy, and gives up after five attempts', async () => {
  const busy = { status: 'error', problem: { message: 'too busy' } } as ResultRecord;
  const records = [busy, busy, { status: 'failed' } as ResultRecord];
  const grader = { grade: async () => records.shift() ?? busy };
  expect((await gradeMutant(grader, '')).status).toBe('failed');
  await expect(gradeMutant(grader, '')).rejects.toThrow("a mutant couldn't be graded: too busy");
});

it('returns no survivors for an exercise without accepted solutions', async () => {
  const answerKey = mkdtempSync(join(tmpdir(), 'course-mutate-'));
  expect(await mutateAccepted({ ...realExercise, answerKey }, () => {})).toEqual([]);
  rmSync(answerKey, { recursive: true });
});
