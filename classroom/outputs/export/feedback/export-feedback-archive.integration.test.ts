import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { parse } from 'csv-parse/sync';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot } from '../../../../grader/course-root.ts';
import { CourseClass } from '../../../commands/class.ts';
import { parseAssignment } from '../../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../../inputs/assignment/roster.ts';
import { openFileStore } from '../../../store/file-store.ts';
import { unzip } from '../../../testing/independent-readers.ts';
import { writeFiles, writeTarGz, writeZip } from '../../../testing/write-archives.ts';
import type { ExportOptions } from '../export.ts';
import type { ArchiveFormat } from '../formats.ts';
import {
  importFeedbackIntoCanvas,
  importFeedbackIntoMoodle,
  importFeedbackIntoOldMoodle,
} from './testing/import-feedback.ts';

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
const moodle = (participant: string) => `${participant}_assignsubmission_file/lease.ts`;
const worksheet = (...rows: string[]): ExportOptions => {
  const header =
    'Identifier,Full name,Email address,Grade,Maximum Grade,Last modified (grade),Feedback comments';
  return { into: { path: 'w.csv', bytes: Buffer.from([header, ...rows].join('\n')) } };
};

let root: string;
let course: CourseClass;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'send back '));
  course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
});
afterEach(async () => {
  await course.close();
  rmSync(root, { recursive: true, force: true });
});

/**
 * Enrolls these entries. Instead of grading them, sets manual points with a reason that identifies
 * the student.
 */
async function enroll(
  roster: readonly string[],
  entries: readonly string[],
  graded = ['ada', 'ben'],
) {
  const dir = join(root, 'in');
  mkdirSync(dir);
  const files = { 'lease.ts': 'export const one = 1;\nexport const two = "<img>";\n' };
  for (const entry of entries) {
    if (entry.endsWith('.zip')) await writeZip(join(dir, entry), files);
    else if (entry.endsWith('.tgz')) await writeTarGz(join(dir, entry), files);
    else writeFiles(dir, { [entry]: files['lease.ts'] });
  }
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  await course.enroll(dir, assignment, parseRoster(roster.join('\n'), 'roster.csv'), [], 'teams');
  for (const learner of graded) await overridePoints(learner, `for ${learner} alone`);
}

const overridePoints = (learner: string, reason: string) =>
  course.override({ learner, exercise, points: 7, reason, latePenalty: true });

async function send(format: ArchiveFormat, options: ExportOptions = {}) {
  const { data, remarks, complete } = await course.exportAs(format, options);
  return { files: await unzip(data), messages: remarks.join('\n'), complete };
}

/** Exports for Moodle. Returns the participant number, page heading and reason in each file. */
async function sendToMoodle(options?: ExportOptions) {
  const { files, ...rest } = await send('moodle-feedback', options);
  const received = files.map(([path, page]) => {
    expect(importFeedbackIntoOldMoodle(path)).toEqual(importFeedbackIntoMoodle(path));
    const [participant, file] = importFeedbackIntoMoodle(path)!;
    expect([file, path.includes('/')]).toEqual(['feedback.html', false]);
    return [participant, ...`${page}`.match(/(?<=<h1>)[^<]+|for \w+ alone/g)!].join(', ');
  });
  return { received: received.sort(), ...rest };
}

