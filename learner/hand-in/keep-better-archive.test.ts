import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { formatScores, type HandInScore } from '../../classroom/index.ts';
import { createTempDir, write } from '../testing/temporary-course.ts';
import { keepBetterArchive } from './keep-better-archive.ts';
import { writeZip } from './write-zip.ts';

const graded = (earned: number, worth: number, file = 'a.ts'): HandInScore => ({
  file,
  outcome: 'graded',
  points: { earned, worth },
});
const error: HandInScore = { file: 'a.ts', outcome: 'error', points: null };
const missing: HandInScore = { ...error, outcome: 'missing' };

/** Returns the loss in a.ts that the warning reports, if any. The total always improves. */
async function compare(note: string, after: HandInScore): Promise<string | undefined> {
  const root = createTempDir();
  const path = join(root, 'a.zip');
  await writeZip(path, { root, files: [], notes: { 'hand-in.txt': note }, now: new Date() });
  const warning = await keepBetterArchive(path, [after, graded(9, 9, 'b.ts')]);
  expect(readdirSync(root).includes('a-previous-1.zip')).toBe(warning !== null);
  return warning?.split('\n')[1]?.replace('  a.ts  ', '') ?? warning ?? undefined;
}

describe.each([
  ['5 of 5 points', graded(5, 5), graded(4.5, 5), '5 of 5 points -> 4.5 of 5 points'],
  ['5 of 5 points', graded(5, 5), error, "5 of 5 points -> doesn't run"],
  ['in it, but it does not run: x', error, missing, "doesn't run -> missing"],
  ['100 of 100 points', graded(100, 100), graded(5, 5), undefined],
  ['missing: you have not begun it', missing, missing, undefined],
])('an archive with "%s"', (status, before, after, loss) => {
  it('is compared by its data, whatever its summary says', async () => {
    const note = `  a.ts  9 von 9\r\n${formatScores([before, graded(0, 9, 'b.ts')])}\r\n`;
    expect(await compare(note, after)).toBe(loss);
  });

  it.each([
    ['no data', ''],
    ['invalid data', formatScores([graded(1, 0)])],
    ['data in a newer format', formatScores([missing]).replace('/v1', '/v2')],
  ])('is compared by its summary if it has %s', async (_, data) => {
    expect(await compare(`  a.ts  ${status}\n  b.ts  0 of 9 points\n${data}`, after)).toBe(loss);
  });
});

it("keeps a file that it can't read, without overwriting an earlier copy", async () => {
  const root = createTempDir();
  write(join(root, 'a.zip'), 'damaged');
  write(join(root, 'a-previous-1.zip'), 'earlier');
  expect(await keepBetterArchive(join(root, 'a.zip'), [])).toContain("Couldn't compare");
  expect(readFileSync(join(root, 'a-previous-2.zip'), 'utf8')).toBe('damaged');
});

it.each([
  ['Ben Brandt', ['a-previous-1.zip', 'a.zip']],
  ['Ada Abel', ['a.zip']],
])("keeps Ada's worse archive unless the new one is hers too: %s", async (from, files) => {
  const root = createTempDir();
  const path = join(root, 'a.zip');
  const note = `From: Ada Abel\n${formatScores([graded(1, 5)])}\n`;
  await writeZip(path, { root, files: [], notes: { 'hand-in.txt': note }, now: new Date() });
  await keepBetterArchive(path, [graded(5, 5)], from);
  expect(readdirSync(root).sort()).toEqual(files);
});
