import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Files, writeFiles } from '../../../testing/write-archives.ts';
import { readSubmissionsDir } from '../entry.ts';
import { groupSubmissions } from '../submission.ts';
import { getOwnerId } from './label.ts';
import { labelEntries } from './label-entries.ts';

let dir: string;
beforeEach(() => {
  dir = join(mkdtempSync(join(tmpdir(), 'downloads ')), 'in');
  mkdirSync(dir);
});
afterEach(() => rmSync(join(dir, '..'), { recursive: true, force: true }));

/**
 * Labels the files. Returns each submission as its owners' ids and names, followed by each
 * attempt's files and time.
 */
function summarize(files: Files | readonly string[]) {
  writeFiles(
    dir,
    Array.isArray(files) ? Object.fromEntries(files.map((name) => [name, ''])) : (files as Files),
  );
  const context = { dir, timeZone: 'UTC', exercises: new Set(['mvccstore', 'lease']) };
  const submissions = groupSubmissions(labelEntries(readSubmissionsDir(dir).entries, context));
  return submissions.map(({ owners, attempts }) => [
    owners.map((owner) => `${getOwnerId(owner)} ${owner.name}`).join(' + '),
    ...attempts.map(({ parts, submittedMs, late }) => {
      const time = submittedMs && new Date(submittedMs).toISOString();
      const timeInfo = [time, late === true && 'late'].filter(Boolean).map((text) => ` ${text}`);
      return parts.map(({ file }) => file).join(', ') + timeInfo.join('');
    }),
  ]);
}

describe('Canvas', () => {
  it('detects the student, the LATE mark and the newer of two files', () => {
    expect(
      summarize([
        'exampleann_12345_678901_taints-tolerations.ts',
        'exampleann_12345_678902_mvcc-store.ts',
        'exampleann_12345_678950_taints-tolerations-1.ts',
        'musterben_LATE_12346_678903_my_cluster.zip',
        'doecy_12347_text.html',
      ]),
    ).toEqual([
      ['12347 doecy', 'doecy_12347_text.html'],
      ['12345 exampleann', 'taints-tolerations.ts, mvcc-store.ts', 'taints-tolerations-1.ts'],
      ['12346 musterben', 'my_cluster.zip late'],
    ]);
  });

  it('ignores names that only look similar', () => {
    expect(summarize({ 'lab_3_2_ann/a.ts': '', 'lab_3_2_ben/a.ts': '' })).toEqual([
      ['lab_3_2_ann lab_3_2_ann', ''],
      ['lab_3_2_ben lab_3_2_ben', ''],
    ]);
  });

  it("still recognizes the download if one student's file was saved twice", () => {
    const names = ['ann_11_900_a.ts', 'ann_11_900_a (1).ts', 'ben_LATE_12_901_a.ts'];
    expect(summarize(names)).toContainEqual(['12 ben', 'a.ts late']);
  });

  it('handles anonymous grading', () => {
    expect(summarize(['anon_Ab1x9_678901_a.ts'])).toEqual([['anon_Ab1x9 ', 'a.ts']]);
  });
});

it('labels Moodle folders and single files from a student or a group', () => {
  expect(
    summarize([
      'Ann Example_123456_assignsubmission_file_/a.ts',
      'Ann Example_123456_assignsubmission_onlinetext_/onlinetext.html',
      'Ben Muster_123457_assignsubmission_file_mvcc-store.ts',
      'Group A_17_assignsubmission_file/a.ts',
      'Teilnehmerin_123458_assignsubmission_file/a.ts',
    ]),
  ).toEqual([
    ['Participant 123456 Ann Example', ''],
    ['Participant 123457 Ben Muster', 'mvcc-store.ts'],
    ['Participant 17 Group A', ''],
    ['Participant 123458 ', ''],
  ]);
});

it('reads Gradescope submitters and times from the metadata file', () => {
  const metadata = `---
submission_1:
  :submitters:
  - :name: Ann Example
    :sid: '00123'
    :email: ann@example.edu
  - :name: Ben Muster
    :sid: '00124'
    :email: ben@example.edu
  :created_at: 2026-11-02 02:52:07.938335000 Z
...
---
submission_2:
  :submitters: []
`;
  expect(
    summarize({
      'submission_metadata.yml': metadata,
      'submission_1/a.ts': '',
      'submission_2/a.ts': '',
    }),
  ).toEqual([
    ['00123 Ann Example + 00124 Ben Muster', ' 2026-11-02T02:52:07.938Z'],
    ['submission_2 ', ''],
  ]);
});

