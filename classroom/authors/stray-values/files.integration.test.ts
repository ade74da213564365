import { copyFileSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { splitCases } from '../../../test/support/nightly.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import {
  buildWorkbook,
  links,
  textCell,
  worksheet,
} from '../../inputs/tables/testing/build-workbook.ts';
import { writeFiles, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import { findExerciseFiles } from '../attempts/find-exercise-files.ts';
import { listLatePenalties } from '../attempts/grade-issues.ts';
import { resolveSubmissionTimes } from '../attempts/resolve-submission-times.ts';
import { discoverSubmissions } from '../read-class/discover-submissions.ts';
import { listFindings } from '../read-class/findings.ts';
import { readSubmittedFields } from './read-fields.ts';

const catalog = readCatalog(courseRoot);
const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;
const root = mkdtempSync(join(tmpdir(), 'unread '));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const roster = parseRoster(
  'id,name,email\naabel,Ada Abel,aabel@uni.example\nbberg,Ben Berg,bberg@uni.example\nccruz,Cora Cruz,ccruz@uni.example',
  'roster.csv',
);
const berlin = { due: '2020-12-13T23:59:59', timeZone: 'Europe/Berlin' };
const withoutCora = { 'aabel/lease.ts': 'a', 'bberg/lease.ts': 'b' };
const allSubmitted = { ...withoutCora, 'ccruz/lease.ts': 'c' };

/**
 * Imports a class and returns an outcome each for Ada, Ben and Cora: `asked`, `excused`, `nothing`,
 * or the graded file and its penalty. All files are dated before the deadline.
 */
async function importClass(
  files: Record<string, string>,
  answers = {},
  rules: object = berlin,
  zip = '',
  authorAnswers: [string, string][] = [],
) {
  const dir = mkdtempSync(join(root, 'in'));
  const trees = join(root, 'trees');
  writeFiles(dir, files);
  if (zip) copyFileSync(zip, join(dir, basename(zip)));
  const time = new Date('2020-12-10T12:00:00Z');
  for (const path of readdirSync(dir, { recursive: true }))
    utimesSync(join(dir, String(path)), time, time);
  const json = { exercises: ['etcd/lease'], late: { percentPerDay: 10 }, ...rules };
  const assignment = parseAssignment(JSON.stringify(json), 'a.json', catalog);
  const input = { dir, trees, roster, catalog, timeZone: assignment.clockZone };
  const discovered = await discoverSubmissions(
    { ...input, answers: new Answers(answers), authorAnswers },
    assignment,
  );
  const submissions = resolveSubmissionTimes(discovered, assignment);
  const findings = listFindings(submissions, assignment);
  const counts = submissions.learners.map((learner) => {
    const last = learner.attempts.at(-1);
    if (findings.questions.some(({ learners }) => learners.includes(learner.person.id)))
      return 'asked';
    if (learner.person.excused || !last) return learner.person.excused ? 'excused' : 'nothing';
    const found = findExerciseFiles(last, ['etcd/lease']).get('etcd/lease')!;
    if ('missing' in found) return found.missing;
    const text = [...Object.entries(files)].findLast(
      ([path]) => path.endsWith(found.file) && path.includes(last.name),
    )?.[1];
    const percentOff = listLatePenalties(learner, assignment).at(-1);
    return `${text === stub ? 'stub' : String(text).at(-1)}${percentOff ? ` -${percentOff}` : ''}`;
  });
  const asked = findings.questions.map(({ text, remedy }) => `${text}\n${remedy}`).join('\n');
  return { counts, asked, notes: findings.notes.join('\n') };
}

/** Cora is two days late, and the others are on time. */
const times = ['2020-12-11 10:00:00', '2020-12-12 10:00:00', '2020-12-15 10:00:00'];
const ids = roster.map(({ id }) => id);
type PerLearner<T> = (id: string, time: string, learner: { name: string }) => T;
const mapRoster = <T>(build: PerLearner<T>) =>
  roster.map((one, at) => build(one.id, times[at]!, one));
const filesPerLearner = (build: PerLearner<[string, string]>) =>
  Object.fromEntries(mapRoster(build));
const lines = (header: string, build: PerLearner<string>) =>
  [header, ...mapRoster(build)].join('\n');
const epoch = (time: string) => Date.parse(`${time.replace(' ', 'T')}+01:00`) / 1000;

describe('an unparsed time', () => {
  it.each([
    ['.stamp=submitted', filesPerLearner((id, time) => [`${id}/.stamp`, `${time}+0100`])],
    [
      'info.json: wann=submitted',
      filesPerLearner((id, time) => [`${id}/.meta/info.json`, `{"wann":${epoch(time)}}`]),
    ],
    [
      '*.txt: Received=submitted',
      filesPerLearner((id, time) => [`${id}.txt`, `Course: 7\nReceived: ${time}`]),
    ],
    [
      'list.csv: Zeit=submitted',
      {
        'list.csv': lines(
          'Vorname;Name;Zeit',
          (_, time, { name }) => `${name.replace(' ', ';')};${time}`,
        ),
      },
    ],
    ['list.csv: column 2=submitted', { 'list.csv': lines('', (id, time) => `${id},${time}`) }],
    ['handin.log=submitted', { 'handin.log': lines('', (id, time) => `${time} ${id} 412 bytes`) }],
    [
      'all.json: at=submitted',
      { 'all.json': JSON.stringify(ids.map((login, at) => ({ user: { login }, at: times[at] }))) },
    ],
    [
      'all.xml: at=submitted',
      { 'all.xml': lines('<all>', (id, time) => `<one><at>${time}</at><by>${id}</by></one>`) },
    ],
    [
      'index.html: When=submitted',
      {
        'index.html': lines('<table><tr><th>Who<th>When', (id, time) => `<tr><td>${id}<td>${time}`),
      },
    ],
    [
      'list.csv: Lateness (H:M:S)=late',
      { 'list.csv': 'id,Lateness (H:M:S)\naabel,00:00:00\nccruz,34:00:01' },
    ],
    ['info.yml: late_days=late', { 'ccruz/info.yml': 'late_days: 2' }],
  ])('raises a question and applies after the answer %s', async (answer, sideFiles) => {
    const before = await importClass({ ...allSubmitted, ...sideFiles });
    expect(before.counts).toEqual(['a', 'b', 'asked']);
    expect(before.asked).toContain(answer);
    const [subject, meaning] = answer.split('=') as [string, string];
    const answered = await importClass({ ...allSubmitted, ...sideFiles }, { [subject]: meaning });
    expect(answered.counts).toEqual(['a', 'b', 'c -20']);
    const ignored = await importClass({ ...allSubmitted, ...sideFiles }, { [subject]: 'ignore' });
    expect(ignored.counts).toEqual(['a', 'b', 'c']);
  });

  it.each(['_2020-12-15-10-00-00', ' 20201215_1000', '-1608022800', ' 15.12.2020 10.00'])(
    'is found in a folder name: %s',
    async (suffix) => {
      const files = { ...withoutCora, [`ccruz${suffix}/lease.ts`]: 'c' };
      expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
      expect((await importClass(files, { 'names of files': 'submitted' })).counts[2]).toBe('c -20');
    },
  );

  const late = { ...allSubmitted, 'ccruz/timestamp.txt': '2020-12-15T09:00:00Z' };
  it("can be a student's own deadline", async () => {
    const files = {
      ...late,
      'ccruz/meta.json': '{"users":[{"assignment":{"due_date":"2020-12-14T23:59:00+01:00"}}]}',
    };
    expect((await importClass(files)).counts[2]).toBe('asked');
    expect((await importClass(files, { 'meta.json: due_date': 'extension' })).counts[2]).toBe(
      'c -10',
    );
  });

  it.each(['I got an extension until Wednesday.', 'Extension granted: 2 days'])(
    'can be an extension described in words: %s',
    async (text) => {
      expect((await importClass({ ...late, 'ccruz/note.txt': text })).counts[2]).toBe('asked');
      expect((await importClass({ ...allSubmitted, 'ccruz/note.txt': text })).counts[2]).toBe('c');
    },
  );

  it("can be an extension that only a document's name reveals", async () => {
    const files = { ...late, 'ccruz/extension-approved.pdf': '%PDF\0' };
    expect((await importClass(files)).counts[2]).toBe('asked');
  });

  it("isn't applied if it has no time of day", async () => {
    const files = {
      ...allSubmitted,
      'list.csv': 'id,Submitted\naabel,2020-12-11\nccruz,2020-12-15',
    };
    expect((await importClass(files, { 'list.csv: Submitted': 'submitted' })).counts).toEqual([
      'a',
      'b',
      'asked',
    ]);
  });

  it('applies after an answer, even if its label looks irrelevant', async () => {
    const files = { ...allSubmitted, 'list.csv': `id,Exam\nccruz,${times[2]}` };
    expect((await importClass(files, { 'list.csv: Exam': 'submitted' })).counts[2]).toBe('c -20');
  });

  it('is ignored when the answer for "*" is "ignore"', async () => {
    const files = { ...allSubmitted, 'ccruz/.stamp': times[2]! };
    expect((await importClass(files, { '*': 'ignore' })).counts).toEqual(['a', 'b', 'c']);
  });

  it("rejects an answer that isn't one of the choices", async () => {
    const files = { ...allSubmitted, 'ccruz/.stamp': times[2]! };
    await expect(importClass(files, { '.stamp': 'sumbitted' })).rejects.toThrow(
      '"sumbitted" isn\'t a valid answer',
    );
  });
});

describe('a time zone abbreviation', () => {
  const receipt = (zone: string) => ({
    'W_ccruz_attempt_2020-12-13-20-00-00_lease.ts': 'c',
    'W_ccruz_attempt_2020-12-13-20-00-00.txt': `Name: Cora Cruz (ccruz)\nDate Submitted: Sunday, December 13, 2020 8:00:00 PM ${zone}`,
  });
  it.each([
    ['CST', 'Asia/Shanghai', 'c'],
    ['CST', 'America/Chicago', 'c'],
    ['CST', 'America/New_York', 'c'],
    ['GMT+08:00', 'Europe/Berlin', 'c'],
    ['PST', 'America/New_York', 'c'],
    ['PST', 'America/Halifax', 'asked'],
    ['CST', 'Europe/Berlin', 'asked'],
    ['BRT', 'Europe/Berlin', 'asked'],
  ])('%s for a class in %s: %s', async (zone, timeZone, counts) => {
    expect((await importClass(receipt(zone), {}, { ...berlin, timeZone })).counts[2]).toBe(counts);
  });

  it("is resolved by the teacher's answer", async () => {
    expect((await importClass(receipt('CST'), { CST: '+08:00' })).counts[2]).toBe('c');
    expect((await importClass(receipt('CST'), { CST: 'America/Chicago' })).counts[2]).toBe('c -10');
    expect((await importClass(receipt('BRT'), { BRT: '-05:00' })).counts[2]).toBe('c -10');
    await expect(importClass(receipt('CST'), { CST: 'China' })).rejects.toThrow(
      '"China" isn\'t a known time zone',
    );
  });
});

describe('a zero', () => {
  it.each([
    ['names in hand-ins', { 'aabel/hand-in.txt': 'From: Ada Abel and Cora Cruz' }],
    ['names in hand-ins', { 'aabel/package.json': '{ "contributors": ["Cora Cruz"] }' }],
    ['names in hand-ins', { 'aabel/partner.txt': 'ccruz' }],
    ['names in hand-ins', { 'aabel/README.md': '# Lease\n\nWritten with Cruz, Cora.' }],
    ['names in hand-ins', { 'aabel/lease.ts': '// Authors: aabel, ccruz@uni.example\na' }],
    ['names in hand-ins', { 'aabel/Report Ada Abel, Cora Cruz.pdf': '%PDF\0' }],
    ['pairs.txt: names', { 'pairs.txt': 'Ada & Cora\nBen' }],
    ['teams.csv: names', { 'teams.csv': 'Team,First,Second\nred,aabel,ccruz' }],
    ['teams.csv: names', { 'teams.csv': 'id,team\naabel,red\nbberg,blue\nccruz,red' }],
    [
      'teams.json: names',
      {
        'teams.json':
          '[{"team":"red","members":["aabel","ccruz"]},{"team":"blue","members":["bberg"]}]',
      },
    ],
  ])('is held when the student is named together with another: %s, %o', async (_, sideFiles) => {
    const files = { ...withoutCora, ...sideFiles };
    expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
    const answer = async (text: string) =>
      (await importClass(files, {}, berlin, '', [['aabel', text]])).counts;
    expect(await answer('named')).toEqual(['a', 'b', 'a']);
    expect(await answer('aabel')).toEqual(['a', 'b', 'nothing']);
    expect((await importClass(files, { '*': 'ignore' })).counts).toEqual(['a', 'b', 'nothing']);
  });

  it.each([
    ['*.docx', { 'ccruz/My solution.docx': 'PK\0' }],
    ['*.md', { 'ccruz/README.md': '```ts\nexport class Lessor {}\n```' }],
    ['*.txt', { 'ccruz/link.txt': 'https://example.org/my-work' }],
    ['*.ts', { 'ccruz/try.ts': 'const mine = 1;' }],
  ])('for a stub is held when there is also a %s file', async (subject, sideFiles) => {
    const files = { ...withoutCora, 'ccruz/lease.ts': stub, ...sideFiles };
    expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await importClass(files, { [subject]: 'ignore' })).counts).toEqual(['a', 'b', 'stub']);
  });

  it("is held when text was typed into Moodle's online form", async () => {
    const { counts } = await importClass({
      ...withoutCora,
      'Cora Cruz_7_assignsubmission_file/lease.ts': stub,
      'Cora Cruz_7_assignsubmission_onlinetext/onlinetext.html': '<p>export class Lessor {}</p>',
    });
    expect(counts).toEqual(['a', 'b', 'asked']);
  });

  it.each([
    ['withdrawn', 'excused', 'excused'],
    ['Submitted for grading', 'ignore', 'nothing'],
  ])('is held when a list has the status "%s"', async (status, meaning, counts) => {
    const files = { ...withoutCora, 'list.csv': `id,Stand\nccruz,${status}` };
    expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await importClass(files, { 'list.csv: Stand': meaning })).counts[2]).toBe(counts);
  });

  it('stands when the only other file is one that everyone submits', async () => {
    const reports = filesPerLearner((id) => [`${id}/report-${id}.pdf`, '%PDF\0']);
    const { counts, notes } = await importClass({
      ...allSubmitted,
      'ccruz/lease.ts': stub,
      ...reports,
    });
    expect(counts).toEqual(['a', 'b', 'stub']);
    expect(notes).toContain('Unused in the submissions: report-*.pdf (3).');
  });
});

