import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseAssignment } from '../inputs/assignment/assignment.ts';
import { parseRoster } from '../inputs/assignment/roster.ts';
import { openFileStore } from '../store/file-store.ts';
import { type Files, writeFiles, writeZip } from '../testing/write-archives.ts';
import { enroll } from './enroll.ts';

const catalog = readCatalog(courseRoot);
const rules = {
  exercises: ['scheduler/taints-tolerations', 'etcd/lease'],
  due: '2026-11-02T00:00:00Z',
  late: { percentPerDay: 10 },
};

let root: string;
let dir: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'enrolled '));
  dir = join(root, 'in');
  mkdirSync(dir);
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

/**
 * Enrolls the class. Returns the findings, and each learner's submission status for the two
 * exercises.
 */
async function enrollClass(...roster: string[]) {
  const store = openFileStore(join(root, 'out'));
  try {
    const result = await enroll(store, {
      dir,
      catalog,
      trees: join(root, 'out', 'submissions'),
      roster: roster.length > 0 ? parseRoster(roster.join('\n'), 'roster.csv') : null,
      assignment: parseAssignment(JSON.stringify(rules), 'assignment.json', catalog),
    });
    const works = await store.data.works();
    const statuses = (await store.data.learners()).map(({ id }) => [
      id,
      ...rules.exercises.map((exercise) =>
        works
          .filter((work) => work.learner === id && work.exercise === exercise)
          .map(({ missing }) => missing ?? 'found')
          .join(', then '),
      ),
    ]);
    return { ...result, statuses };
  } finally {
    await store.close();
  }
}

const allFiles: Files = { 'scheduler/taints-tolerations.ts': '1', 'etcd/lease.ts': '2' };

it('keeps ann and ann-2 as separate learners when the roster assigns ann-2 to ann', async () => {
  for (const name of ['ann', 'ann-2']) writeFiles(join(dir, name), allFiles);
  const { statuses } = await enrollClass('id,entry', 'ann,ann-2');
  expect(statuses).toEqual([
    ['ann', 'found', 'found'],
    ['ann (ann)', 'found', 'found'],
  ]);
});

it("doesn't replace a group's work with a teammate's newer note", async () => {
  writeFiles(join(dir, 'ann'), allFiles);
  for (const path of Object.keys(allFiles)) utimesSync(join(dir, 'ann', path), 1000, 1000);
  writeFiles(join(dir, 'ben'), { 'note.txt': 'Ann hands in for both of us' });
  const { statuses, notGraded } = await enrollClass('id,group', 'ann,a', 'ben,a');
  expect(statuses).toEqual([
    ['ann', 'found', 'found'],
    ['ben', 'found', 'found'],
  ]);
  expect(notGraded).toEqual([]);
});

it('keeps every attempt, even one with only some of the files', async () => {
  const start = (day: number) => `Week 1_ann_attempt_2026-11-0${day}-10-00-00`;
  await writeZip(join(dir, `${start(1)}_all.zip`), allFiles);
  writeFiles(dir, { [`${start(2)}_lease.ts`]: '3' });
  const { statuses } = await enrollClass('id', 'ann');
  expect(statuses).toEqual([['ann', 'found, then not-submitted', 'found, then found']]);
});

it("reports every submission that can't be graded, and how to fix it", async () => {
  writeFiles(dir, {
    'ann/etcd/lease.ts': '1',
    'ann/my-week.ts': '2',
    'ben/essay.docx': 'x',
    'cy/a/lease.ts': '1',
    'cy/b/lease.ts': '2',
    'dan/etcd/lease.ts': '1',
    'dan/scheduler.rar': 'x',
    'eve.7z': 'x',
    'fay/etcd/lease.ts': '1',
  });
  mkdirSync(join(dir, 'gus'));
  writeFileSync(join(dir, 'hal.zip'), '');
  const { statuses, notGraded } = await enrollClass();
  expect(statuses).toEqual([
    ['ann', 'not-gradable', 'found'],
    ['ben', 'not-gradable', 'not-gradable'],
    ['cy', 'not-submitted', 'not-gradable'],
    ['dan', 'not-gradable', 'found'],
    ['eve', 'not-gradable', 'not-gradable'],
    ['fay', 'not-submitted', 'found'],
    ['gus', 'not-submitted', 'not-submitted'],
    ['hal', 'not-gradable', 'not-gradable'],
  ]);
  expect(notGraded.map(({ text }) => text)).toMatchInlineSnapshot(`
    [
      "ann: "my-week.ts" doesn't match any known exercise, and scheduler/taints-tolerations is missing. If it's the missing work, rename it to scheduler/taints-tolerations.ts.",
      "ben: It contains no TypeScript, only "essay.docx".",
      "cy: etcd/lease could be "a/lease.ts" or "b/lease.ts". Move the wrong ones elsewhere. If "cy" contains several students' work, run the command on that folder.",
      "dan: "scheduler.rar" was left out: this kind of archive isn't supported. Unpack it in place, or repack it as .zip.",
      "eve.7z: It can't be read: this kind of archive isn't supported. Unpack it in place, or repack it as .zip.",
      "hal.zip: It can't be read: it's empty, possibly from an interrupted upload.",
    ]
  `);
});

it('reports learners missing from the roster, and missing submissions', async () => {
  writeFiles(dir, {
    'exampleann_LATE_77_901_lease.ts': '1',
    'musterben_78_902_lease.ts': '1',
    'doecy_79_903_lease.ts': '1',
  });
  const result = await enrollClass('id,name', '1,Ann Example', '2,Ben Muster', '3,Max Other');
  expect(result).toMatchObject({
    notInRoster: ['79 (doecy_79_903_lease.ts)'],
    noSubmission: ['Max Other (3)'],
    notMatched: [],
  });
});

it("moves an override saved under an entry's full name to that entry's learner", async () => {
  await writeZip(join(dir, 'exampleann_12345_678901_work.zip'), allFiles);
  const before = openFileStore(join(root, 'out'));
  const override = { exercise: 'etcd/lease', points: 5, reason: 'by hand' };
  await before.data.adjustments.append('overrides', {
    learner: 'exampleann_12345_678901_work',
    ...override,
  });
  await before.close();
  const { statuses } = await enrollClass();
  const store = openFileStore(join(root, 'out'));
  expect((await store.data.adjustments.list('overrides')).map(({ learner }) => learner)).toEqual([
    statuses[0]![0],
  ]);
  expect(statuses[0]![0]).toBe('12345');
  await store.close();
});