it('labels each Blackboard attempt, with the student and time zone from its receipt', () => {
  const start = (time: string) => `Week_1 lab_ann_attempt_2026-11-0${time}`;
  const receipt = (zone: string) =>
    `Name: Ann Example (ann)\nAssignment: Week_1 lab\nDate Submitted: Monday, November 2, 2026 10:11:12 AM ${zone}\n`;
  expect(
    summarize({
      [`${start('2-10-11-12')}.txt`]: receipt('CET'),
      [`${start('2-10-11-12')}_mvcc-store.ts`]: '',
      [`${start('3-10-11-12')}.txt`]: receipt('EST'),
      [`${start('3-10-11-12')}_mvcc_store.ts`]: '',
    }),
  ).toEqual([
    [
      'ann Ann Example',
      `mvcc-store.ts 2026-11-02T09:11:12.000Z`,
      `mvcc_store.ts 2026-11-03T15:11:12.000Z`,
    ],
  ]);
});

it('reads names and logins from Sakai and ILIAS, including several per entry', () => {
  expect(
    summarize([
      'Example, Ann Marie(aexample)/a.ts',
      'Lee, Bo(blee); Doe, Cy(cdoe)/a.ts',
      'Max, Jo(jmax)_Submission attachment(s)_a_b.ts',
      'Group A (0a1b2c3d-0000-1111-2222-0a1b2c3d4e5f)/a.ts',
      'van der Berg_Eve Mary_eberg_6543/a.ts',
      'Example, Zoe (late)/a.ts',
    ]),
  ).toEqual([
    ['aexample Example, Ann Marie', ''],
    ['Example, Zoe (late) Example, Zoe (late)', ''],
    ['Group A Group A', ''],
    ['blee Lee, Bo + cdoe Doe, Cy', ''],
    ['jmax Max, Jo', 'a_b.ts'],
    ['eberg Eve Mary van der Berg', ''],
  ]);
});

it('labels each Brightspace attempt, with the file name from older versions', () => {
  expect(
    summarize([
      '70001-81001 - Ann Example - Nov 28, 2026 900 AM/a.ts',
      '70001-81001 - Ann Example - Nov 29, 2026 1117 PM/a.ts',
      '70002-81001 - N0123 - Ben Muster - 29 November 2026 2317 - my - work.ts',
      'index.html',
    ]),
  ).toEqual([
    ['70001 Ann Example', ' 2026-11-28T09:00:00.000Z', ' 2026-11-29T23:17:00.000Z'],
    ['N0123 Ben Muster', 'my - work.ts 2026-11-29T23:17:00.000Z'],
  ]);
});

it("reads a Brightspace time before a file's suffix, and rejects any other word there", () => {
  const name = '70001-81001 - Ann Example - Nov 28, 2026 900';
  expect(summarize([`${name} PM (1).zip`])).toEqual([
    ['70001 Ann Example', ' 2026-11-28T21:00:00.000Z'],
  ]);
  expect(() => summarize([`${name} abends/a.ts`])).toThrow('unclear what "abends" means');
});

it('rejects a Gradescope time with an unknown zone', () => {
  const metadata =
    'submission_1:\n  :submitters:\n  - :name: Ann\n  :created_at: 2026-11-02 10:00:00 ET';
  expect(() => summarize({ 'submission_metadata.yml': metadata, 'submission_1/a.ts': '' })).toThrow(
    'the time of submission_1 is "2026-11-02 10:00:00 ET"',
  );
});

it('labels single files that are named after a student and an exercise', () => {
  expect(
    summarize(['ann_mvcc-store.ts', 'ann_lease (1).ts', 'lease - Ben Muster.ts', 'cy.ts']),
  ).toEqual([
    ['ann ann', 'lease (1).ts, mvcc-store.ts'],
    ['cy cy', ''],
    ['Ben Muster Ben Muster', 'lease.ts'],
  ]);
});

it("skips files that aren't submissions, but keeps an essay", () => {
  writeFiles(dir, {
    'assignment.json': '',
    'roster.csv': '',
    'grades.xlsx': '',
    'Thumbs.db': '',
    '.DS_Store': '',
    '__MACOSX/a.ts': '',
    'old results/class.db': '',
    'notes.txt': '',
    'ann/a.ts': '',
    'essay.docx': '',
  });
  const { entries, uncertain, skipped } = readSubmissionsDir(dir, [join(dir, 'notes.txt')]);
  expect(entries.map(({ name }) => name)).toEqual(['ann', 'essay.docx']);
  expect(uncertain.map(({ name }) => name)).toEqual(['grades.xlsx', 'roster.csv']);
  expect(skipped).toHaveLength(5);
});
