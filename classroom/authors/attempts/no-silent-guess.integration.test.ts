// Checks that ambiguous submissions raise a question for the teacher instead of being guessed at.
import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { createRepository, git, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { GroupMeaning } from './class-submissions.ts';

const catalog = readCatalog(courseRoot);
const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;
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
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/**
 * A path and the exercise's content. With a day in November, it's written as a zip from that day.
 * Otherwise it's written as is, so a `.zip` is corrupt.
 */
type Upload = readonly [path: string, text: string, day?: number];

async function writeUploads(...uploads: readonly Upload[]): Promise<void> {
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

/** Returns each roster student's graded file content, or the reason why there is none. */
async function listGraded(): Promise<string[]> {
  const { rows } = await course.gradebook();
  const cells = rows.filter(({ learner }) => learner.inRoster).map((row) => row.cells[0]!);
  return Promise.all(
    cells.map(({ held, job, status }) =>
      held ? 'asked' : job ? course.readSubmittedFile(job) : status,
    ),
  );
}

const listQuestionTopics = async () =>
  (await course.gradebook()).questions.map(({ about }) => about);
const moodle = 'Ada Abel_7_assignsubmission_file';

describe('a student with several uploads', () => {
  it.each<[string, ...Upload[]]>([
    [
      'Microsoft Teams versions',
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
    ['a Moodle folder', [`${moodle}/a.zip`, 'old', 17], [`${moodle}/a (1).zip`, 'new', 19]],
    [
      'a flat Moodle download',
      [`${moodle}_a.zip`, 'old', 17],
      [`${moodle}_a_final.zip`, 'new', 19],
    ],
    [
      'folders with dates',
      ['ada/2020-11-17/a.zip', 'old', 17],
      ['ada/2020-11-19/a.zip', 'new', 19],
    ],
    ['numbered Canvas files', ['abelada_1_8_a.zip', 'old', 19], ['abelada_1_9_a-1.zip', 'new', 17]],
    ['a corrupt first upload', ['ada/Version 1/a.zip', 'x'], ['ada/Version 2/a.zip', 'new', 17]],
    ['a stub after work', ['ada/a.zip', 'new', 17], ['ada/a (1).zip', stub, 19]],
    ['identical uploads', ['ada/a.zip', 'new', 17], ['ada/lease.ts', 'new']],
    ['a backup', ['ada/etcd/lease.ts', 'new'], ['ada/old/etcd/lease.ts', 'old']],
  ])('is graded on the newest: %s', async (_, ...uploads) => {
    await writeUploads(...uploads);
    await enroll();
    expect([await listGraded(), await listQuestionTopics()]).toEqual([['new'], []]);
  });

  it.each<[string, ...Upload[]]>([
    ['a file next to the archive', ['ada/a.zip', '1', 17], ['ada/lease.ts', '2']],
    ['a folder next to the archive', ['ada.zip', '1', 17], ['ada/lease.ts', '2']],
    ['archives with the same time', ['ada/a.zip', '1', 17], ['ada/a (1).zip', '2', 17]],
    ['names that contradict the times', ['ada/a.zip', '1', 19], ['ada/a (1).zip', '2', 17]],
    ['unrelated folder names', ['ada/mine/a.zip', '1', 17], ['ada/ben/a.zip', '2', 19]],
    ['unpacked archives', ['ada/a/etcd/lease.ts', '1'], ['ada/a (1)/etcd/lease.ts', '2']],
    ['a copy of the file', ['ada/etcd/lease.ts', '1'], ['ada/etcd/lease (1).ts', '2']],
    ['a skipped file', ['ada/lease.ts', '1'], ['ada/lease.txt', 'export class Lessor {}']],
    ['an unsupported archive', ['ada/a.zip', '1', 17], ['ada/a.rar', 'x']],
    ['a second entry', ['ada.zip', '1', 17], ['ada (1).zip', '2', 19]],
    ['a folder of extra submissions', ['ada.zip', '1', 17], ['More/Abel, Ada.zip', '2', 19]],
  ])('raises a question if the newest is unclear: %s', async (_, ...uploads) => {
    await writeUploads(...uploads);
    await enroll();
    expect(await listGraded()).toEqual(['asked']);
  });

  it("isn't graded on an older upload when the newest is corrupt", async () => {
    await writeUploads(['ada/Version 1/a.zip', 'old', 17], ['ada/Version 2/a.zip', 'x']);
    const { notGraded } = await enroll();
    expect(await listGraded()).toEqual(['not-gradable']);
    expect(notGraded[0]!.text).toContain('Version 2/a.zip');
  });

  it('has a missing exercise marked not gradable if a document might contain it', async () => {
    await writeUploads(
      ['ada/a.zip', 'old', 17],
      ['ada/a (1).zip', 'new', 19],
      ['ada/watch.pdf', 'x'],
    );
    const both = JSON.stringify({ exercises: ['etcd/lease', 'etcd/watch'] });
    await course.enroll(dir, parseAssignment(both, 'a.json', catalog), null);
    const { rows } = await course.gradebook();
    expect(rows[0]!.cells.map(({ status }) => status)).toEqual(['waiting', 'not-gradable']);
  });

  it('is graded on the upload that the teacher chooses, until a new one arrives', async () => {
    await writeUploads(['ada/a.zip', 'packed', 17], ['ada/lease.ts', 'loose']);
    const { questions } = await enroll();
    expect(questions[0]!.text).toContain('1 is "ada/a.zip", 2 is "ada/lease.ts"');
    await course.chooseAttempt({ learner: 'ada', attempt: 2, reason: '' });
    await enroll();
    expect([await listGraded(), await listQuestionTopics()]).toEqual([['loose'], []]);
    await writeUploads(['ada/a (1).zip', 'third', 18]);
    await enroll();
    expect(await listGraded()).toEqual(['asked']);
  });
});

describe('roster groups', () => {
  const roster = ['id,Group', 'ada,A', 'ben,A', 'cem,A'];

  it('share even identical work only after an answer', async () => {
    await writeUploads(['ada/a.zip', 'ours', 17], ['ben/a.zip', 'ours', 19]);
    await enroll(roster);
    expect(await listGraded()).toEqual(['asked', 'asked', 'asked']);
    await enroll(roster, 'teams');
    expect([await listGraded(), await listQuestionTopics()]).toEqual([
      ['ours', 'ours', 'ours'],
      [],
    ]);
  });

  it('raise a question even if most students have no group', async () => {
    await writeUploads(['ada/a.zip', 'ours', 17]);
    await enroll('id,group ada,A ben,A cem, dan, eva,'.split(' '));
    expect([(await listGraded())[1], await listQuestionTopics()]).toEqual(['asked', ['groups']]);
  });

  it.each([
    ['count as teams if the entries are named after them', ['Red', 'Blue'], ['Red', []]],
    ['raise a question although each submitted once', ['ada', 'cem', 'eva'], ['asked', ['groups']]],
  ])('%s', async (_, entries, expected) => {
    await writeUploads(...entries.map((name): Upload => [`${name}/a.zip`, name, 17]));
    await enroll('id,group ada,Red ben,Red cem,Blue dan,Blue eva,Tan fay,Tan'.split(' '));
    expect([(await listGraded())[1], await listQuestionTopics()]).toEqual(expected);
  });

  it.each([
    ['sections', ['hers', 'his', 'not-submitted']],
    ['teams', ['his', 'his', 'his']],
  ] as const)(
    'raise a question if members\' work differs, and remember the answer "%s"',
    async (answer, expected) => {
      await writeUploads(['ada/a.zip', 'hers', 17], ['ben/a.zip', 'his', 19]);
      await enroll(roster);
      expect(await listGraded()).toEqual(['asked', 'asked', 'asked']);
      expect(readFileSync(await course.report(0), 'utf8')).toMatch(
        /Questions for you.*--groups teams/s,
      );
      expect((await course.exportAs('json', {})).complete).toBe(false);
      await enroll(roster, answer);
      await enroll(roster);
      expect([await listGraded(), await listQuestionTopics()]).toEqual([expected, []]);
    },
  );
});

describe('a file or folder name', () => {
  const getPercentOff = async () => (await course.gradebook()).rows[0]!.percentOff;

  it.each([
    'ada/Revision 1 - Late/a.zip',
    'ada/a_LATE.zip',
    'ada/LateSubmission/a.zip',
    'ada/Verspätete Abgabe/a.zip',
    'ada/en retard/a.zip',
    'ada/迟交作业/a.zip',
    'ada/지각/a.zip',
  ])('marks work as late regardless of the file times: %s', async (path) => {
    await writeUploads([path, '1', 17]);
    await enroll();
    expect([await getPercentOff(), await listQuestionTopics()]).toEqual([10, ['time']]);
    await enroll(['id,submitted', 'ada,2020-11-22T09:00:00Z']);
    expect([await getPercentOff(), await listQuestionTopics()]).toEqual([20, []]);
  });

  it("marks work as late if it's a note such as LATE.txt", async () => {
    await writeUploads(['ada/a.zip', '1', 17], ['ada/LATE.txt', '']);
    await enroll();
    expect(await getPercentOff()).toBe(10);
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
  ])("doesn't mark work as late: %s", async (...uploads) => {
    await writeUploads(...uploads);
    await enroll(['id,name', 'ada,Ada Tarde']);
    expect([await listGraded(), await getPercentOff(), await listQuestionTopics()]).toEqual([
      ['1'],
      0,
      [],
    ]);
  });

  // macOS file systems only allow UTF-8 names.
  it.runIf(process.platform === 'linux')("that isn't UTF-8 is decoded at any depth", async () => {
    const rename = (from: string, latin1: string) =>
      renameSync(
        join(dir, from),
        Buffer.concat([Buffer.from(`${dir}/`), Buffer.from(latin1, 'latin1')]),
      );
    await writeUploads(['a.zip', 'zhang', 17], ['b/sub/a.zip', 'müller', 17]);
    rename('a.zip', '10254700431-\xd5\xc5\xc8\xfd.zip');
    rename('b/sub', 'b/L\x94sung');
    rename('b', 'J\x81rgen M\x81ller');
    const date = '2020-11-17T00:00:00Z';
    createRepository(join(dir, 'c'), { 'lease.ts': 'clone' }, date);
    rename('c', 'Ren\xe9 Roux');
    createRepository(join(root, 'repository'), { 'lease.ts': 'bundle' }, date);
    git(join(root, 'repository'), date, 'bundle', 'create', join(dir, 'd'), 'HEAD');
    rename('d', 'Zo\xeb Zorn.bundle');
    const { notes } = await enroll([
      'id,name',
      '10254700431,张三',
      'jm,Jürgen Müller',
      'rr,René Roux',
      'zz,Zoë Zorn',
    ]);
    expect(await listGraded()).toEqual(['zhang', 'müller', 'clone', 'bundle']);
    expect(notes.join()).toContain('"10254700431-张三.zip" (GBK)');
  });
});

describe('manual points for late work', () => {
  const override = { learner: 'ada', exercise: 'etcd/lease', points: 6.5, reason: 'style' };
  const readTotalAndSummary = async () => [
    (await course.gradebook()).rows[0]!.total,
    (await course.exportAs('github', { learner: 'ada' })).data,
  ];
  beforeEach(async () => {
    await writeUploads(['ada/lease.ts', '1']);
    await enroll(['id,submitted', 'ada,2020-11-22T09:00:00Z']);
  });

  it('get the late penalty by default', async () => {
    await course.override(override);
    expect(await readTotalAndSummary()).toEqual([
      5.2,
      expect.stringContaining('20% late penalty applies'),
    ]);
  });

  it('are final if the teacher waives the penalty', async () => {
    await course.override({ ...override, latePenalty: false });
    expect(await readTotalAndSummary()).toEqual([
      6.5,
      expect.stringContaining('the penalty is waived for'),
    ]);
  });
});
