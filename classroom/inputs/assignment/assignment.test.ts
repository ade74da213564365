import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Exercise } from '../../../exercises/catalog.ts';
import { ClassInputError } from '../common/class-input-error.ts';
import { parseAssignment } from './assignment.ts';
import { computeLateness, getExtendedDueMs } from './late-policy.ts';
import { parseRoster } from './roster.ts';

const catalog = ['etcd/watch', 'etcd/lease'].map(
  (id) => ({ id, points: { A: 60, B: 40 }, answerKey: `/course/${id}` }) as unknown as Exercise,
);
const parse = (value: unknown, path = 'a.json') =>
  parseAssignment(typeof value === 'string' ? value : JSON.stringify(value), path, catalog);

describe('parseAssignment', () => {
  it('defaults to every exercise with its default points', () => {
    const { exercises, dueMs, feedback } = parse({});
    expect(exercises.map(({ exercise, points }) => [exercise.id, points])).toEqual([
      ['etcd/watch', 100],
      ['etcd/lease', 100],
    ]);
    expect({ dueMs, feedback }).toEqual({ dueMs: null, feedback: 'class' });
  });

  it.each([
    ['etcd/watch', '{"exercises": ["etcd/watch", "etcd/lease", "etcd/watch"]}'],
    ['etcd/watch', '{"exercises": {"etcd/watch": 10, "etcd/watch": 5}}'],
    ['exercises', '{"exercises": ["etcd/watch"], "exercises": ["etcd/lease"]}'],
    ['due', '{"due": "2026-11-30T12:00Z", "due": "2026-12-01T12:00Z"}'],
  ])('rejects a second "%s" in %s', (name, text) => {
    expect(() => parse(text)).toThrow(`a.json: "${name}" is listed twice.`);
  });

  it('accepts a repetition that leaves no doubt', () => {
    const text = '{"title": "weight", "weight": 2, "weight": 2, "goals": ["a", "a"]}';
    expect(parse(text)).toMatchObject({ weight: 2, goals: ['a'] });
  });

  it('uses default points for a list of exercises, and rejects an invalid list', () => {
    const { exercises } = parse({ exercises: ['etcd/lease'] });
    expect(exercises).toMatchObject([{ exercise: { id: 'etcd/lease' } }]);
    const defaultPoints = Object.values(exercises[0]!.exercise.points).reduce((a, b) => a + b, 0);
    expect(exercises[0]!.points).toBe(defaultPoints);
    expect(() => parse({ exercises: ['etcd/leash'] })).toThrow('there is no exercise "etcd/leash"');
    expect(() => parse({ exercises: 7 })).toThrow(
      expect.objectContaining({ fix: expect.stringContaining('"etcd/mvcc-store": 10') }),
    );
  });

  it('parses custom points and the deadline', () => {
    const { exercises, dueMs } = parse({
      exercises: { 'etcd/lease': 10 },
      due: '2026-11-30T23:59:00+01:00',
    });
    expect(exercises).toMatchObject([{ exercise: { id: 'etcd/lease' }, points: 10 }]);
    expect(dueMs).toBe(Date.parse('2026-11-30T22:59:00Z'));
  });

  it('accepts a time zone', () => {
    const text = '{"due": "2026-11-30T23:59", "timeZone": "Europe/Berlin"}';
    expect(parse(text)).toMatchObject({
      dueMs: Date.parse('2026-11-30T22:59:00Z'),
      timeZone: 'Europe/Berlin',
    });
  });

  it('uses custom answer keys where they exist', () => {
    const dir = mkdtempSync(join(tmpdir(), 'answer-keys-'));
    mkdirSync(join(dir, 'keys/etcd/watch'), { recursive: true });
    writeFileSync(join(dir, 'keys/etcd/watch/suite.test.ts'), '');
    const { exercises } = parse({ answerKeys: 'keys' }, join(dir, 'a.json'));
    rmSync(dir, { recursive: true });
    expect(exercises.map(({ exercise }) => exercise.answerKey)).toEqual([
      join(dir, 'keys/etcd/watch'),
      '/course/etcd/lease',
    ]);
  });

  it.each([
    ['invalid JSON', '{', /a\.json: invalid JSON/],
    ['an unknown exercise', { exercises: { 'etcd/wtach': 1 } }, /no exercise "etcd\/wtach"/],
    ['a misspelled field', { exercices: {} }, /exercices/],
    ['a deadline without a time zone', { due: '2026-11-30 23:59' }, /due is "2026-11-30 23:59"/],
    ['an unknown time zone', { timeZone: 'Berlin' }, /timeZone is "Berlin"/],
    [
      'a late policy without a deadline',
      { late: { percentPerDay: 10 } },
      /late is set, but due is not/,
    ],
    ['a missing answer key directory', { answerKeys: 'nowhere' }, /answerKeys points to .*nowhere/],
    [
      'a percentage over 100',
      { due: '2026-11-30T23:59Z', late: { percentPerDay: 200 } },
      /percentPerDay is 200/,
    ],
  ])('rejects %s', (_, value, message) => {
    expect(() => parse(value)).toThrow(ClassInputError);
    expect(() => parse(value)).toThrow(message);
  });
});