it.each([
  [{ 'ccruz_9_lease.ts': 'x', 'ccruz_10_lease.ts': 'c' }],
  [{ 'ccruz/9/lease.ts': 'x', 'ccruz/10/lease.ts': 'c' }],
])('one answer resolves numbered uploads: %o', async (uploads) => {
  const { counts, asked } = await importClass({ ...withoutCora, ...uploads });
  expect([counts[2], asked]).toEqual(['asked', expect.stringMatching(/1 is "\D*9.*2 is "\D*10/)]);
  const answered = await importClass(
    { ...withoutCora, ...uploads },
    { 'numbers in names': 'attempts' },
  );
  expect(answered.counts[2]).toBe('c');
});

it.each([
  [2, 'c'],
  [1, 'asked'],
  [0, 'asked'],
])(
  'when a platform marks upload %i of two as active, the outcome is %s',
  async (number, counts) => {
    const uploads = { 'ccruz/1/lease.ts': 'x', 'ccruz/2/lease.ts': 'c' };
    const files = {
      ...withoutCora,
      ...uploads,
      'ccruz/settings.json': `{"active_version":${number}}`,
    };
    expect((await importClass(files, { 'numbers in names': 'attempts' })).counts[2]).toBe(counts);
  },
);

it.each([
  ['late.txt', 'ccruz', allSubmitted, 'late', 'c -10'],
  ['excused.txt', 'Cora Cruz', allSubmitted, 'excused', 'excused'],
  ['office.txt', 'Cora Cruz is in hospital', withoutCora, 'excused', 'excused'],
])(
  'the list %s holds the grade of the student it names',
  async (name, text, work, meaning, counts) => {
    const files = { ...work, [name]: text };
    expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await importClass(files, { [name]: meaning })).counts).toEqual(['a', 'b', counts]);
  },
);

