import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { readCatalog } from '../exercises/catalog.ts';
import { courseRoot } from '../grader/course-root.ts';
import { parseAssignment } from './assignment/assignment.ts';
import { parseRoster } from './assignment/roster.ts';
import { enroll } from './enroll.ts';
import { openFileStore } from './store/file-store.ts';
import { type Files, writeFiles, writeZip } from './testing/write-archives.ts';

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

/** Enrolls the class; gives how each learner stands with the two exercises, and what the teacher is told. */
async function enrollClass(...roster: string[]) {
  const store = openFileStore(join(root, 'out'));
  try {
    const told = await enroll(store, {
      dir,
      catalog,
      trees: join(root, 'out', 'submissions'),
      roster: roster.length > 0 ? parseRoster(roster.join('\n'), 'roster.csv') : null,
      assignment: parseAssignment(JSON.stringify(rules), 'assignment.json', catalog),
    });
    const works = await store.data.works();
    const standing = (await store.data.learners()).map(({ id }) => [
      id,
      ...rules.exercises.map((exercise) =>
        works
          .filter((work) => work.learner === id && work.exercise === exercise)
          .map(({ missing }) => missing ?? 'found')
          .join(', then '),
      ),
    ]);
    return { ...told, standing };
  } finally {
    await store.close();
  }
}

const whole: Files = { 'scheduler/taints-tolerations.ts': '1', 'etcd/lease.ts': '2' };

it('two folders ann and ann-2, of which the roster names the second, are two rows', async () => {
  for (const name of ['ann', 'ann-2']) writeFiles(join(dir, name), whole);
  const { standing } = await enrollClass('id,entry', 'ann,ann-2');
  expect(standing).toEqual([
    ['ann', 'found', 'found'],
    ['ann (ann)', 'found', 'found'],
  ]);
});

it("a teammate's newer note does not take the place of a group's work", async () => {
  writeFiles(join(dir, 'ann'), whole);
  for (const path of Object.keys(whole)) utimesSync(join(dir, 'ann', path), 1000, 1000);
  writeFiles(join(dir, 'ben'), { 'note.txt': 'Ann hands in for both of us' });
  const { standing, notGraded } = await enrollClass('id,group', 'ann,a', 'ben,a');
  expect(standing).toEqual([
    ['ann', 'found', 'found'],
    ['ben', 'found', 'found'],
  ]);
  expect(notGraded).toEqual([]);
});

it('every attempt is kept, also one with only one of the files', async () => {
  const start = (day: number) => `Week 1_ann_attempt_2026-11-0${day}-10-00-00`;
  await writeZip(join(dir, `${start(1)}_all.zip`), whole);
  writeFiles(dir, { [`${start(2)}_lease.ts`]: '3' });
  const { standing } = await enrollClass('id', 'ann');
  expect(standing).toEqual([['ann', 'found, then not-submitted', 'found, then found']]);
});

it('nothing that was handed in counts as nothing: each thing is named, with what to do', async () => {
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
  const { standing, notGraded } = await enrollClass();
  expect(standing).toEqual([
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

it('tells whom the roster does not know and who has nothing, and whose time nobody knows', async () => {
  writeFiles(dir, {
    'exampleann_LATE_77_901_lease.ts': '1',
    'musterben_78_902_lease.ts': '1',
    'doecy_79_903_lease.ts': '1',
  });
  const told = await enrollClass('id,name', '1,Ann Example', '2,Ben Muster', '3,Max Other');
  expect(told).toMatchObject({
    notInRoster: ['79 (doecy_79_903_lease.ts)'],
    noSubmission: ['Max Other (3)'],
    notMatched: [],
  });
  expect(told.notes).toEqual([expect.stringContaining('Ann Example (1) is marked late')]);
});

it('points that were given to an entry by its whole name follow its learner', async () => {
  await writeZip(join(dir, 'exampleann_12345_678901_work.zip'), whole);
  const before = openFileStore(join(root, 'out'));
  const given = { exercise: 'etcd/lease', points: 5, reason: 'by hand' };
  await before.data.adjustments.override({ learner: 'exampleann_12345_678901_work', ...given });
  await before.close();
  const { standing } = await enrollClass();
  const store = openFileStore(join(root, 'out'));
  expect((await store.data.adjustments.overrides()).map(({ learner }) => learner)).toEqual([
    standing[0]![0],
  ]);
  expect(standing[0]![0]).toBe('12345');
  await store.close();
});
