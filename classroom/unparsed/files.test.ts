import { copyFileSync, mkdtempSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../exercises/catalog.ts';
import { courseRoot } from '../../grader/course-root.ts';
import { Answers } from '../assignment/answers.ts';
import { parseAssignment } from '../assignment/assignment.ts';
import { parseRoster } from '../assignment/roster.ts';
import { discoverSubmissions } from '../discovery/discover-submissions.ts';
import { findExerciseFiles } from '../discovery/find-exercise-files.ts';
import { listFindings } from '../discovery/findings.ts';
import { resolveSubmissionTimes } from '../discovery/resolve-submission-times.ts';
import { getStub } from '../intake/exercise-files/stubs.ts';
import { buildWorkbook, links, textCell, worksheet } from '../tables/testing/build-workbook.ts';
import { writeFiles, writeZip } from '../testing/made-archives.ts';
import { listPenalties } from './doubts.ts';
import { readOwnFields } from './read-fields.ts';

const catalog = readCatalog(courseRoot);
const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;
const root = mkdtempSync(join(tmpdir(), 'unread '));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const roster = parseRoster(
  'id,name,email\naabel,Ada Abel,aabel@uni.example\nbberg,Ben Berg,bberg@uni.example\nccruz,Cora Cruz,ccruz@uni.example',
  'roster.csv',
);
const berlin = { due: '2020-12-13T23:59:59', timeZone: 'Europe/Berlin' };
const two = { 'aabel/lease.ts': 'a', 'bberg/lease.ts': 'b' };
const all = { ...two, 'ccruz/lease.ts': 'c' };

/** What counts for Ada, Ben and Cora: `asked`, `excused`, `nothing`, or the file with its penalty. Files have a time before the deadline. */
async function takeIn(files: Record<string, string>, given = {}, rules: object = berlin, zip = '') {
  const [dir, trees] = [mkdtempSync(join(root, 'in')), join(root, 'trees')];
  writeFiles(dir, files);
  if (zip) copyFileSync(zip, join(dir, basename(zip)));
  const time = new Date('2020-12-10T12:00:00Z');
  for (const path of readdirSync(dir, { recursive: true }))
    utimesSync(join(dir, String(path)), time, time);
  const json = { exercises: ['etcd/lease'], late: { percentPerDay: 10 }, ...rules };
  const assignment = parseAssignment(JSON.stringify(json), 'a.json', catalog);
  const input = { dir, trees, roster, catalog, timeZone: assignment.clockZone };
  const read = await discoverSubmissions({ ...input, answers: new Answers(given) }, assignment);
  const arrivals = resolveSubmissionTimes(read, assignment);
  const findings = listFindings(arrivals, assignment);
  const counts = arrivals.learners.map((learner) => {
    const last = learner.attempts.at(-1);
    if (findings.questions.some(({ learners }) => learners.includes(learner.person.id)))
      return 'asked';
    if (learner.person.excused || !last) return learner.person.excused ? 'excused' : 'nothing';
    const found = findExerciseFiles(last, ['etcd/lease']).get('etcd/lease')!;
    if ('missing' in found) return found.missing;
    const text = [...Object.entries(files)].findLast(
      ([path]) => path.endsWith(found.file) && path.includes(last.name),
    )?.[1];
    const off = listPenalties(learner, assignment).at(-1);
    return `${text === stub ? 'stub' : String(text).at(-1)}${off ? ` -${off}` : ''}`;
  });
  const asked = findings.questions.map(({ text, remedy }) => `${text}\n${remedy}`).join('\n');
  return { counts, asked, notes: findings.notes.join('\n') };
}

/** Cora is two days late, and the others are in time. */
const times = ['2020-12-11 10:00:00', '2020-12-12 10:00:00', '2020-12-15 10:00:00'];
const ids = roster.map(({ id }) => id);
type Make<T> = (id: string, time: string, learner: { name: string }) => T;
const mapAll = <T>(make: Make<T>) => roster.map((one, at) => make(one.id, times[at]!, one));
const forEach = (make: Make<[string, string]>) => Object.fromEntries(mapAll(make));
const lines = (head: string, make: Make<string>) => [head, ...mapAll(make)].join('\n');
const epoch = (time: string) => Date.parse(`${time.replace(' ', 'T')}+01:00`) / 1000;

describe('a time that no reader has used', () => {
  it.each([
    ['.stamp=submitted', forEach((id, time) => [`${id}/.stamp`, `${time}+0100`])],
    [
      'info.json: wann=submitted',
      forEach((id, time) => [`${id}/.meta/info.json`, `{"wann":${epoch(time)}}`]),
    ],
    [
      '*.txt: Received=submitted',
      forEach((id, time) => [`${id}.txt`, `Course: 7\nReceived: ${time}`]),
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
  ])('is asked about, and counts after the answer %s', async (answer, sides) => {
    const before = await takeIn({ ...all, ...sides });
    expect(before.counts).toEqual(['a', 'b', 'asked']);
    expect(before.asked).toContain(answer);
    const [subject, meaning] = answer.split('=') as [string, string];
    const answered = await takeIn({ ...all, ...sides }, { [subject]: meaning });
    expect(answered.counts).toEqual(['a', 'b', 'c -20']);
    const ignored = await takeIn({ ...all, ...sides }, { [subject]: 'ignore' });
    expect(ignored.counts).toEqual(['a', 'b', 'c']);
  });

  it.each(['_2020-12-15-10-00-00', ' 20201215_1000', '-1608022800', ' 15.12.2020 10.00'])(
    'can stand in a name: %s',
    async (end) => {
      const files = { ...two, [`ccruz${end}/lease.ts`]: 'c' };
      expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
      expect((await takeIn(files, { 'names of files': 'submitted' })).counts[2]).toBe('c -20');
    },
  );

  const late = { ...all, 'ccruz/timestamp.txt': '2020-12-15T09:00:00Z' };
  it("can be a learner's own deadline", async () => {
    const files = {
      ...late,
      'ccruz/meta.json': '{"users":[{"assignment":{"due_date":"2020-12-14T23:59:00+01:00"}}]}',
    };
    expect((await takeIn(files)).counts[2]).toBe('asked');
    expect((await takeIn(files, { 'meta.json: due_date': 'extension' })).counts[2]).toBe('c -10');
  });

  it.each(['I got an extension until Wednesday.', 'Extension granted: 2 days'])(
    'can be an extension in words: %s',
    async (text) => {
      expect((await takeIn({ ...late, 'ccruz/note.txt': text })).counts[2]).toBe('asked');
      expect((await takeIn({ ...all, 'ccruz/note.txt': text })).counts[2]).toBe('c');
    },
  );

  it('can be an extension in a document that only its name describes', async () => {
    const files = { ...late, 'ccruz/extension-approved.pdf': '%PDF\0' };
    expect((await takeIn(files)).counts[2]).toBe('asked');
  });

  it('is not applied where it does not tell the hour', async () => {
    const files = { ...all, 'list.csv': 'id,Submitted\naabel,2020-12-11\nccruz,2020-12-15' };
    expect((await takeIn(files, { 'list.csv: Submitted': 'submitted' })).counts).toEqual([
      'a',
      'b',
      'asked',
    ]);
  });

  it('counts after an answer, even if its label looks harmless', async () => {
    const files = { ...all, 'list.csv': `id,Exam\nccruz,${times[2]}` };
    expect((await takeIn(files, { 'list.csv: Exam': 'submitted' })).counts[2]).toBe('c -20');
  });

  it('is ignored for a script that says so', async () => {
    const files = { ...all, 'ccruz/.stamp': times[2]! };
    expect((await takeIn(files, { '*': 'ignore' })).counts).toEqual(['a', 'b', 'c']);
  });

  it('takes no answer that was not offered', async () => {
    const files = { ...all, 'ccruz/.stamp': times[2]! };
    await expect(takeIn(files, { '.stamp': 'sumbitted' })).rejects.toThrow(
      '"sumbitted" isn\'t a valid answer',
    );
  });
});

describe('the letters of a time zone', () => {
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
  ])('%s for a class in %s: %s', async (zone, timeZone, counts) => {
    expect((await takeIn(receipt(zone), {}, { ...berlin, timeZone })).counts[2]).toBe(counts);
  });

  it('mean what the teacher answers', async () => {
    expect((await takeIn(receipt('CST'), { CST: '+08:00' })).counts[2]).toBe('c');
    expect((await takeIn(receipt('CST'), { CST: 'America/Chicago' })).counts[2]).toBe('c -10');
    await expect(takeIn(receipt('CST'), { CST: 'China' })).rejects.toThrow(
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
  ])('waits where the learner is named with another: %s, %o', async (subject, sides) => {
    const files = { ...two, ...sides };
    expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await takeIn(files, { [subject]: 'partner' })).counts).toEqual(['a', 'b', 'a']);
    expect((await takeIn(files, { [subject]: 'ignore' })).counts).toEqual(['a', 'b', 'nothing']);
  });

  it.each([
    ['*.docx', { 'ccruz/My solution.docx': 'PK\0' }],
    ['*.md', { 'ccruz/README.md': '```ts\nexport class Lessor {}\n```' }],
    ['*.txt', { 'ccruz/link.txt': 'https://example.org/my-work' }],
    ['*.ts', { 'ccruz/try.ts': 'const mine = 1;' }],
  ])('for a stub waits beside %s', async (subject, sides) => {
    const files = { ...two, 'ccruz/lease.ts': stub, ...sides };
    expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await takeIn(files, { [subject]: 'ignore' })).counts).toEqual(['a', 'b', 'stub']);
  });

  it("waits beside a text that was typed into Moodle's form", async () => {
    const { counts } = await takeIn({
      ...two,
      'Cora Cruz_7_assignsubmission_file/lease.ts': stub,
      'Cora Cruz_7_assignsubmission_onlinetext/onlinetext.html': '<p>export class Lessor {}</p>',
    });
    expect(counts).toEqual(['a', 'b', 'asked']);
  });

  it.each([
    ['withdrawn', 'excused', 'excused'],
    ['Submitted for grading', 'ignore', 'nothing'],
  ])('waits beside the status "%s"', async (status, meaning, counts) => {
    const files = { ...two, 'list.csv': `id,Stand\nccruz,${status}` };
    expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await takeIn(files, { 'list.csv: Stand': meaning })).counts[2]).toBe(counts);
  });

  it('stands beside what all learners hand in', async () => {
    const reports = forEach((id) => [`${id}/report-${id}.pdf`, '%PDF\0']);
    const { counts, notes } = await takeIn({ ...all, 'ccruz/lease.ts': stub, ...reports });
    expect(counts).toEqual(['a', 'b', 'stub']);
    expect(notes).toContain('Unused in the submissions: report-*.pdf (3).');
  });
});