describe('parseRoster', () => {
  it('requires only an id column', () => {
    expect(parseRoster('ID\nada\nbob\n', 'r.csv')).toMatchObject([
      { id: 'ada', name: 'ada', email: '', group: '', extension: null, entry: 'ada' },
      { id: 'bob' },
    ]);
  });

  it('parses all standard columns from a file with semicolons and a BOM', () => {
    const text =
      '\uFEFFid;name;email;group;extension;submitted;entry\n1;Ada L.;a@x.org;g1;48h;2026-11-30T10:00Z;lovelace_1\n';
    expect(parseRoster(text, 'r.csv')).toEqual([
      {
        id: '1',
        name: 'Ada L.',
        email: 'a@x.org',
        group: 'g1',
        entry: 'lovelace_1',
        extension: { hours: 48 },
        submittedMs: Date.parse('2026-11-30T10:00Z'),
        excused: false,
        section: '',
        logins: ['1', 'a@x.org'],
      },
    ]);
  });

  it("accepts an LMS gradebook and collects all of a student's logins", () => {
    const canvas = [
      'Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (98)',
      ',,,,,Manual Posting',
      '    Points Possible,,,,,10',
      '"Lee, Ann",22,00123,alee,Lab A,EX',
      `"Student, Test",23,,${'0a'.repeat(20)},Lab A,`,
    ].join('\n');
    expect(parseRoster(canvas, 'r.csv', { title: 'Week 1' })).toEqual([
      expect.objectContaining({
        id: '22',
        name: 'Lee, Ann',
        section: 'Lab A',
        excused: true,
        logins: ['22', '00123', 'alee'],
      }),
    ]);
    const moodle = 'Identifier,Full name,Email address,Grade\nParticipant 4711,Ann Lee,a@x.org,\n';
    expect(parseRoster(moodle, 'r.csv')).toMatchObject([
      { id: 'a@x.org', name: 'Ann Lee', logins: ['a@x.org', '4711'] },
    ]);
  });

  it('reads submission times and extensions from a Moodle grading worksheet', () => {
    const parseTimes = (header: string, ...cells: string[]) => {
      const text = [header, cells.map((cell) => `"${cell}"`).join(',')].join('\n');
      const [learner] = parseRoster(text, 'r.csv', { clockZone: 'Europe/Berlin' });
      return [learner!.submittedMs, learner!.extension];
    };
    const english =
      'Identifier,Full name,Email address,Status,Grade,Last modified (submission),Last modified (grade)';
    const german =
      'ID,Vollständiger Name,E-Mail-Adresse,Status,Bewertung,Zuletzt geändert (Abgabe),Zuletzt geändert (Bewertung)';
    const identity = ['Participant 4711', 'Ann Lee', 'a@x.org'];
    const late = 'Submitted for grading - 1 day 8 hours late';
    const until = 'Extension granted until: Wednesday, 2 December 2026, 8:00 AM';
    const submittedMs = Date.parse('2026-12-01T07:00:00Z');
    const day = 24 * 3_600_000;
    expect(
      parseTimes(english, ...identity, late, '', 'Tuesday, 1 December 2026, 8:00 AM', '-'),
    ).toEqual([submittedMs, null]);
    expect(
      parseTimes(german, ...identity, '', '', 'Dienstag, 1. Dezember 2026, 08:00', '-')[0],
    ).toBe(submittedMs);
    expect(parseTimes(english, ...identity, `${late} - ${until}`, '', '-', '-')).toEqual([
      null,
      { untilMs: submittedMs + day },
    ]);
  });

  it("strips Brightspace's # markers and skips a totals row", () => {
    const header = 'OrgDefinedId,Username,Last Name,First Name,Email,End-of-Line Indicator';
    const text = `${header}\n#00123,#alee,Lee,Ann,a@x.org,#\nSumme: 1,,,,20.00,\n`;
    expect(parseRoster(text, 'r.csv')).toEqual([
      expect.objectContaining({
        id: '00123',
        name: 'Ann Lee',
        logins: ['00123', 'alee', 'a@x.org'],
      }),
    ]);
    expect(parseRoster('id,name\nsum,Ann Sum\n', 'r.csv')).toHaveLength(1);
  });

  it("accepts spreadsheet dates unless they're ambiguous", () => {
    const read = (text: string) =>
      parseRoster(`id;submitted\nada;${text}\n`, 'r.csv', { timeZone: 'Europe/Berlin' })[0]!
        .submittedMs;
    expect(read('01.12.2026 08:00')).toBe(Date.parse('2026-12-01T07:00:00Z'));
    expect(() => read('01/12/2026 08:00')).toThrow(
      /line 2: submitted .* day and month are ambiguous/,
    );
  });

  it.each([
    ['Matrikelnummer;Nachname;Vorname\n00123;Lee;Ann\n', '00123'],
    ['Student ID,First name,Last name\n123.0,Ann,Lee\n', '123'],
    ['Name;Vorname;E-Mail\nLee;Ann;a@x.org\n', 'a@x.org'],
    ['ID number,Full name,Email address\n,Ann Lee,a@x.org\n', 'a@x.org'],
  ])('recognizes alternative column names: %j', (text, id) => {
    expect(parseRoster(text, 'r.csv')).toMatchObject([{ id, name: 'Ann Lee' }]);
  });

  it.each([
    ['a misspelled column', 'id,extention\nada,72h\n', /"extention".* Did you mean "extension"/],
    [
      'an id that a spreadsheet rounded',
      'id;name\n1,20E+05;Ada\n',
      /line 2: the id "1,20E\+05".*digits are lost/,
    ],
    ['an invalid excused value', 'id,excused\nada,perhaps\n', /line 2: excused is "perhaps"/],
    ['an ambiguous time zone', 'id,submitted\nada,2026-12-01 08:00 CST\n', /-06:00 or \+08:00/],
    ['a roster without students', 'id,name\n', /no students/],
    ['a roster without an id column', 'name\nada\n', /no "id" column, only name/],
    ['an empty id', 'id,name\n,ada\n', /line 2: the id is empty/],
    ['a duplicate id', 'id\nada\nbob\nada\n', /line 4: the id "ada" already appears on line 2/],
    ['a vague extension', 'id,extension\nada,some days\n', /line 2: extension is "some days"/],
    ['an unclosed quote', 'id,name\n1,"ada\n', /isn't valid CSV/],
  ])('rejects %s', (_, text, message) => {
    expect(() => parseRoster(text, 'r.csv')).toThrow(ClassInputError);
    expect(() => parseRoster(text, 'r.csv')).toThrow(message);
  });
});

describe('the late penalty', () => {
  const hour = 3_600_000;
  const rule = { percentPerDay: 10, graceMinutes: 15, atMostPercent: 50, closesAfterDays: 7 };

  it.each([
    ['on time', -1, 0],
    ['within the grace period', 0.25, 0],
    ['an hour late', 1, 10],
    ['a day late', 24, 10],
    ['a day and a minute late', 24 + 1 / 60, 20],
    ['late enough to reach the cap', 24 * 6, 50],
    ['on the closing day', 24 * 7, 50],
    ['after the closing day', 24 * 7 + 1, 100],
  ])('is correct for work submitted %s', (_, hours, percentOff) => {
    expect(computeLateness(1e12 + hours * hour, 1e12, rule).percentOff).toBe(percentOff);
  });

  it('is zero without a late policy or a deadline', () => {
    expect(computeLateness(2e12, 1e12, null)).toEqual({ lateMs: 1e12, percentOff: 0 });
    expect(computeLateness(2e12, null, rule)).toEqual({ lateMs: 0, percentOff: 0 });
  });

  it("is measured from the student's extended deadline", () => {
    expect(getExtendedDueMs(1e12, { hours: 48 })).toBe(1e12 + 48 * hour);
    expect(getExtendedDueMs(1e12, { untilMs: 3e12 })).toBe(3e12);
    expect(getExtendedDueMs(1e12, { untilMs: 1 }), 'an extension never shortens').toBe(1e12);
    expect(getExtendedDueMs(null, { hours: 48 })).toBeNull();
  });
});
