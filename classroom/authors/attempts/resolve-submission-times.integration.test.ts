import { mkdirSync, mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { fillOutOption } from '../../inputs/common/out-option.ts';
import { createRepository, writeFiles, writeZip } from '../../testing/write-archives.ts';

const catalog = readCatalog(courseRoot);
const due = '2026-11-29T23:59:00+01:00';
const rules = { exercises: { 'etcd/lease': 10 }, due, late: { percentPerDay: 10 } };

let root: string;
let dir: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'times '));
  dir = join(root, 'in');
  mkdirSync(dir);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/**
 * Enrolls the class. Returns each student's late penalty in percent, and the messages for the
 * teacher.
 */
async function enroll(...roster: string[]) {
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  try {
    await course.enroll(
      dir,
      assignment,
      roster.length > 0 ? parseRoster(roster.join('\n'), 'roster.csv') : null,
    );
    const grades = await course.gradebook();
    const { rows } = grades;
    const notes = course.listTimeWarnings(grades);
    const { remarks } = await course.exportAs('csv', {});
    return { penalties: rows.map(({ percentOff }) => percentOff), notes, remarks };
  } finally {
    await course.close();
  }
}

function setTime(path: string, isoTime: string): void {
  utimesSync(join(dir, path), new Date(isoTime), new Date(isoTime));
}

it("doesn't penalize a late file time in a folder, and reports the time as unknown", async () => {
  writeFiles(dir, { 'ann/lease.ts': '1', 'ben/lease.ts': '2' });
  setTime('ann/lease.ts', '2026-11-28T10:00:00Z');
  setTime('ben/lease.ts', '2026-12-05T10:00:00Z');
  const { penalties, notes, remarks } = await enroll();
  expect(penalties).toEqual([0, 0]);
  expect(notes).toEqual([
    expect.stringMatching(/Submission time unknown.*: ben\. .*class attempt ben --submitted/),
  ]);
  expect(remarks).toContain(fillOutOption(notes[0]!, join(root, 'out')));
});

it('penalizes late roster, platform and archive times, and reports the archive time as uncertain', async () => {
  writeFiles(dir, {
    'ann/lease.ts': '1',
    '7-8 - Ben Muster - Nov 30, 2026 1201 AM/lease.ts': '2',
    '9-8 - Cy Doe - Nov 29, 2026 1158 PM/lease.ts': '3',
  });
  await writeZip(join(dir, 'dan.zip'), { 'lease.ts': '4' }, {}, new Date('2026-12-01T10:00:00Z'));
  const roster = [
    'id,name,submitted',
    'ann,,2026-12-01T10:00:00Z',
    'b,Ben Muster,',
    'c,Cy Doe,',
    'dan,,',
  ];
  const { penalties, notes } = await enroll(...roster);
  expect(penalties).toEqual([20, 10, 0, 20]);
  expect(notes).toEqual([expect.stringMatching(/^Late based only on file times.*: dan\./)]);
});

it('forgets a time that was removed from the roster', async () => {
  writeFiles(dir, { 'ann/lease.ts': '1' });
  await writeZip(join(dir, 'ben.zip'), { 'lease.ts': '2' }, {}, new Date('2026-12-01T10:00:00Z'));
  setTime('ben.zip', '2026-12-02T10:00:00Z');
  expect((await enroll('id,submitted', 'ann,', 'ben,2026-11-28T10:00:00Z')).penalties).toEqual([
    0, 0,
  ]);
  expect((await enroll('id,submitted', 'ann,', 'ben,')).penalties).toEqual([0, 20]);
});

describe('a class saved by a version that treated all file times as submission times', () => {
  /** Overwrites the stored submission times. */
  async function storeTimes(times: Readonly<Record<string, string>>): Promise<void> {
    const course = await CourseClass.open(join(root, 'out'), catalog);
    const { data } = course.store;
    const getTime = (learner: string) => Date.parse(times[learner]!);
    await data.enroll(
      (await data.learners()).map((learner) => ({ ...learner, submittedMs: getTime(learner.id) })),
      (await data.works()).map((work) => ({ ...work, submittedMs: getTime(work.learner) })),
    );
    await course.close();
  }

  beforeEach(async () => {
    writeFiles(dir, { 'ann/lease.ts': '1', 'ben/lease.ts': '2' });
    await enroll();
    for (const name of ['ann', 'ben']) setTime(`${name}/lease.ts`, '2026-12-20T10:00:00Z');
  });

  it('keeps the stored times after a copy, as long as the work is unchanged', async () => {
    await storeTimes({ ann: '2026-11-28T10:00:00Z', ben: '2026-12-01T10:00:00Z' });
    expect(await enroll()).toMatchObject({
      penalties: [0, 20],
      notes: [expect.stringMatching(/^Late based only on file times.*: ben\./)],
    });
    writeFiles(dir, { 'ben/lease.ts': '3' });
    expect((await enroll()).penalties).toEqual([0, 0]);
  });

  it('prefers the commit time of the graded files to a stored time', async () => {
    createRepository(join(dir, 'ben'), {}, '2026-11-28T10:00:00Z');
    await storeTimes({ ann: '2026-11-28T10:00:00Z', ben: '2026-12-01T10:00:00Z' });
    expect((await enroll()).penalties).toEqual([0, 0]);
  });

  it('drops the penalties if every stored time came from a copy', async () => {
    await storeTimes({ ann: '2026-12-20T10:00:00Z', ben: '2026-12-20T10:00:00Z' });
    expect(await enroll()).toMatchObject({
      penalties: [0, 0],
      notes: [expect.stringMatching(/ann, ben/)],
    });
  });
});
