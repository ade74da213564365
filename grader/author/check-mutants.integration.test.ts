import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, it } from 'vitest';
import { type AuthorError, type Exercise, readCatalog, StaleError } from '../../exercises/index.ts';
import { courseRoot } from '../course-root.ts';
import { Grader } from '../engine/grader.ts';
import { checkMutants } from './check-mutants.ts';
import { VariantGrader } from './variant-grader.ts';

const warmUp = readCatalog(courseRoot).find(({ id }) => id === 'start/warm-up')!;
const [first, second, third] = Object.keys(warmUp.points) as [string, string, string];
const grader = Grader.open();
let answerKey: string;

beforeEach(() => {
  answerKey = mkdtempSync(join(tmpdir(), 'course-mutants-'));
  cpSync(warmUp.answerKey, answerKey, { recursive: true });
});
afterEach(() => rmSync(answerKey, { recursive: true }));
afterAll(() => grader.close());

async function check(changes: Partial<Exercise> = {}): Promise<AuthorError[]> {
  const exercise = { ...warmUp, answerKey, ...changes };
  const variantGrader = new VariantGrader(exercise, grader);
  return checkMutants(exercise, variantGrader, false).finally(() => variantGrader.close());
}

function editFeedback(change: (text: string) => string): void {
  const path = join(answerKey, 'feedback.txt');
  writeFileSync(path, change(readFileSync(path, 'utf8')));
}

const removePoints = (text: string): string => text.slice(text.indexOf('The first failure'));

it.each<[string, Partial<Exercise>, string]>([
  [
    'points move between groups, even if its total stays the same',
    { points: { [first]: 30, [second]: 40, [third]: 30 } },
    '"sorts-the-list-that-it-was-given" now earns 85 (30 + 40 + 15), or 70 by steps, but the file has 85 (40 + 30 + 15), or 70 by steps',
  ],
  [
    'two steps are merged',
    { steps: { [first]: [first, second], [third]: [third] } },
    '"compares-numbers-as-texts" now earns 60 (0 + 30 + 30), or 30 by steps, but the file has 60 (0 + 30 + 30), or 60 by steps',
  ],
])("reports a mutant's old and new points when %s", async (_, changes, expected) => {
  expect((await check(changes)).map(({ message }) => message)).toContain(
    `${join(answerKey, 'feedback.txt')}: ${expected}. Fix: record it with "npx course author check start/warm-up --record" and review the diff.`,
  );
});

it('names a mutant whose points are missing', async () => {
  editFeedback((text) => text.replace(/^sorts-by-name: .*\n/m, ''));
  expect(await check()).toMatchObject([{ field: '"sorts-by-name"', problem: 'is out of date' }]);
});

it('only reminds the author if an earlier version recorded the file without points', async () => {
  editFeedback(removePoints);
  expect(await check()).toEqual([expect.any(StaleError)]);
});

it('still compares the failures in a file without points', async () => {
  editFeedback((text) => removePoints(text).replace('expected', 'wanted'));
  const errors = (await check()).filter((finding) => !(finding instanceof StaleError));
  expect(errors).toMatchObject([{ field: '"takes-the-first-ready-node"' }]);
});