it.each([
  ['c', 'NOTES.md', '- [ ] week 2 (due 2020-12-20 23:59)'],
  ['c', 'pod.yaml', 'creationTimestamp: "2020-12-20T10:00:00Z"'],
  ['c', 'answers.md', '2. The update is delayed.\nRetry delay: 5 seconds'],
  ['asked', 'README.txt', 'Submitted: 2020-12-20 10:00'],
  ['asked', 'note.txt', 'Received 2020-12-20 10:00'],
])("the outcome is %s when a student's archive contains %s", async (counts, name, text) => {
  const zip = join(mkdtempSync(join(root, 'zip')), 'ccruz.zip');
  await writeZip(zip, { 'lease.ts': 'c', [name]: text }, {}, new Date(2020, 11, 10));
  const { asked } = await importClass(withoutCora, {}, berlin, zip);
  expect(asked.includes(name)).toBe(counts === 'asked');
});

it.each([
  ['a.log', '2020-12-11T10:00:00Z started\n'.repeat(8000)],
  ['a.csv', `a,b\n${'1,2\n'.repeat(60_000)}`],
  ['a.json', JSON.stringify(Array(60_000).fill(1))],
  ['a.yml', 'a: &a\n  b: *a\n  c: 1'],
])("searches only a limited part of a student's %s", (name, text) => {
  const fields = readSubmittedFields({ name, text });
  expect(fields.length).toBe(name === 'a.yml' ? 1 : 170);
});