it.each([
  [{ 'ccruz_9_lease.ts': 'x', 'ccruz_10_lease.ts': 'c' }],
  [{ 'ccruz/9/lease.ts': 'x', 'ccruz/10/lease.ts': 'c' }],
])('one answer settles numbered uploads: %o', async (uploads) => {
  const { counts, asked } = await takeIn({ ...two, ...uploads });
  expect([counts[2], asked]).toEqual(['asked', expect.stringMatching(/1 is "\D*9.*2 is "\D*10/)]);
  const answered = await takeIn({ ...two, ...uploads }, { 'numbers in names': 'attempts' });
  expect(answered.counts[2]).toBe('c');
});

it.each([
  [2, 'c'],
  [1, 'asked'],
  [0, 'asked'],
])('a platform can say that upload %i of two counts: %s', async (number, counts) => {
  const uploads = { 'ccruz/1/lease.ts': 'x', 'ccruz/2/lease.ts': 'c' };
  const files = { ...two, ...uploads, 'ccruz/settings.json': `{"active_version":${number}}` };
  expect((await takeIn(files, { 'numbers in names': 'attempts' })).counts[2]).toBe(counts);
});

it.each([
  ['late.txt', 'ccruz', all, 'late', 'c -10'],
  ['excused.txt', 'Cora Cruz', all, 'excused', 'excused'],
  ['office.txt', 'Cora Cruz is in hospital', two, 'excused', 'excused'],
])(
  'the list %s holds the grade of the one whom it names',
  async (name, text, work, meaning, counts) => {
    const files = { ...work, [name]: text };
    expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await takeIn(files, { [name]: meaning })).counts).toEqual(['a', 'b', counts]);
  },
);

