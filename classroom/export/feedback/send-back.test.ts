import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type Entry, fromBuffer, type ZipFile } from 'yauzl';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { parseAssignment } from '../../assignment/assignment.ts';
import { parseRoster } from '../../assignment/roster.ts';
import { CourseClass } from '../../class.ts';
import { writeFiles, writeTarGz, writeZip } from '../../testing/made-archives.ts';
import type { ExportOptions } from '../export.ts';
import type { ArchiveFormat } from '../formats.ts';
import { takeIntoCanvas, takeIntoMoodle, takeIntoOldMoodle } from './testing/take-feedback.ts';

const catalog = readCatalog(courseRoot);
const exercise = 'etcd/lease';
const rules = {
  title: 'Week 1',
  exercises: { [exercise]: 10 },
  due: '2020-11-20T23:59:00Z',
  late: { percentPerDay: 10 },
};
const people = [
  'id,name,email',
  'ada,Ada Abel,ada@x.org',
  'ben,Ben Brandt,ben@x.org',
  'cem,Cem Çetin,',
];
const team = ['id,name,group', 'ada,Ada Abel,Red', 'ben,Ben Brandt,Red', 'cem,Cem Çetin,Blue'];
const moodle = (who: string) => `${who}_assignsubmission_file/lease.ts`;
const worksheet = (...rows: string[]): ExportOptions => {
  const header =
    'Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade),Feedback comments';
  return { into: { path: 'w.csv', bytes: Buffer.from([header, ...rows].join('\n')) } };
};