it('a list of extensions holds a late grade, whatever its wording', async () => {
  const late = { 'ccruz/at.txt': times[2]!, 'extensions.txt': 'Cora Cruz: until Friday' };
  const { counts, asked } = await importClass(
    { ...allSubmitted, ...late },
    { 'at.txt': 'submitted' },
  );
  expect([counts[2], asked]).toEqual(['asked', expect.stringContaining('class extend')]);
});

it('a list of days can grant an extension', async () => {
  const late = { 'ccruz/at.txt': times[2]!, 'more.csv': 'id,days\nccruz,1' };
  const answers = { 'at.txt': 'submitted', 'more.csv: days': 'extension' };
  expect((await importClass({ ...allSubmitted, ...late }, answers)).counts).toEqual([
    'a',
    'b',
    'c -10',
  ]);
});

describe("a teacher's notes next to the submissions", () => {
  const late = { ...allSubmitted, 'ccruz/timestamp.txt': '2020-12-15T09:00:00Z' };

  it.each([
    'Cora has an extension until 16 December.',
    'Ben: asked about the exam\ncora gets 2 more days',
    'Extension for Cruz until 2020-12-16 12:00',
  ])('can grant an extension without a full name: %j', async (text) => {
    const files = { ...late, 'todo.txt': text };
    expect((await importClass(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await importClass(files, { 'todo.txt': 'extension' })).counts).toEqual(['a', 'b', 'c']);
  });

  it("aren't applied when one sentence is about several students", async () => {
    const files = { ...late, 'todo.txt': 'Ben gets 3 more days, and Cora one' };
    const { counts, asked } = await importClass(files, { 'todo.txt': 'extension' });
    expect([counts[2], asked]).toEqual(['asked', expect.stringContaining('class extend')]);
  });

  it('can be a cell comment in a workbook', async () => {
    const rows = ['id', ...ids].map((id, at) => textCell(`A${at + 1}`, id));
    const path = join(mkdtempSync(join(root, 'workbook')), 'list.xlsx');
    const parts = {
      '_rels/s0.xml.rels': links(['comments', 'notes.xml']),
      'notes.xml': '<comments><comment ref="A4"><t>Extension: 2 days</t></comment></comments>',
    };
    writeFileSync(path, buildWorkbook({ A: worksheet(rows) }, parts));
    expect((await importClass(late, {}, berlin, path)).counts).toEqual(['a', 'b', 'asked']);
  });

  it('can be a remark in a list of all students', async () => {
    const list = 'id,Remark\naabel,\nbberg,\nccruz,in hospital';
    expect((await importClass({ ...late, 'list.csv': list })).counts).toEqual(['a', 'b', 'asked']);
  });
});

it.each([
  ['notes.txt', 'Klausur 10.02.2021 09:00'],
  ['plan.txt', 'Exam on 2021-02-10 10:00'],
  ['plan.txt', 'Dentist: 2020-12-22'],
  ['ideas.md', '2021-01-11 14:00'],
])("a student's %s can contain %j without raising a question", async (name, text) => {
  const everyone = filesPerLearner((id) => [
    `${id}/NOTES.md`,
    `${id} wants to finish by 2021-01-0${id.length}`,
  ]);
  const { counts } = await importClass({ ...allSubmitted, ...everyone, [`ccruz/${name}`]: text });
  expect(counts).toEqual(['a', 'b', 'c']);
});

it("reports a teacher's files as unused instead of treating them as students", async () => {
  const { counts, notes } = await importClass({
    ...allSubmitted,
    'Report.txt': 'Three files were packed.',
    'solutions/lease.ts': 'export class Lessor {}',
    'ccruz/Feedback Attachment(s)/lease.ts': 'c',
    'Cora Cruz_7_assignfeedback_file/lease.ts': 'x',
  });
  expect(counts).toEqual(['a', 'b', 'c']);
  expect(notes).toMatch(/Unused next to the submissions: .*Report\.txt, solutions\/lease\.ts/);
});

for (const [numRuns, tier] of splitCases([25, 100]))
  describe(`unknown files in ${numRuns} otherwise valid classes`, tier, () => {
    const word = fc.stringMatching(/^[bdfgkpvz][aiou][bdfgkpvz]{2}[aiou]$/);
    const formats: Record<string, (id: string, key: string, value: string) => string> = {
      csv: (id, key, value) => `id,${key}\n${id},"${value}"`,
      json: (id, key, value) => JSON.stringify([{ who: id, [key]: value }]),
      yml: (id, key, value) => `${id}:\n  ${key}: "${value}"`,
      txt: (id, key, value) => `Student: ${id}\n${key}: ${value}`,
      xml: (id, key, value) => `<list><row who="${id}" ${key}="${value}"/></list>`,
    };
    const fileWith = (values: fc.Arbitrary<string>) =>
      fc
        .tuple(
          word,
          word,
          fc.constantFrom(...Object.keys(formats)),
          fc.nat(2),
          fc.boolean(),
          values,
        )
        .map(([stem, key, format, at, isInside, value]) => {
          const name = `${stem}.${format}`;
          const path = isInside ? `${ids[at]}/${name}` : name;
          return { at, name, files: { [path]: formats[format]!(ids[at]!, key, value) } };
        });
    const runs = { seed: 1, numRuns };

    it("don't change any total and are each reported", () =>
      fc.assert(
        fc.property(
          fileWith(
            fc.oneof(
              word,
              fc.nat(999).map(String),
              fc.constantFrom('1999-03-04', ...times.slice(0, 2)),
            ),
          ),
          async ({ name, files }) => {
            const { counts, notes } = await importClass({ ...allSubmitted, ...files });
            expect([counts, notes]).toEqual([['a', 'b', 'c'], expect.stringContaining(name)]);
          },
        ),
        runs,
      ));

    const lateTime = fc
      .tuple(
        fc.integer({ min: 1, max: 400 }).map((hours) => new Date(Date.UTC(2020, 11, 14, hours))),
        fc.constantFrom<(date: Date) => string>(
          (date) => date.toISOString(),
          (date) => String(date.getTime()),
          (date) => date.toUTCString(),
          (date) => date.toString(),
          (date) => date.toLocaleString('de'),
          (date) => date.toLocaleString('en-US'),
          (date) => date.toLocaleString('zh'),
          (date) => date.toLocaleString('fr', { dateStyle: 'long', timeStyle: 'short' }),
          (date) => date.toISOString().replace(/\D/g, '').slice(0, 14),
          (date) =>
            date.toUTCString().replace(/(\w+), (\d+) (\w+) (\d+) (\S+) GMT/, '$1 $3 $2 $5 CET $4'),
        ),
      )
      .map(([date, formatDate]) => formatDate(date));

    it('hold only the grade of the student they could make late', () =>
      fc.assert(
        fc.property(
          fileWith(
            fc.oneof(
              { weight: 9, arbitrary: lateTime },
              fc.constantFrom('LATE', '2 days late', 'verspätet'),
            ),
          ),
          async ({ at, name, files }) => {
            const { counts, asked } = await importClass({ ...allSubmitted, ...files });
            expect(counts).toEqual(['a', 'b', 'c'].with(at, 'asked'));
            expect(asked).toContain(name);
          },
        ),
        runs,
      ));
  });
