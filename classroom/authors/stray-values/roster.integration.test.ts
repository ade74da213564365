import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { splitCases } from '../../../test/support/nightly.ts';
import { Answers } from '../../inputs/assignment/answers.ts';
import { type Assignment, parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { findRosterSheet } from '../../inputs/assignment/roster-sheet.ts';
import type { CellAnnotation } from '../../inputs/tables/workbook.ts';
import type { Question } from '../../store/questions.ts';
import { writeZip } from '../../testing/write-archives.ts';
import { listLatePenalties } from '../attempts/grade-issues.ts';
import { resolveSubmissionTimes } from '../attempts/resolve-submission-times.ts';
import { discoverSubmissions } from '../read-class/discover-submissions.ts';
import { listFindings } from '../read-class/findings.ts';
import { listRelevantColumns } from './needed-columns.ts';

const catalog = readCatalog(courseRoot);
const rules = {
  exercises: { 'etcd/lease': 10 },
  due: '2020-11-20T23:59:00',
  timeZone: 'Europe/Berlin',
  late: { percentPerDay: 10 },
};
const people = ['nholt,Nora Holt', 'pvance,Piet Vance', 'rsato,Rin Sato', 'tobi,Tom Obi'];
/** The totals without any extra columns: Piet submitted nothing, and Rin is two days late. */
const baseline = '10 0 8 10';
const root = mkdtempSync(join(tmpdir(), 'whole roster '));
const dir = join(root, 'in');

beforeAll(async () => {
  mkdirSync(dir);
  for (const [id, day] of Object.entries({ nholt: 17, rsato: 22, tobi: 18 }))
    await writeZip(
      join(dir, `${id}.zip`),
      { 'etcd/lease.ts': id },
      {},
      new Date(2020, 10, day, 12),
    );
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

/**
 * Returns each student's total, assuming correct work. `?` is waiting for an answer, and `-` is
 * excused.
 */
async function grade(
  text: string,
  answerArgs = {},
  overrides = {},
  annotations: CellAnnotation[] = [],
  groups?: 'teams',
) {
  const assignment = parseAssignment(JSON.stringify({ ...rules, ...overrides }), 'a.json', catalog);
  const { dueMs, timeZone } = assignment;
  const sheet = await findRosterSheet({ bytes: Buffer.from(text), path: 'r.csv' });
  const answers = new Answers().withChanges(answerArgs, []);
  const roster = parseRoster(sheet.text, 'r.csv', { timeZone, dueMs, title: 'Week 1' }, answers, {
    prose: sheet.prose,
    annotations,
  });
  const input = { dir, roster, answers, groups, catalog, timeZone, trees: join(root, 'trees') };
  const submissions = resolveSubmissionTimes(
    await discoverSubmissions(input, assignment),
    assignment,
  );
  const { questions, notes } = listFindings(submissions, assignment);
  answers.rejectUnused(new Answers());
  expectColumnsKept(questions, roster, assignment);
  const totals = submissions.learners.map((learner) => {
    const { person } = learner;
    if (questions.some(({ learners }) => learners.includes(person.id))) return '?';
    if (person.excused) return '-';
    return 10 - (listLatePenalties(learner, assignment).at(-1) ?? 100) / 10;
  });
  return { totals: totals.join(' '), questions, notes };
}

/**
 * Checks that a class would have kept track of each column that's asked about, even if it had been graded
 * before Rin's work arrived, or before Piet's was taken back.
 */
function expectColumnsKept(
  questions: readonly Question[],
  roster: readonly RosterLearner[],
  assignment: Assignment,
): void {
  const asked = roster
    .flatMap(({ unparsedCells = {} }) => Object.keys(unparsedCells))
    .filter((column) => questions.some(({ subject }) => subject === column));
  for (const ids of ['nholt tobi', 'nholt rsato tobi', 'nholt pvance rsato tobi']) {
    const enrolled = ids.split(' ').map((id) => ({ id, entry: id }));
    const { doubtful } = listRelevantColumns(roster, enrolled, assignment, new Answers());
    expect(doubtful, ids).toEqual(expect.arrayContaining(asked));
  }
}

/** A column's header and its cells, separated by `|`. */
type Column = readonly [name: string, cells: string, ...rest: unknown[]];

function rosterWith(...columns: readonly Column[]): string {
  const rows = people.map((person, index) => [
    person,
    ...columns.map(([, cells]) => `"${cells.split('|')[index]}"`),
  ]);
  return [['id,name', ...columns.map(([name]) => name)], ...rows]
    .map((row) => row.join())
    .join('\n');
}

/**
 * Columns that affect grades: the header, the cells, the totals before the answer, the answer, and
 * the totals after it.
 */
const relevantColumns: [
  name: string,
  cells: string,
  asked: string,
  answer: string,
  totals: string,
][] = [
  ['Extra days', '1||3|', '10 0 ? 10', 'extension', '10 0 10 10'],
  ['Slip days', '1|2|1|1', '10 0 ? 10', 'extension', '10 0 9 10'],
  ['More', '0|0|48|0', '10 0 ? 10', 'hours', '10 0 10 10'],
  ['Nachteilsausgleich', '||2 Tage|', '10 0 ? 10', 'extension', '10 0 10 10'],
  ['Agreed', '||21.11.2020|', '10 0 ? 10', 'extension', '10 0 9 10'],
  ['New date', '||23.11.2020 12:00|', '10 0 ? 10', 'extension', '10 0 10 10'],
  [
    'Handed in',
    '2020-11-21 09:00||2020-11-22 12:00|2020-11-18 12:00',
    '? 0 8 10',
    'submitted',
    '9 0 8 10',
  ],
  ['Lateness (H:M:S)', '25:00:00||36:01:00|00:00:00', '? 0 8 10', 'late', '8 0 8 10'],
  ['Status', 'enrolled|withdrawn|enrolled|enrolled', '10 ? 8 10', 'excused:withdrawn', '10 - 8 10'],
  [
    'Rooli',
    'opiskelija|ohjaaja|opiskelija|opiskelija',
    '10 ? 8 10',
    'excused:ohjaaja',
    '10 - 8 10',
  ],
  ['Course', 'CS 2|dropped|CS 1|CS 3', '10 ? 8 10', 'excused:dropped', '10 - 8 10'],
  ['Active', '1|0|1|1', '10 ? 8 10', 'excused:0', '10 - 8 10'],
  [
    'Note',
    '|in hospital, back in May||',
    '10 ? 8 10',
    'excused:in hospital, back in May',
    '10 - 8 10',
  ],
  ['Comment', '||may hand in on Monday|', '10 0 ? 10', 'ignore', baseline],
  ['Partner', 'Vance, Piet|||', '10 ? 8 10', 'partner', '10 10 8 10'],
  ['With', '|nholt||', '10 ? 8 10', 'partner', '10 10 8 10'],
  ['Project', 'Team 1|Team 1|Team 2|Team 3', '10 ? 8 10', 'team', '10 10 8 10'],
];

const irrelevantColumns: Column[] = [
  ['Date of birth', '2001-03-04|2002-11-22|1999-01-01|2000-05-06'],
  ['Syntynyt', '4.3.2001|22.11.2002|1.1.1999|6.5.2000'],
  ['Ilmoittautunut', '2020-11-02|2020-11-03|2020-11-02|2020-11-09'],
  ['Last Access', '2020-11-25 10:00||2020-11-26 10:00|2020-11-21 10:00'],
  ['Programme', 'CS|Physics|CS|CS'],
  ['Lukukausi', '3|1|5|3'],
  ['Enrolment status', 'enrolled|enrolled|enrolled|enrolled'],
  ['Late policy quiz (812)', '||3|'],
  ['HW1', '||7|9'],
  ['Osoite', 'Elm Road 1|Oak Lane 2|Ash Way 3|Fir Street 4'],
  ['Mentor', 'Dr. Ames|Dr. Ames|Dr. Bell|Dr. Bell'],
  ['Exported', '2020-11-25 10:00|2020-11-25 10:00|2020-11-25 10:00|2020-11-25 10:00'],
  ['Days for others', '2|||1'],
];

it.each<[string, ...Column]>([
  [baseline, 'Registration Status', 'Registered|**Web Registered**|Registered|Registered'],
  [baseline, 'Status', 'Enrolled (late add)|Re-enrolled|Enrolled|Enrolled'],
  [baseline, 'Status Date', '2020-08-03|2020-08-04|2020-11-23|2020-08-05'],
  [baseline, 'Enrolled', '2020-11-02|2020-11-03|2020-11-22|2020-11-04'],
  [baseline, 'Add Dt', '||2020-11-21|'],
  [baseline, 'Drop Deadline', '2020-12-04|2020-12-04|2020-12-04|2020-12-04'],
  [baseline, 'Late Registration', 'yes|no|no|no'],
  [baseline, 'Waitlist Position', '||2|'],
  [baseline, 'Expected Graduation', '2022-05-15|2023-05-15|2020-12-18|2022-05-15'],
  ['10 ? 8 10', 'Registration Status', 'Registered|Not registered|Registered|Registered'],
  ['10 ? 8 10', 'Enrollment Status', 'E|W|E|E'],
  ['10 ? 8 10', 'Drop Date', '|2020-11-10||'],
  ['10 ? 8 10', 'Withdrawal date', '2021-01-30|2020-11-10|2021-01-30|2021-01-30'],
  ['10 0 ? 10', 'Agreed', '2020-06-01|2020-06-01|2020-11-23|2020-06-01'],
  ['10 0 ? 10', 'Registered with disability office', '||yes|'],
  ['10 0 ? 10', 'Enrollment note', '||until 23 Nov|'],
  ['10 0 ? 10', 'Extension for late enrollment', '||2|'],
  ['? 0 8 10', 'Dropped off', '2020-11-21 09:00|||'],
])("gives the totals %s with a registrar's column %s: %s", async (totals, ...column) => {
  expect((await grade(rosterWith(column))).totals).toBe(totals);
});

describe('an unknown column', () => {
  it.each(relevantColumns)(
    'holds only the grades that it could change: %s',
    async (name, cells, asked, answer, totals) => {
      const before = await grade(rosterWith([name, cells]));
      expect(before.totals).toBe(asked);
      expect(before.questions).toMatchObject([
        {
          text: expect.stringContaining(`"${name}"`),
          remedy: expect.stringContaining(`${name}=${answer}`),
        },
      ]);
      expect((await grade(rosterWith([name, cells]), { [name]: answer })).totals).toBe(totals);
      expect((await grade(rosterWith([name, cells]), { [name]: 'ignore' })).totals).toBe(baseline);
    },
  );

  it.each([
    ['Agreed', '2020-11-22 23:00 ET', 'extension'],
    ['Agreed', '22.11.2020 morgens', 'extension'],
    ['Agreed', '2 hours after the exam', 'extension'],
    ['Received', '2020-11-22 11:00 evening', 'submitted'],
  ])("isn't applied if %s is only understood in part: %s", async (column, text, meaning) => {
    const roster = rosterWith([column, `2020-11-19 10:00||${text}|`]);
    expect((await grade(roster, { [column]: meaning })).totals).toBe('10 0 ? 10');
  });

  it.each([
    ['Extension (days)', '||2 days or so|', '10 0 ? 10'],
    ['Received', '2020-11-20 23:00 PT|||', '? 0 8 10'],
  ])('raises a question if %s has an unknown word: %s', async (column, cells, totals) => {
    expect((await grade(rosterWith([column, cells]))).totals).toBe(totals);
  });

  it('applies the name of a time zone', async () => {
    const roster = rosterWith(['Agreed', '||2020-11-22 09:00 America/Chicago|']);
    expect((await grade(roster, { Agreed: 'until' })).totals).toBe('10 0 10 10');
  });

  it('is skipped by "*=ignore" unless its meaning is unambiguous', async () => {
    const text = rosterWith(['Extension (days)', '||1|'], ['Role', '|staff||']);
    expect((await grade(text, { '*': 'ignore' })).totals).toBe('10 0 9 10');
  });

  it('is used after an answer, even if it looks irrelevant', async () => {
    const { totals } = await grade(rosterWith(['Credit', '||1|']), { credit: 'days' });
    expect(totals).toBe('10 0 9 10');
    const excused = await grade(rosterWith(['Level', 'a|b|a|a']), { Level: 'excused:b' });
    expect(excused.totals).toBe('10 - 8 10');
  });

  it.each([
    [{ Days: 'weeks' }, /"weeks" isn't a valid answer for "Days"/],
    [{ Days: 'days' }, /fits none of the values, such as "some"/],
    [{ Days: 'excused:all' }, /No student has "all" in "Days"/],
  ])('rejects the answer %j', (answerArgs, message) =>
    expect(grade(rosterWith(['Days', '||some|']), answerArgs)).rejects.toThrow(message),
  );
});

it.each<[string, ...Column[]]>([
  ['10 0 10 10', ['Extension (days)', '|-|3|0']],
  ['10 0 ? 10', ['Xyz', '1|0|2|0']],
  ['10 0 ? 10', ['Penalty waived', 'yes||yes|']],
  ['? 0 8 10', ['Notes', 'do not grade|||']],
  [baseline, ['Groupe TD', 'TD1|TD1|TD1|TD2']],
  ['10 0 ? 10', ['extension', '||1h|'], ['Extension (days)', '||3|']],
  [
    baseline,
    ['commit', `${'a1'.repeat(20)}||${'b2'.repeat(20)}|${'c3'.repeat(20)}`],
    ['extension', '|||1h'],
  ],
  ['10 0 9 10', ['Verlängerung in Stunden', '||24|']],
  [baseline, ['group', '-|-|B|-']],
  [baseline, ['team', 'No group|No group|n/a|n/a']],
  [baseline, ['group', '0|0|1|0']],
  ['10 ? ? ?', ['team', '0|0|1|1']],
  ['10 ? 8 10', ['group', 'Tuesday|Tuesday|Friday|Monday']],
  [baseline, ['Language', 'English|Welsh|English|English']],
  ['10 ? 8 10', ['group', 'A|B|C|D'], ['team', 'Red|Red||']],
  ['10 0 ? 10', ['extension', '||1h|'], ['extension', '||3d|']],
  ['? 0 8 10', ['excused', 'no|||'], ['entschuldigt', 'ja|||']],
  ['10 0 ? 10', ['extension', '||2019-11-23 12:00|']],
  ['9 0 8 10', ['submitted', '2020-11-20 20:00 EST|||']],
  ['9 0 8 10', ['submitted', '2020-11-20 20:00:00 -0800|-||']],
])('the totals are %s with %j', async (totals, ...columns) => {
  expect((await grade(rosterWith(...columns))).totals).toBe(totals);
});

it.each<Column[]>([
  [
    ['Group name', 'A|B|C|D'],
    ['team', 'Red|Red||'],
  ],
  [
    ['group', '-|||'],
    ['team', 'Red|Red||'],
  ],
  [['team', 'Red|Red|Blue|']],
  [['group', 'Team 1|Team 1|Team 2|']],
])('shares work only once the groups in %j are confirmed as teams', async (...columns) => {
  expect((await grade(rosterWith(...columns))).totals).toBe('10 ? 8 10');
  expect((await grade(rosterWith(...columns), {}, {}, [], 'teams')).totals).toBe('10 10 8 10');
});

it.each<[Column, object, RegExp]>([
  [['Room', 'a|a|b|b'], {}, /Unused in the roster: "Room"/],
  [['extension', '2019-11-23 12:00|||'], {}, /before the deadline.*Nora Holt/],
  [['extension', '2d|||'], { due: undefined, late: undefined }, /no "due".*Nora Holt/],
])('reports a column that has no effect: %j', async (column, overrides, note) => {
  const { questions, notes } = await grade(rosterWith(column), {}, overrides);
  expect([questions, notes.join()]).toEqual([[], expect.stringMatching(note)]);
});

/**
 * Builds a roster from a header and row templates, in which ID, FIRST, LAST and NUMBER are replaced
 * per student. Students without a template use the first one.
 */
function buildRoster(header: string, ...rows: readonly string[]): string {
  const lines = people.map((person, index) => {
    const [id, first, last] = person.split(/[, ]/);
    const placeholders: Record<string, unknown> = {
      ID: id,
      FIRST: first,
      LAST: last,
      NUMBER: 900100 + index,
    };
    return (rows[index] ?? rows[0]!).replace(
      /ID|FIRST|LAST|NUMBER/g,
      (key) => `${placeholders[key]}`,
    );
  });
  return [header, ...lines].join('\n');
}

const moodle = (cutOff: string, status: string, due: string) => {
  const row = (statusText: string, day: string, submittedAt: string) =>
    `Participant NUMBER,FIRST LAST,ID@uni.example,"${statusText}","Monday, 2 November 2020, 8:00 AM","${day} November 2020, 11:59 PM","${cutOff}",,10,Yes,"${submittedAt}",-`;
  return buildRoster(
    'Identifier,Full name,Email address,Status,Allow submissions from,Due date,Cut-off date,Grade,Maximum Grade,Grade can be changed,Last modified (submission),Last modified (grade)',
    row('Submitted for grading', '20', 'Tuesday, 17 November 2020, 9:00 AM'),
    row('No submission - Assignment is overdue by: 9 days', '25', '-'),
    row(`Submitted for grading${status}`, due, 'Sunday, 22 November 2020, 9:00 AM'),
  );
};
const cutOff = 'Monday, 30 November 2020, 11:59 PM';
const granted = ' - Extension granted until: Saturday, 21 November 2020, 11:59 PM';

it.each([
  ['Moodle with a cut-off date', baseline, moodle(cutOff, '', '20')],
  ['Moodle with an override', '10 0 10 10', moodle(cutOff, '', '23')],
  ['Moodle with an extension', '10 0 9 10', moodle('', granted, '20')],
  [
    'Moodle with one due date missing',
    '10 0 ? 10',
    moodle('', '', '21').replace('21 November 2020, 11:59 PM', ''),
  ],
  ['a row of dashes', baseline, `${rosterWith()}\n-,-`],
  ['a code fence', baseline, `Here it is:\n\`\`\`csv\n${rosterWith()}\n\`\`\`\nAnything else?`],
  [
    'a Markdown table',
    baseline,
    buildRoster('# Class\n| **id** | name |\n|:--|---|', '| `ID` | FIRST LAST |'),
  ],
  ['a remark above the table', '10 0 ? 10', `Rin Sato has until Monday\n${rosterWith()}`],
  [
    'a header of two rows',
    '10 0 10 10',
    buildRoster('Login,Name,,Extension\n,Last,First,days', 'ID,LAST,FIRST,2'),
  ],
  [
    'names in the lower row',
    baseline,
    buildRoster('Login,,\n,Last name,First name', 'ID,LAST,FIRST'),
  ],
  // The headers below come from these platforms' public code. We have no dedicated parser for them.
  [
    'Autolab',
    baseline,
    buildRoster(
      'Semester,email,last_name,first_name,school,major,year,grading_policy,courseNumber,courseLecture,section',
      'F20,ID@uni.example,LAST,FIRST,SCS,CS,2,L,15213,1,A',
    ),
  ],
  [
    'Submitty',
    baseline,
    buildRoster(
      'username,first name,last name,email,registration section',
      'ID,FIRST,LAST,ID@uni.example,1',
    ),
  ],
  [
    'PrairieLearn',
    '10 ? 8 10',
    buildRoster(
      'UID,UIN,Username,Name,Role,Assessment',
      'ID@uni.example,NUMBER,ID,FIRST LAST,Student,HW1',
      'ID@uni.example,NUMBER,ID,FIRST LAST,Staff,HW1',
    ),
  ],
  [
    'nbgrader',
    '? 0 8 ?',
    buildRoster(
      'assignment,duedate,timestamp,student_id,last_name,first_name,email,raw_score,late_submission_penalty,score,max_score',
      'ps1,2020-11-20 23:59:00,2020-11-22 10:00:00.123456,ID,LAST,FIRST,,0.0,0.0,0.0,10.0',
      'ps1,2020-11-20 23:59:00,,ID,LAST,FIRST,,0.0,0.0,0.0,10.0',
    ),
  ],
  [
    'Banner',
    '10 ? 8 10',
    buildRoster(
      'Summary Class List\nStudent Name,ID,Registration Status,Level,Credit Hours,Class',
      '"LAST, FIRST",ID,Web Registered,Undergraduate,4,Junior',
      '"LAST, FIRST",ID,Course Withdrawal,Undergraduate,0,Senior',
    ),
  ],
  [
    'Blackboard',
    baseline,
    buildRoster(
      'Last Name,First Name,Username,Student ID,Last Access,Availability',
      'LAST,FIRST,ID,NUMBER,2020-11-25 00:15:38,Yes',
      'LAST,FIRST,ID,NUMBER,,Yes',
    ),
  ],
  [
    'Gradescope',
    '? 0 8 ?',
    buildRoster(
      'First Name,Last Name,SID,Email,Total Score,Max Points,Status,Submission ID,Submission Time,Lateness (H:M:S),View Count,Submission Count',
      'FIRST,LAST,NUMBER,ID@uni.example,,10,Ungraded,7NUMBER,2020-11-22 01:00:00 -0800,34:01:00,0,1',
      'FIRST,LAST,NUMBER,ID@uni.example,,10,Missing,,,,,',
    ),
  ],
  [
    "Canvas's gradebook",
    baseline,
    buildRoster(
      'Student,ID,SIS Login ID,Section,Week 1 (81),Assignments Unposted Current Score,Final Grade,Override Score',
      '"LAST, FIRST",NUMBER,ID,CS 1,,90,A,',
      '"LAST, FIRST",NUMBER,ID,CS 2,N/A,,F,2',
    ),
  ],
  [
    "Moodle's gradebook",
    baseline,
    buildRoster(
      'First name,Last name,Username,Institution,Department,Assignment: Week 0 (Real),Course total (Real),Last downloaded from this course',
      'FIRST,LAST,ID,,,2.00,2.00,1606300000',
      'FIRST,LAST,ID,Partner College,Physics,-,-,1606300001',
    ),
  ],
  [
    'Brightspace',
    baseline,
    buildRoster(
      'OrgDefinedId,Username,Last Name,First Name,Role,Last Accessed,Week 0 Points Grade <Numeric MaxPoints:10>,Calculated Final Grade Numerator,End-of-Line Indicator',
      '#NUMBER,#ID,LAST,FIRST,Student,"Nov 25, 2020 9:00 AM",2,2,#',
      '#NUMBER,#ID,LAST,FIRST,Student,,,,#',
    ),
  ],
  [
    'a list from China',
    baseline,
    buildRoster(
      '学校,姓名,学号/工号,学院,专业,行政班级,报名时间,报名状态',
      '某大学,FIRST LAST,ID,信息学院,软件,2班,2020-09-01 10:00,已报名',
    ),
  ],
  [
    'a sheet of late days',
    '10 0 ? 10',
    buildRoster(
      'user,extra_late_days,late_days_used,late_days_remaining',
      'ID,0,0,3',
      'ID,0,0,3',
      'ID,0,2,1',
    ),
  ],
])('a roster like %s gives the totals %s', async (_, totals, text) => {
  expect((await grade(text)).totals).toBe(totals);
});

it("doesn't assume that a tutorial group is a team when most students have no group", async () => {
  const text = `${rosterWith(['group', 'Tue 10|Tue 10||'])}\nuvo,Una Vo,`;
  expect((await grade(text)).totals).toBe('10 ? 8 10 0');
});

it.each([
  ['2 days', 'days'],
  ['48', 'hours'],
  ['23.11.2020', 'until'],
  ['23 Nov', 'extension'],
  ['Nov 22nd, 5pm', 'extension'],
  ['11月23日', 'extension'],
  ['1 day 20 hours', 'extension'],
])('reads "%s" as an extension after the answer "%s"', async (cell, meaning) => {
  const text = rosterWith(['Agreed', `||${cell}|`]);
  expect((await grade(text)).totals).toBe('10 0 ? 10');
  expect((await grade(text, { Agreed: meaning })).totals).toBe('10 0 10 10');
});

/** Returns the answers that the questions offer, unquoted as a shell would. */
const listOffers = (questions: readonly { remedy: string }[]) =>
  questions.flatMap(({ remedy }) =>
    [...remedy.matchAll(/--answer '(.*)=(.*)' {2}/g)].map(([, subject, answer]) => [
      subject!,
      answer!.replaceAll(`'\\''`, "'"),
    ]),
  );

describe('an answer', () => {
  const status = rosterWith(['Status', 'Turned in late|Excused|Turned in late|Turned in']);

  it.each([
    [['late'], '9 ? 8 10'],
    [['excused:Excused'], '? - 8 10'],
    [['late', 'excused:Excused'], '9 - 8 10'],
    [['excused:Excused', 'late'], '9 - 8 10'],
    [['excused:Excused', 'ignore:Turned in late'], '10 - 8 10'],
    [['ignore:Excused', 'ignore:Turned in late'], baseline],
    [['excused:Excused', 'ignore'], baseline],
  ])('resolves only the values that it explains: %j', async (answers, totals) => {
    expect((await grade(status, { Status: answers })).totals).toBe(totals);
  });

  it.each<[Column, string, string]>([
    [['Days', '1||some|'], 'days', '10 0 ? 10'],
    [['When', 'Saturday at 9:00||2020-11-22 12:00|'], 'submitted', '? 0 8 10'],
    [['Status', '2 days late||extension until 23.11.2020|'], 'extension', '? 0 10 10'],
    [['Status', '2 days late||extension of 2 days|'], 'late', '8 0 ? 10'],
    [['Notes', 'Tom Obi|in hospital||'], 'partner', '10 ? 8 10'],
  ])("leaves a value unresolved if it can't be parsed: %j", async (column, answer, totals) => {
    expect((await grade(rosterWith(column), { [column[0]]: answer })).totals).toBe(totals);
  });
});

for (const [numRuns, tier] of splitCases([20, 120]))
  describe(`in ${numRuns} random rosters`, tier, () => {
    const otherColumns = fc.shuffledSubarray(irrelevantColumns);
    const settings = { seed: 65, numRuns };

    it('an irrelevant column changes no total and raises no question', () =>
      fc.assert(
        fc.property(otherColumns, async (columns) => {
          expect(await grade(rosterWith(...columns))).toMatchObject({
            totals: baseline,
            questions: [],
          });
        }),
        settings,
      ));

    it('an unknown column gives the right total or a question, in any language and among any other columns', () => {
      const word = fc.string({ unit: fc.constantFrom(...'აბგდევზთიკ'), minLength: 3 });
      // If everyone has a small number, only the header distinguishes days from a score.
      const detectableByCells = fc.constantFrom(
        ...relevantColumns.filter(([name]) => name !== 'Slip days'),
      );
      return fc.assert(
        fc.property(
          detectableByCells,
          word,
          otherColumns,
          fc.nat(),
          async ([, cells, , , expected], name, columns, position) => {
            const all = columns.toSpliced(position % (columns.length + 1), 0, [name, cells]);
            const { totals, questions, notes } = await grade(rosterWith(...all));
            const mismatches = totals
              .split(' ')
              .filter((one, index) => one !== '?' && one !== expected.split(' ')[index]);
            expect(mismatches).toEqual([]);
            expect([...questions.map(({ text }) => text), ...notes].join()).toContain(name);
          },
        ),
        settings,
      );
    });

    it('an answer that is offered always makes progress, until no question is left', () => {
      const header = fc.constantFrom('Xyz', 'Status', 'Late', 'Due date', 'Handed in', 'Slip days');
      const cell = fc.constantFrom(
        ...['', '', '2', '48h', '26:10:00', '2020-11-23', '2020-11-21 12:00', '11/12/2020', 'yes'],
        ...[
          'late',
          'on time',
          'Excused',
          'Turned in',
          "doctor's note, a=b",
          'Piet Vance',
          'Team 1',
        ],
        'was in hospital for the whole week and will bring a note, extension still to be agreed',
      );
      const cells = fc.array(cell, { minLength: 4, maxLength: 4 });
      return fc.assert(
        fc.property(
          header,
          cells,
          fc.iterator(fc.nat(), { minLength: Number.POSITIVE_INFINITY }),
          async (name, values, picks) => {
            const text = rosterWith([name, values.join('|')]);
            const answers: string[] = [];
            let { questions } = await grade(text);
            while (listOffers(questions).length > 0) {
              const offers = listOffers(questions);
              const [, answer] = offers[picks.next().value! % offers.length]!;
              expect(answers).not.toContain(answer);
              answers.push(answer!);
              const before = questions;
              ({ questions } = await grade(text, { [name]: answers }));
              expect(questions).not.toEqual(before);
            }
          },
        ),
        { seed: 77, numRuns },
      );
    });
  });

describe('a workbook', () => {
  const text = rosterWith(['extension', '|||'], ['Total', '|||']);
  const annotate = (line: number, column: number, kind: CellAnnotation['kind'], words: string) => [
    { line, column, address: `${'ABCD'[column]}${line}`, kind, text: words },
  ];

  it.each([
    ['cell comments=extension', annotate(4, 1, 'comment', 'Until 2020-11-23 23:59'), '10 0 10 10'],
    ['cell comments=extension', annotate(1, 2, 'comment', 'Rin gets 2 more days'), '10 0 10 10'],
    [
      'cell comments=extension',
      annotate(1, 0, 'comment', 'Deadline moved to 23 Nov'),
      '10 0 10 10',
    ],
    ['cell comments=excused:in hospital', annotate(3, 3, 'comment', 'in hospital'), '10 - 8 10'],
    ['struck-through rows=excused:tobi', annotate(5, 0, 'struck-through', 'tobi'), '10 0 8 -'],
    ['struck-through cells=ignore', annotate(4, 2, 'struck-through', '2d'), baseline],
    ['formulas without a result=ignore', annotate(4, 2, 'uncalculated', '=E4'), baseline],
  ])('raises a question that offers %s', async (offer, annotations, totals) => {
    const [subject, answer] = offer.split('=');
    const { questions } = await grade(text, {}, {}, annotations);
    expect(listOffers(questions)).toContainEqual([subject, answer]);
    expect((await grade(text, { [subject!]: answer }, {}, annotations)).totals).toBe(totals);
  });

  it.each([
    [annotate(2, 1, 'comment', 'Class representative')],
    [annotate(2, 2, 'uncalculated', '=E2')],
    [annotate(4, 3, 'uncalculated', '=SUM(E4:F4)')],
  ])('raises no question where no grade can change: %j', async (annotations) => {
    expect((await grade(text, {}, {}, annotations)).totals).toBe(baseline);
  });

  it("is rejected with an explanation if an id's formula has no result", () =>
    expect(grade(text, {}, {}, annotate(2, 0, 'uncalculated', '=B2'))).rejects.toThrow(
      'cell A2 has the formula =B2, but no result',
    ));
});

it.each([
  ['a footer', `${buildRoster('No.,id,name', '1,ID,FIRST LAST')}\nPrinted on 22 November 2020,,`],
  ['a footer among the ids', `${rosterWith()}\nPrinted on 22 November 2020,`],
  ['a signature line', `${rosterWith()}\n任课教师签字：,日期：\n共 4 人,`],
  ['an average without values', `${rosterWith()}\n,Average`],
  ['a sentence', `${rosterWith()}\nPlease return this list to the office.,`],
  ['a heading', buildRoster('No.,id,name\nLab A,,', '1,ID,FIRST LAST')],
  ["Canvas' test student", `${rosterWith()}\n9001,"Student, Test"`],
  ["Blackboard's preview user", `${rosterWith()}\nklee_previewuser,Kim Lee`],
])('skips %s in the roster', async (_, text) => {
  expect((await grade(text)).totals).toBe(baseline);
});

it.each([
  ['Rin may hand in on Monday', '10 0 ? 10'],
  ['Everyone gets an extension of one day', '10 0 ? 10'],
  ['Piet is in hospital', '10 ? 8 10'],
  ['Rin has until Monday; Piet is in hospital.', '10 ? ? 10'],
  ['Instructor: Dr. Sato', baseline],
])('reads the footer "%s"', async (line, totals) => {
  expect((await grade(`${buildRoster('No.,id,name', '1,ID,FIRST LAST')}\n${line},,`)).totals).toBe(
    totals,
  );
});

it('treats tutorial groups whose members submit individually as sections', async () => {
  const groups = 'Tutorial Mon 10:00|Tutorial Mon 10:00|Tutorial Tue 14:00|Tutorial Tue 14:00';
  const { totals, notes } = await grade(rosterWith(['Group', groups]));
  expect([totals, notes.join()]).toEqual([baseline, expect.stringContaining('--groups teams')]);
  expect((await grade(rosterWith(['Group', 'A|A|B|B']))).totals).toBe('10 ? ? ?');
});

it('asks about a student with no work whose status says it was submitted', async () => {
  const { totals } = await grade(rosterWith(['Status', Array(4).fill('Turned in').join('|')]));
  expect(totals).toBe('10 ? 8 10');
});