it.each([
  ['c', 'NOTES.md', '- [ ] week 2 (due 2020-12-20 23:59)'],
  ['c', 'pod.yaml', 'creationTimestamp: "2020-12-20T10:00:00Z"'],
  ['c', 'answers.md', '2. The update is delayed.\nRetry delay: 5 seconds'],
  ['asked', 'README.txt', 'Submitted: 2020-12-20 10:00'],
  ['asked', 'note.txt', 'Received 2020-12-20 10:00'],
])("a note in a learner's own archive gives %s: %s", async (counts, name, text) => {
  const zip = join(mkdtempSync(join(root, 'zip')), 'ccruz.zip');
  await writeZip(zip, { 'lease.ts': 'c', [name]: text }, {}, new Date(2020, 11, 10));
  const { asked } = await takeIn(two, {}, berlin, zip);
  expect(asked.includes(name)).toBe(counts === 'asked');
});

it.each([
  ['a.log', '2020-12-11T10:00:00Z started\n'.repeat(8000)],
  ['a.csv', `a,b\n${'1,2\n'.repeat(60_000)}`],
  ['a.json', JSON.stringify(Array(60_000).fill(1))],
  ['a.yml', 'a: &a\n  b: *a\n  c: 1'],
])("only so much of a learner's %s is searched", (name, text) => {
  const fields = readOwnFields({ name, text });
  expect(fields.length).toBe(name === 'a.yml' ? 1 : 170);
});

