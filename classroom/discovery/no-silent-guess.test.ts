import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { CourseClass } from '../class.ts';
import { stubOf } from '../intake/find-work/stubs.ts';
import { git, makeRepository, writeZip } from '../testing/made-archives.ts';
import type { GroupMeaning } from './class-submissions.ts';

const catalog = readCatalog(courseRoot);
const stub = stubOf(catalog.find(({ id }) => id === 'etcd/lease')!).text;
const rules = {
  exercises: { 'etcd/lease': 10 },
  due: '2020-11-20T23:59:00Z',
  late: { percentPerDay: 10 },
};
const ada = ['id,name', 'ada,Ada Abel'];

let root: string;
let dir: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'no silent guess '));
  dir = join(root, 'in');
  mkdirSync(dir);
  course = await CourseClass.begin(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/** A path, and the text of the exercise there. An archive with a day of November is packed; without one, it is broken. */
type Upload = readonly [path: string, text: string, day?: number];

async function put(...uploads: readonly Upload[]): Promise<void> {
  for (const [path, text, day] of uploads) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    if (day === undefined) writeFileSync(join(dir, path), text);
    else
      await writeZip(
        join(dir, path),
        { 'etcd/lease.ts': text },
        {},
        new Date(Date.UTC(2020, 10, day)),
      );
  }
}

function enroll(roster = ada, groups?: GroupMeaning) {
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  return course.enroll(dir, assignment, parseRoster(roster.join('\n'), 'roster.csv'), [], groups);
}

/** For each learner of the roster the text that counts, or why none does. */
async function listCounting(): Promise<string[]> {
  const { rows } = await course.gradebook();
  const cells = rows.filter(({ learner }) => learner.inRoster).map((row) => row.cells[0]!);
  return Promise.all(
    cells.map(({ held, job, status }) =>
      held ? 'asked' : job ? course.readHandedIn(job) : status,
    ),
  );
}

const listAsked = async () => (await course.gradebook()).questions.map(({ about }) => about);
const moodle = 'Ada Abel_7_assignsubmission_file';