describe('the Moodle feedback archive', () => {
  const ada = '7, Ada Abel, for ada alone';
  const ben = '8, Ben Brandt, for ben alone';

  it.each(['_assignsubmission_file/', '_assignsubmission_file_/', '_assignsubmission_file_'])(
    'matches a download with %s, and lists the students who uploaded nothing',
    async (suffix) => {
      await enroll(people, [`Ada Abel_7${suffix}lease.ts`, `Ben Brandt_8${suffix}lease.ts`]);
      const { received, messages, complete } = await sendToMoodle();
      expect([received, complete]).toEqual([[ada, ben], true]);
      expect(messages).toMatch(/for 2 of 3 students.\nNo file for cem\..*--into worksheet/);
    },
  );

  it('leaves out ungraded work', async () => {
    await enroll(people, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')], ['ada']);
    const { received, messages, complete } = await sendToMoodle({ zeros: true });
    expect([received, complete]).toEqual([[ada], false]);
    expect(messages).toContain('No file for ben. Their grade is still pending.');
  });

  it("isn't fooled by a name that looks like another participant's number or a path", async () => {
    const name = '../Ada_8_assignfeedback_file_/Abel';
    const roster = ['id,name,entry', `ada,${name},Ada Abel_7_assignsubmission_file`];
    await enroll(roster, [moodle('Ada Abel_7')], ['ada']);
    expect((await sendToMoodle()).received).toEqual([`7, ${name}, for ada alone`]);
  });

  it('takes missing participant numbers from the worksheet, never from user ids', async () => {
    await enroll(people, ['ada.zip', 'ben.zip']);
    await expect(sendToMoodle()).rejects.toThrow("This archive wouldn't contain feedback");
    const ids = { into: { path: 'w.csv', bytes: Buffer.from('Moodle ID,email\n8,ada@x.org') } };
    await expect(sendToMoodle(ids)).rejects.toThrow('not an offline grading worksheet');
    const { received, messages, complete } = await sendToMoodle(
      worksheet('Participant 7,Ada Abel,ada@x.org,,10,-,'),
    );
    expect([received, complete]).toEqual([[ada], false]);
    expect(messages).toContain(
      'No file for ben, cem. No participant number in the grading worksheet clearly belongs to',
    );
  });

  it('sends nothing to someone who uploaded for another student', async () => {
    const roster = [
      'id,name,entry',
      'ada,Ada Abel,',
      'ben,Ben Brandt,Zoe Zorn_9_assignsubmission_file',
    ];
    await enroll(roster, [moodle('Ada Abel_7'), moodle('Zoe Zorn_9')]);
    const { received, messages } = await sendToMoodle();
    expect(received).toEqual([ada]);
    expect(messages).toContain('No file for ben. Their work was uploaded under a different name.');
  });

  it('sends each team member their own feedback if they have their own account', async () => {
    await enroll(team, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')]);
    expect((await sendToMoodle()).received).toEqual([ada, ben]);
    expect((await sendToMoodle({ learner: 'ben' })).received).toEqual([ben]);
  });

  it('sends a team account only feedback shared by all members, and ignores participant numbers', async () => {
    await enroll(team, [moodle('Red_3'), moodle('Blue_4')], ['ada', 'ben', 'cem']);
    const { received, messages, complete } = await sendToMoodle(
      worksheet('Participant 5,Ada Abel,,,10,-,'),
    );
    expect([received, complete]).toEqual([['4, Cem Çetin, for cem alone'], false]);
    expect(messages).toContain('No file for ada, ben. The whole team would see the file');
    for (const learner of ['ada', 'ben']) await overridePoints(learner, 'for Red alone');
    expect((await sendToMoodle()).received).toContain('3, Red, for Red alone');
  });

  it('works for a class that has no stored entry names', async () => {
    await enroll(people, [moodle('Ada Abel_7'), moodle('Ben Brandt_8')]);
    const { tables, close } = openFileStore(course.out);
    await tables.run("delete from facts where name = 'entries'").finally(close);
    expect((await sendToMoodle()).received).toEqual([ada, ben]);
  });
});

describe('the Canvas feedback archive', () => {
  it("matches the type of each student's newest file", async () => {
    const entries = [
      'abelada_11_99_hand-in.zip',
      'abelada_11_500_hand-in-1.zip',
      'abelada_11_501_report.pdf',
      'brandtben_LATE_12_502_lease.ts',
      'cetincem_13_503_link_1_2.tgz',
    ];
    await enroll(people, entries, ['ada', 'ben', 'cem']);
    const { files } = await send('canvas-feedback');
    expect(files.map(([path]) => importFeedbackIntoCanvas(path))).toEqual([
      ['11', '500'],
      ['12', '502'],
      ['13', '503'],
    ]);
    const [zip, text, tar] = files.map(([, content]) => content);
    expect(`${await unzip(zip!)}`).toMatch(/^feedback.html,.*for ada alone/s);
    expect(`${text}`).toMatch(/^\/\/ # Week 1: Ben Brandt.*late: a 10%.*for ben alone/s);
    expect(`${gunzipSync(tar!)}`).toMatch(/^feedback.html.*for cem alone/s);
  });

  it('lists the students who have no file on Canvas', async () => {
    await enroll(people, ['abelada_11_500_lease.ts', 'brandtben_12_link.html']);
    const { files, messages, complete } = await send('canvas-feedback');
    expect([files.length, complete]).toEqual([1, false]);
    expect(messages).toMatch(/No file for ben, cem\. Canvas only accepts.*--format mail/);
  });

  it('keeps the file name format for anonymous grading', async () => {
    await enroll(people, ['anon_12345_500_lease.ts'], ['anon_12345']);
    const { files } = await send('canvas-feedback');
    expect(files.map(([path]) => importFeedbackIntoCanvas(path))).toEqual([['12345', '500']]);
  });
});

describe('a class with a late penalty, an override, a comment and an excuse', () => {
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
    'Submitted 3 hours late: a 10% penalty applies.',
    'etcd/lease: Manually set to 7: for ada alone',
    'etcd/lease, line 2: Why <b>?',
  ];

  it('has a mail merge row and file for each student with a unique address', async () => {
    const { files, messages } = await send('mail');
    const byName = new Map(files);
    expect([...byName.keys()]).toEqual(['feedback-ada.html', 'feedback-ben.html', 'list.csv']);
    expect(parse(byName.get('list.csv')!, { bom: true }).slice(1)).toEqual([
      ['ada@x.org', "'=Ada", 'ada', 'Week 1', '6.3', '10', 'feedback-ada.html', notes.join('\n')],
      ['ben@x.org', 'Ben', 'ben', 'Week 1', 'excused', '10', 'feedback-ben.html', ''],
    ]);
    expect(`${byName.get('feedback-ada.html')}`).toContain('Why &lt;b&gt;?');
    expect(`${files}`).not.toMatch(/hospital|<img>/);
    expect(messages).toMatch(/No file for cem\. They have no email.*\nNo file for dan, eve\. /);
  });

  it('exports every note except the reason for the excuse', async () => {
    const [table, json, forMoodle, gradescope] = await Promise.all(
      (['csv', 'json', 'moodle', 'gradescope'] as const).map(
        async (format) => `${(await course.exportAs(format, { learner: 'ada' })).data}`,
      ),
    );
    expect(parse(table!)[1]!.slice(-5, -1)).toEqual([notes[0], notes[1], '', notes[2]]);
    expect(JSON.parse(json!).learners[0].lineComments).toEqual([
      { exercise, line: 2, text: 'Why <b>?' },
    ]);
    expect(gradescope).toContain(notes[2]);
    expect(forMoodle).toContain(
      `${notes[0]} <br>${notes[1]} <br>etcd/lease, line 2: Why &lt;b&gt;? <br>`,
    );
    expect([table, json, forMoodle].join()).not.toContain('hospital');
  });

  it("doesn't duplicate the notes when a Moodle worksheet is filled in again", async () => {
    const fill = async (options: ExportOptions) =>
      Buffer.from((await course.exportAs('moodle', options)).data);
    const first = await fill(worksheet('Participant 7,Ada,ada@x.org,,10,-,'));
    expect(`${first}`).toContain('for ada alone');
    await overridePoints('ada', 'anew');
    const second = await fill({ into: { path: 'w.csv', bytes: first } });
    expect(`${second}`).toBe(`${first}`.replace('for ada alone', 'anew'));
  });
});