let root: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'send back '));
  course = await CourseClass.begin(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/** Takes these entries in. Nothing is graded: points by hand stand for that, with a reason that tells whose they are. */
async function enroll(
  roster: readonly string[],
  entries: readonly string[],
  graded = ['ada', 'ben'],
) {
  const dir = join(root, 'in');
  mkdirSync(dir);
  const files = { 'lease.ts': 'export const one = 1;\nexport const two = "<img>";\n' };
  for (const entry of entries)
    if (entry.endsWith('.zip')) await writeZip(join(dir, entry), files);
    else if (entry.endsWith('.tgz')) await writeTarGz(join(dir, entry), files);
    else writeFiles(dir, { [entry]: files['lease.ts'] });
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  await course.enroll(dir, assignment, parseRoster(roster.join('\n'), 'roster.csv'), [], 'teams');
  for (const learner of graded) await give(learner, `for ${learner} alone`);
}

const give = (learner: string, reason: string) =>
  course.override({ learner, exercise, points: 7, reason, latePenalty: true });

async function unzip(data: string | Uint8Array): Promise<[string, Buffer][]> {
  const zip = await promisify<Buffer, ZipFile>(fromBuffer)(Buffer.from(data));
  const entries: Entry[] = [];
  await new Promise((end) => zip.on('entry', (entry) => entries.push(entry)).on('end', end));
  const open = promisify<Entry, NodeJS.ReadableStream>(zip.openReadStream.bind(zip));
  return Promise.all(
    entries.map(async (entry) => [entry.fileName, await buffer(await open(entry))]),
  );
}

async function send(format: ArchiveFormat, options: ExportOptions = {}) {
  const { data, remarks, complete } = await course.exportAs(format, options);
  return { files: await unzip(data), told: remarks.join('\n'), complete };
}

/** What each number gets in Moodle: the heading of the page, and whose reason is in it. */
async function sendToMoodle(options?: ExportOptions) {
  const { files, ...rest } = await send('moodle-feedback', options);
  const got = files.map(([path, page]) => {
    expect(takeIntoOldMoodle(path)).toEqual(takeIntoMoodle(path));
    const [who, file] = takeIntoMoodle(path)!;
    expect([file, path.includes('/')]).toEqual(['feedback.html', false]);
    return [who, ...`${page}`.match(/(?<=<h1>)[^<]+|for \w+ alone/g)!].join(', ');
  });
  return { got: got.sort(), ...rest };
}

describe("Moodle's archive", () => {
  const ada = '7, Ada Abel, for ada alone';
  const ben = '8, Ben Brandt, for ben alone';

  it.each(['_assignsubmission_file/', '_assignsubmission_file_/', '_assignsubmission_file_'])(
    'answers a download with %s, and names who uploaded nothing',
    async (form) => {
      await enroll(people, [`Ada Abel_7${form}lease.ts`, `Ben Brandt_8${form}lease.ts`]);
      const { got, told, complete } = await sendToMoodle();
      expect([got, complete]).toEqual([[ada, ben], true]);
      expect(told).toMatch(/for 2 of 3 students.\nNo file for cem\..*--into worksheet/);
    },
  );

  it('has nothing for work without a grade', async () => {
    await enroll(people, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')], ['ada']);
    const { got, told, complete } = await sendToMoodle({ zeros: true });
    expect([got, complete]).toEqual([[ada], false]);
    expect(told).toContain('No file for ben. Their grade is still pending.');
  });

  it("is not misled by a name that looks like another one's number or a path", async () => {
    const name = '../Ada_8_assignfeedback_file_/Abel';
    const roster = ['id,name,entry', `ada,${name},Ada Abel_7_assignsubmission_file`];
    await enroll(roster, [moodle('Ada Abel_7')], ['ada']);
    expect((await sendToMoodle()).got).toEqual([`7, ${name}, for ada alone`]);
  });

  it('takes other numbers from the worksheet, never from ids', async () => {
    await enroll(people, ['ada.zip', 'ben.zip']);
    await expect(sendToMoodle()).rejects.toThrow("This archive wouldn't contain feedback");
    const ids = { into: { path: 'w.csv', bytes: Buffer.from('Moodle ID,email\n8,ada@x.org') } };
    await expect(sendToMoodle(ids)).rejects.toThrow('not an offline grading worksheet');
    const { got, told, complete } = await sendToMoodle(
      worksheet('Participant 7,Ada Abel,ada@x.org,,10,-,'),
    );
    expect([got, complete]).toEqual([[ada], false]);
    expect(told).toContain(
      'No file for ben, cem. No participant number in the grading worksheet clearly belongs to',
    );
  });

  it('sends nothing to somebody who uploaded for another learner', async () => {
    const roster = [
      'id,name,entry',
      'ada,Ada Abel,',
      'ben,Ben Brandt,Zoe Zorn_9_assignsubmission_file',
    ];
    await enroll(roster, [moodle('Ada Abel_7'), moodle('Zoe Zorn_9')]);
    const { got, told } = await sendToMoodle();
    expect(got).toEqual([ada]);
    expect(told).toContain('No file for ben. Their work was uploaded under a different name.');
  });

  it('gives members of a team their own feedback in their own accounts', async () => {
    await enroll(team, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')]);
    expect((await sendToMoodle()).got).toEqual([ada, ben]);
    expect((await sendToMoodle({ learner: 'ben' })).got).toEqual([ben]);
  });

  it("gives a team's account only what holds for all members, and no participant's number", async () => {
    await enroll(team, [moodle('Red_3'), moodle('Blue_4')], ['ada', 'ben', 'cem']);
    const { got, told, complete } = await sendToMoodle(worksheet('Participant 5,Ada Abel,,,10,-,'));
    expect([got, complete]).toEqual([['4, Cem Çetin, for cem alone'], false]);
    expect(told).toContain('No file for ada, ben. The whole team would see the file');
    for (const learner of ['ada', 'ben']) await give(learner, 'for Red alone');
    expect((await sendToMoodle()).got).toContain('3, Red, for Red alone');
  });

  it('can be made of a class that has not kept its entries', async () => {
    await enroll(people, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')]);
    await course.store.book.setFact('entries', '[]');
    expect((await sendToMoodle()).got).toEqual([ada, ben]);
  });
});

describe("Canvas' archive", () => {
  it("answers each learner's newest file with one of the same kind", async () => {
    const entries = [
      'abelada_11_99_hand-in.zip',
      'abelada_11_500_hand-in-1.zip',
      'abelada_11_501_report.pdf',
      'brandtben_LATE_12_502_lease.ts',
      'cetincem_13_503_link_1_2.tgz',
    ];
    await enroll(people, entries, ['ada', 'ben', 'cem']);
    const { files } = await send('canvas-feedback');
    expect(files.map(([path]) => takeIntoCanvas(path))).toEqual([
      ['11', '500'],
      ['12', '502'],
      ['13', '503'],
    ]);
    const [zip, text, tar] = files.map(([, content]) => content);
    expect(`${await unzip(zip!)}`).toMatch(/^feedback.html,.*for ada alone/s);
    expect(`${text}`).toMatch(/^\/\/ # Week 1: Ben Brandt.*late: a 10%.*for ben alone/s);
    expect(`${gunzipSync(tar!)}`).toMatch(/^feedback.html.*for cem alone/s);
  });

  it('names those without a file there', async () => {
    await enroll(people, ['abelada_11_500_lease.ts', 'brandtben_12_link.html']);
    const { files, told, complete } = await send('canvas-feedback');
    expect([files.length, complete]).toEqual([1, false]);
    expect(told).toMatch(/No file for ben, cem\. Canvas only accepts.*--format mail/);
  });

  it('keeps the form of anonymous grading', async () => {
    await enroll(people, ['anon_12345_500_lease.ts'], ['anon_12345']);
    const { files } = await send('canvas-feedback');
    expect(files.map(([path]) => takeIntoCanvas(path))).toEqual([['12345', '500']]);
  });
});

describe('with lateness, a reason, a comment and an excuse', () => {
  beforeEach(async () => {
    const roster = [
      'id,name,email,submitted',
      'ada,=Ada,ada@x.org,2020-11-21T02:59:00Z',
      'ben,Ben,ben@x.org,',
      'cem,Cem,,',
      'dan,Dan,home@x.org,',
      'eve,Eve,Home@x.org,',
    ];
    await enroll(roster, ['ada/lease.ts'], ['ada']);
    await course.comment({ learner: 'ada', exercise, line: 2, text: 'Why <b>?' });
    await course.excuse({ learner: 'ben', excused: true, reason: 'in hospital' });
  });
  const notes = [
    'Submitted 3.0 hours late: a 10% penalty applies.',
    'etcd/lease: Manually set to 7: for ada alone',
    'etcd/lease, line 2: Why <b>?',
  ];

  it('the list of a mail merge has a line and a file for each address of one learner', async () => {
    const { files, told } = await send('mail');
    const byName = new Map(files);
    expect([...byName.keys()]).toEqual(['feedback-ada.html', 'feedback-ben.html', 'list.csv']);
    expect(parse(byName.get('list.csv')!, { bom: true }).slice(1)).toEqual([
      ['ada@x.org', "'=Ada", 'ada', 'Week 1', '6.3', '10', 'feedback-ada.html', notes.join('\n')],
      ['ben@x.org', 'Ben', 'ben', 'Week 1', 'excused', '10', 'feedback-ben.html', ''],
    ]);
    expect(`${byName.get('feedback-ada.html')}`).toContain('Why &lt;b&gt;?');
    expect(`${files}`).not.toMatch(/hospital|<img>/);
    expect(told).toMatch(/No file for cem\. They have no email.*\nNo file for dan, eve\. /);
  });

  it('the exports tell all but the reason for the excuse', async () => {
    const [table, json, forMoodle, gradescope] = await Promise.all(
      (['csv', 'json', 'moodle', 'gradescope'] as const).map(
        async (format) => `${(await course.exportAs(format, { learner: 'ada' })).data}`,
      ),
    );
    expect(parse(table!)[1]!.slice(-4)).toEqual([notes[0], notes[1], '', notes[2]]);
    expect(JSON.parse(json!).learners[0].lineComments).toEqual([
      { exercise, line: 2, text: 'Why <b>?' },
    ]);
    expect(gradescope).toContain(notes[2]);
    expect(forMoodle).toContain(
      `${notes[0]} <br>${notes[1]} <br>etcd/lease, line 2: Why &lt;b&gt;? <br>`,
    );
    expect([table, json, forMoodle].join()).not.toContain('hospital');
  });

  it("Moodle's worksheet gets them once, however often it is filled", async () => {
    const fill = async (options: ExportOptions) =>
      Buffer.from((await course.exportAs('moodle', options)).data);
    const first = await fill(worksheet('Participant 7,Ada,ada@x.org,,10,-,'));
    expect(`${first}`).toContain('for ada alone');
    await give('ada', 'anew');
    const second = await fill({ into: { path: 'w.csv', bytes: first } });
    expect(`${second}`).toBe(`${first}`.replace('for ada alone', 'anew'));
  });
});