describe('of several uploads', () => {
  it.each<[string, ...Upload[]]>([
    [
      'versions of Teams',
      ['ada/W/Version 2/a.zip', 'old', 19],
      ['ada/W/Version 10/a.zip', 'new', 17],
    ],
    [
      'versions of loose files',
      ['ada/Version 1/lease.ts', 'old'],
      ['ada/Version 2/lease.ts', 'new'],
    ],
    [
      'a file after an archive',
      ['ada/Revision 1/a.zip', 'old', 17],
      ['ada/Revision 2/lease.ts', 'new'],
    ],
    ['a folder of Moodle', [`${moodle}/a.zip`, 'old', 17], [`${moodle}/a (1).zip`, 'new', 19]],
    [
      'a flat download of Moodle',
      [`${moodle}_a.zip`, 'old', 17],
      [`${moodle}_a_final.zip`, 'new', 19],
    ],
    [
      'folders with dates',
      ['ada/2020-11-17/a.zip', 'old', 17],
      ['ada/2020-11-19/a.zip', 'new', 19],
    ],
    [
      'numbered files of Canvas',
      ['abelada_1_8_a.zip', 'old', 19],
      ['abelada_1_9_a-1.zip', 'new', 17],
    ],
    ['a broken first one', ['ada/Version 1/a.zip', 'x'], ['ada/Version 2/a.zip', 'new', 17]],
    ['a stub after work', ['ada/a.zip', 'new', 17], ['ada/a (1).zip', stub, 19]],
    ['equal ones', ['ada/a.zip', 'new', 17], ['ada/lease.ts', 'new']],
    ['a backup', ['ada/etcd/lease.ts', 'new'], ['ada/old/etcd/lease.ts', 'old']],
  ])('the newest counts: %s', async (_, ...uploads) => {
    await put(...uploads);
    await enroll();
    expect([await listCounting(), await listAsked()]).toEqual([['new'], []]);
  });

  it.each<[string, ...Upload[]]>([
    ['a file beside the archive', ['ada/a.zip', '1', 17], ['ada/lease.ts', '2']],
    ['a file beside the entry', ['ada.zip', '1', 17], ['ada/lease.ts', '2']],
    ['archives of one time', ['ada/a.zip', '1', 17], ['ada/a (1).zip', '2', 17]],
    ['names against times', ['ada/a.zip', '1', 19], ['ada/a (1).zip', '2', 17]],
    ['unlike folders', ['ada/mine/a.zip', '1', 17], ['ada/ben/a.zip', '2', 19]],
    ['unpacked archives', ['ada/a/etcd/lease.ts', '1'], ['ada/a (1)/etcd/lease.ts', '2']],
    ['a copy of the file', ['ada/etcd/lease.ts', '1'], ['ada/etcd/lease (1).ts', '2']],
    ['a file that is left out', ['ada/lease.ts', '1'], ['ada/lease.txt', 'export class Lessor {}']],
    ['an archive that is not opened', ['ada/a.zip', '1', 17], ['ada/a.rar', 'x']],
    ['a second entry', ['ada.zip', '1', 17], ['ada (1).zip', '2', 19]],
    ['a folder of stragglers', ['ada.zip', '1', 17], ['More/Abel, Ada.zip', '2', 19]],
  ])('nobody guesses: %s', async (_, ...uploads) => {
    await put(...uploads);
    await enroll();
    expect(await listCounting()).toEqual(['asked']);
  });

  it('an older one does not stand in for a broken one', async () => {
    await put(['ada/Version 1/a.zip', 'old', 17], ['ada/Version 2/a.zip', 'x']);
    const { notGraded } = await enroll();
    expect(await listCounting()).toEqual(['not-gradable']);
    expect(notGraded[0]!.text).toContain('Version 2/a.zip');
  });

  it('a document beside them can be the exercise that they lack', async () => {
    await put(['ada/a.zip', 'old', 17], ['ada/a (1).zip', 'new', 19], ['ada/watch.pdf', 'x']);
    const both = JSON.stringify({ exercises: ['etcd/lease', 'etcd/watch'] });
    await course.enroll(dir, parseAssignment(both, 'a.json', catalog), null);
    const { rows } = await course.gradebook();
    expect(rows[0]!.cells.map(({ status }) => status)).toEqual(['waiting', 'not-gradable']);
  });

  it('the one that the teacher chooses counts, until another one comes', async () => {
    await put(['ada/a.zip', 'packed', 17], ['ada/lease.ts', 'loose']);
    const { questions } = await enroll();
    expect(questions[0]!.text).toContain('1 is "ada/a.zip", 2 is "ada/lease.ts"');
    await course.chooseAttempt({ learner: 'ada', attempt: 2, reason: '' });
    await enroll();
    expect([await listCounting(), await listAsked()]).toEqual([['loose'], []]);
    await put(['ada/a (1).zip', 'third', 18]);
    await enroll();
    expect(await listCounting()).toEqual(['asked']);
  });
});

describe('the groups of a roster', () => {
  const roster = ['id,Group', 'ada,A', 'ben,A', 'cem,A'];

  it('share one work, but who has only that of others waits', async () => {
    await put(['ada/a.zip', 'ours', 17], ['ben/a.zip', 'ours', 19]);
    await enroll(roster);
    expect(await listCounting()).toEqual(['ours', 'ours', 'asked']);
    await enroll(roster, 'teams');
    expect([await listCounting(), await listAsked()]).toEqual([['ours', 'ours', 'ours'], []]);
  });

  it('are teams without a question if most learners are in none', async () => {
    await put(['ada/a.zip', 'ours', 17]);
    await enroll('id,group ada,A ben,A cem, dan, eva,'.split(' '));
    expect([(await listCounting())[1], await listAsked()]).toEqual(['ours', []]);
  });

  it.each([
    ['the entries bear their names', ['Red', 'Blue']],
    ['three of them have each handed in once', ['ada', 'cem', 'eva']],
  ])('are teams without a question if %s', async (_, entries) => {
    await put(...entries.map((name): Upload => [`${name}/a.zip`, name, 17]));
    await enroll('id,group ada,Red ben,Red cem,Blue dan,Blue eva,Tan fay,Tan'.split(' '));
    expect([(await listCounting())[1], await listAsked()]).toEqual([entries[0], []]);
  });

  it.each([
    ['sections', ['hers', 'his', 'not-submitted']],
    ['teams', ['his', 'his', 'his']],
  ] as const)('are asked about where their work differs, and stay %s', async (answer, counting) => {
    await put(['ada/a.zip', 'hers', 17], ['ben/a.zip', 'his', 19]);
    await enroll(roster);
    expect(await listCounting()).toEqual(['asked', 'asked', 'asked']);
    expect(readFileSync(await course.report(0), 'utf8')).toMatch(
      /Questions for you.*--groups teams/s,
    );
    expect((await course.exportAs('json', {})).complete).toBe(false);
    await enroll(roster, answer);
    await enroll(roster);
    expect([await listCounting(), await listAsked()]).toEqual([counting, []]);
  });
});

