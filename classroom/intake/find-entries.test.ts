import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { writeFiles, writeZip } from '../testing/made-archives.ts';
import { findEntries } from './find-entries.ts';

let dir: string;
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'entries '));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

/** Names of the entries, where a roster knows some of them. */
const namesIn = async (...learners: string[]) => {
  const find = ({ stem }: { stem: string }) => learners.find((learner) => learner === stem);
  const clues = {
    hasRoster: true,
    findLearner: find,
    isGeneric: () => false,
    isWorkspacePart: () => false,
  };
  return (await findEntries(dir, [], clues)).flatMap(({ entries }) =>
    entries.map(({ name }) => name),
  );
};

it('looks into the one folder that a download was unpacked to', async () => {
  writeFiles(dir, { 'export/submission_metadata.yml': '', 'export/submission_1/a.ts': '' });
  expect(await namesIn()).toEqual(['submission_1']);
});

it("does not take the only learner's folder for a download", async () => {
  writeFiles(dir, { 'ann/etcd/lease.ts': '', 'ann/scheduler/taints-tolerations.ts': '' });
  expect(await namesIn()).toEqual(['ann']);
});

it.each([
  ['Sakai', 'Week 1/Example, Ann(aexample)/Submission attachment(s)/a.ts'],
  ['Brightspace', 'Week 1 Download/7-8 - Ann Example - Nov 29, 2026 1117 PM/a.ts'],
  ['Moodle, in two folders', 'Downloads/Week 1/Ann Example_7_assignsubmission_file/a.ts'],
])('finds the entries below the folder for an assignment: %s', async (_, path) => {
  writeFiles(dir, { [path]: '' });
  expect(await namesIn()).toEqual([path.split('/').at(path.startsWith('Downloads') ? 2 : 1)]);
});

it('finds learners of the roster in any folder that is no learner itself', async () => {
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
  const found = await namesIn('ann', 'ben', 'cy', 'dan');
  expect(found).toEqual(['zed', 'cy', 'dan', 'ann', 'ben']);
});

it.each(['cy', 'Cy Doe_7_assignsubmission_file'])(
  'gives nobody what somebody else calls by their name, beside %s',
  async (entry) => {
    writeFiles(dir, { [`${entry}/a.ts`]: '', 'zed/ann/a.ts': '', 'zed/ben/a.ts': '' });
    expect(await namesIn('ann', 'ben', 'cy')).toEqual([entry, 'zed'].toSorted());
  },
);

it('does not choose between two folders with work of the same learners', async () => {
  for (const path of ['new/ann', 'new/ben', 'old/ann', 'old/ben'])
    writeFiles(join(dir, path), { 'a.ts': '' });
  await expect(namesIn('ann', 'ben')).rejects.toThrow(/new and .*old contain work from ann/);
});

it('asks for a download to be unpacked, but not for the only archive of a learner', async () => {
  await writeZip(join(dir, 'all.zip'), { 'ann.ts': '' });
  expect(await namesIn()).toEqual(['all.zip']);
  await writeZip(join(dir, 'all.zip'), { 'exampleann_12345_678901_lease.ts': '' });
  await expect(namesIn()).rejects.toThrow("contains a whole class's submissions");
});
