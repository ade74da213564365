import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { findEntries } from './find-entries.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'entries '));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

/** Returns the names of the entries found with a roster of these students. */
const findEntryNames = async (...learners: string[]) => {
  const find = ({ stem }: { stem: string }) => learners.find((learner) => learner === stem);
  const clues = {
    hasRoster: true,
    findLearner: find,
    findOwner: find,
    hasKnownWord: () => false,
    isGeneric: () => false,
    isWorkspacePart: () => false,
  };
  return (await findEntries(dir, [], clues)).flatMap(({ entries }) =>
    entries.map(({ name }) => name),
  );
};

it('looks inside the single folder that a download was unpacked to', async () => {
  writeFiles(dir, { 'export/submission_metadata.yml': '', 'export/submission_1/a.ts': '' });
  expect(await findEntryNames()).toEqual(['submission_1']);
});

it("doesn't mistake the only student's folder for a download", async () => {
  writeFiles(dir, { 'ann/etcd/lease.ts': '', 'ann/scheduler/taints-tolerations.ts': '' });
  expect(await findEntryNames()).toEqual(['ann']);
});

it.each([
  ['Sakai', 'Week 1/Example, Ann(aexample)/Submission attachment(s)/a.ts'],
  ['Brightspace', 'Week 1 Download/7-8 - Ann Example - Nov 29, 2026 1117 PM/a.ts'],
  ['Moodle, in two folders', 'Downloads/Week 1/Ann Example_7_assignsubmission_file/a.ts'],
])('finds the entries inside an assignment folder: %s', async (_, path) => {
  writeFiles(dir, { [path]: '' });
  expect(await findEntryNames()).toEqual([
    path.split('/').at(path.startsWith('Downloads') ? 2 : 1),
  ]);
});

it("finds roster students in any folder that isn't a student's own", async () => {
  const files = [
    'Submitted files/ann',
    'Submitted files/ben',
    'Lab B/cy',
    'Lab B/dan',
    'zed/ann',
    'zed/x',
  ];
  writeFiles(dir, Object.fromEntries(files.map((path) => [`${path}/a.ts`, ''])));
  writeFiles(dir, { 'Working files/ann/a.ts': '' });
  const found = await findEntryNames('ann', 'ben', 'cy', 'dan');
  expect(found).toEqual(['zed', 'cy', 'dan', 'ann', 'ben']);
});

it.each(['cy', 'Cy Doe_7_assignsubmission_file'])(
  "doesn't open an unknown person's folder that is next to %s",
  async (entry) => {
    writeFiles(dir, { [`${entry}/a.ts`]: '', 'zed/ann/a.ts': '', 'zed/ben/a.ts': '' });
    expect(await findEntryNames('ann', 'ben', 'cy')).toEqual([entry, 'zed'].toSorted());
  },
);

it('rejects two folders with work from the same students', async () => {
  for (const path of ['new/ann', 'new/ben', 'old/ann', 'old/ben'])
    writeFiles(join(dir, path), { 'a.ts': '' });
  await expect(findEntryNames('ann', 'ben')).rejects.toThrow(/new and .*old contain work from ann/);
});

it("asks to unpack a zipped download, but not a single student's archive", async () => {
  await writeZip(join(dir, 'all.zip'), { 'ann.ts': '' });
  expect(await findEntryNames()).toEqual(['all.zip']);
  await writeZip(join(dir, 'all.zip'), { 'exampleann_12345_678901_lease.ts': '' });
  await expect(findEntryNames()).rejects.toThrow("contains a whole class's submissions");
});