it('the list of extensions holds a late grade, in any words', async () => {
  const late = { 'ccruz/at.txt': times[2]!, 'extensions.txt': 'Cora Cruz: until Friday' };
  const { counts, asked } = await takeIn({ ...all, ...late }, { 'at.txt': 'submitted' });
  expect([counts[2], asked]).toEqual(['asked', expect.stringContaining('class extend')]);
});

it('a list of days can be an extension', async () => {
  const late = { 'ccruz/at.txt': times[2]!, 'more.csv': 'id,days\nccruz,1' };
  const answers = { 'at.txt': 'submitted', 'more.csv: days': 'extension' };
  expect((await takeIn({ ...all, ...late }, answers)).counts).toEqual(['a', 'b', 'c -10']);
});

describe("a teacher's notes beside the submissions", () => {
  const late = { ...all, 'ccruz/timestamp.txt': '2020-12-15T09:00:00Z' };

  it.each([
    'Cora has an extension until 16 December.',
    'Ben: asked about the exam\ncora gets 2 more days',
    'Extension for Cruz until 2020-12-16 12:00',
  ])('can grant an extension without a full name: %j', async (text) => {
    const files = { ...late, 'todo.txt': text };
    expect((await takeIn(files)).counts).toEqual(['a', 'b', 'asked']);
    expect((await takeIn(files, { 'todo.txt': 'extension' })).counts).toEqual(['a', 'b', 'c']);
  });

  it('are not applied where one sentence is about several learners', async () => {
    const files = { ...late, 'todo.txt': 'Ben gets 3 more days, and Cora one' };
    const { counts, asked } = await takeIn(files, { 'todo.txt': 'extension' });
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
    expect((await takeIn(late, {}, berlin, path)).counts).toEqual(['a', 'b', 'asked']);
  });

  it('can be a remark in a list of all learners', async () => {
    const list = 'id,Remark\naabel,\nbberg,\nccruz,in hospital';
    expect((await takeIn({ ...late, 'list.csv': list })).counts).toEqual(['a', 'b', 'asked']);
  });
});