describe('a name', () => {
  const percentOff = async () => (await course.gradebook()).rows[0]!.percentOff;

  it.each([
    'ada/Revision 1 - Late/a.zip',
    'ada/a_LATE.zip',
    'ada/LateSubmission/a.zip',
    'ada/Verspätete Abgabe/a.zip',
    'ada/en retard/a.zip',
    'ada/迟交作业/a.zip',
    'ada/지각/a.zip',
  ])('makes work late, whatever the time inside: %s', async (path) => {
    await put([path, '1', 17]);
    await enroll();
    expect([await percentOff(), await listAsked()]).toEqual([10, ['time']]);
    await enroll(['id,submitted', 'ada,2020-11-22T09:00:00Z']);
    expect([await percentOff(), await listAsked()]).toEqual([20, []]);
  });

  it('of a note makes work late', async () => {
    await put(['ada/a.zip', '1', 17], ['ada/LATE.txt', '']);
    await enroll();
    expect(await percentOff()).toBe(10);
  });

  it.each<[Upload, ...Upload[]]>([
    [['ada/template/latest.zip', '1', 17]],
    [['ada/not late/a.zip', '1', 17]],
    [['Ada Tarde/a.zip', '1', 17]],
    [['ada/Revision 1 - On time/a.zip', '1', 25]],
    [
      ['ada/Revision 1 - On time/a.zip', '1', 17],
      ['ada/Revision 2 - Late/a.zip', '1', 17],
    ],
  ])('does not make work late: %s', async (...uploads) => {
    await put(...uploads);
    await enroll(['id,name', 'ada,Ada Tarde']);
    expect([await listCounting(), await percentOff(), await listAsked()]).toEqual([['1'], 0, []]);
  });

  // The file systems of macOS take only UTF-8.
  it.runIf(process.platform === 'linux')('that is not UTF-8 is read, at any depth', async () => {
    const rename = (from: string, latin1: string) =>
      renameSync(
        join(dir, from),
        Buffer.concat([Buffer.from(`${dir}/`), Buffer.from(latin1, 'latin1')]),
      );
    await put(['a.zip', 'zhang', 17], ['b/sub/a.zip', 'müller', 17]);
    rename('a.zip', '10254700431-\xd5\xc5\xc8\xfd.zip');
    rename('b/sub', 'b/L\x94sung');
    rename('b', 'J\x81rgen M\x81ller');
    const date = '2020-11-17T00:00:00Z';
    makeRepository(join(dir, 'c'), { 'lease.ts': 'clone' }, date);
    rename('c', 'Ren\xe9 Roux');
    makeRepository(join(root, 'repository'), { 'lease.ts': 'bundle' }, date);
    git(join(root, 'repository'), date, 'bundle', 'create', join(dir, 'd'), 'HEAD');
    rename('d', 'Zo\xeb Zorn.bundle');
    const { notes } = await enroll([
      'id,name',
      '10254700431,张三',
      'jm,Jürgen Müller',
      'rr,René Roux',
      'zz,Zoë Zorn',
    ]);
    expect(await listCounting()).toEqual(['zhang', 'müller', 'clone', 'bundle']);
    expect(notes.join()).toContain('"10254700431-张三.zip" (GBK)');
  });
});

describe('points by hand for late work', () => {
  const given = { learner: 'ada', exercise: 'etcd/lease', points: 6.5, reason: 'style' };
  const read = async () => [
    (await course.gradebook()).rows[0]!.total,
    (await course.exportAs('github', { learner: 'ada' })).data,
  ];
  beforeEach(async () => {
    await put(['ada/lease.ts', '1']);
    await enroll(['id,submitted', 'ada,2020-11-22T09:00:00Z']);
  });

  it('take the penalty', async () => {
    await course.override(given);
    expect(await read()).toEqual([5.2, expect.stringContaining('20% late penalty applies')]);
  });

  it('are final where the teacher says so', async () => {
    await course.override({ ...given, latePenalty: false });
    expect(await read()).toEqual([6.5, expect.stringContaining('the penalty is waived for')]);
  });
});