it.each([
  ['notes.txt', 'Klausur 10.02.2021 09:00'],
  ['plan.txt', 'Exam on 2021-02-10 10:00'],
  ['plan.txt', 'Dentist: 2020-12-22'],
  ['ideas.md', '2021-01-11 14:00'],
])("a learner's %s can say %j without a question", async (name, text) => {
  const everyone = forEach((id) => [
    `${id}/NOTES.md`,
    `${id} wants to finish by 2021-01-0${id.length}`,
  ]);
  const { counts } = await takeIn({ ...all, ...everyone, [`ccruz/${name}`]: text });
  expect(counts).toEqual(['a', 'b', 'c']);
});

it("a teacher's files are told, and are no learners", async () => {
  const { counts, notes } = await takeIn({
    ...all,
    'Report.txt': 'Three files were packed.',
    'solutions/lease.ts': 'export class Lessor {}',
    'ccruz/Feedback Attachment(s)/lease.ts': 'c',
    'Cora Cruz_7_assignfeedback_file/lease.ts': 'x',
  });
  expect(counts).toEqual(['a', 'b', 'c']);
  expect(notes).toMatch(/Unused next to the submissions: .*Report\.txt, solutions\/lease\.ts/);
});

describe('unknown files in a right class', () => {
  const word = fc.stringMatching(/^[bdfgkpvz][aiou][bdfgkpvz]{2}[aiou]$/);
  const forms: Record<string, (id: string, key: string, value: string) => string> = {
    csv: (id, key, value) => `id,${key}\n${id},"${value}"`,
    json: (id, key, value) => JSON.stringify([{ who: id, [key]: value }]),
    yml: (id, key, value) => `${id}:\n  ${key}: "${value}"`,
    txt: (id, key, value) => `Student: ${id}\n${key}: ${value}`,
    xml: (id, key, value) => `<list><row who="${id}" ${key}="${value}"/></list>`,
  };
  const fileWith = (values: fc.Arbitrary<string>) =>
    fc
      .tuple(word, word, fc.constantFrom(...Object.keys(forms)), fc.nat(2), fc.boolean(), values)
      .map(([stem, key, form, at, isInside, value]) => {
        const name = `${stem}.${form}`;
        const path = isInside ? `${ids[at]}/${name}` : name;
        return { at, name, files: { [path]: forms[form]!(ids[at]!, key, value) } };
      });
  const runs = { seed: 1, numRuns: 100 };

  it('change no total, and each is named', () =>
    fc.assert(
      fc.asyncProperty(
        fileWith(
          fc.oneof(
            word,
            fc.nat(999).map(String),
            fc.constantFrom('1999-03-04', ...times.slice(0, 2)),
          ),
        ),
        async ({ name, files }) => {
          const { counts, notes } = await takeIn({ ...all, ...files });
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
    .map(([date, write]) => write(date));

  it('hold the grade of the one whom they can make late, and no other', () =>
    fc.assert(
      fc.asyncProperty(
        fileWith(
          fc.oneof(
            { weight: 9, arbitrary: lateTime },
            fc.constantFrom('LATE', '2 days late', 'verspätet'),
          ),
        ),
        async ({ at, name, files }) => {
          const { counts, asked } = await takeIn({ ...all, ...files });
          expect(counts).toEqual(['a', 'b', 'c'].with(at, 'asked'));
          expect(asked).toContain(name);
        },
      ),
      runs,
    ));
});
