import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { runCourseInProcess } from '../../../bin/testing/run-course-in-process.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { nightlyUnless } from '../../../test/support/nightly.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { unpack } from '../../results/setup/unpack.ts';
import { reuseGradings } from '../../testing/reuse-gradings.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import { openStore } from '../open-store.ts';
import { findPostgres, TestPostgres } from '../postgres/testing/start-postgres.ts';
import { StoreFile } from '../store-file.ts';

reuseGradings();

// Each release graded a week in each database that it had, and then adjusted the grades, as in
// scripts/record-release.mjs. Its folder has the inputs, the week without its pages, that release's
// JSON export as grades.json and, for PostgreSQL, the output of `pg_dump --no-owner --inserts`.
const archive = join(import.meta.dirname, '../testing/released-classes.tar.gz');
const releases = [
  ...'ee9ba68 9298a763 e1bf4cbc fab300bd f53757c9 0d69a0a9 bee4f7cd ba41c135'.split(' '),
  '0.9.0',
  '0.10.0',
  '0.11.0',
  '0.12.0',
  '0.13.0',
  '0.14.0',
];
/** The releases whose classes have today's schema. */
const unmigrated = ['0.13.0', '0.14.0'];
const pagePattern = /\/week\/(\.revision$|index\.html$|feedback\/)/;
const regrade = 'grade in --roster roster.csv --assignment week.json --sandbox auto --out week';

const hasPostgres = findPostgres() !== undefined;
if (!hasPostgres)
  reportSkipped('released classes in a database, because PostgreSQL is not installed');

const root = mkdtempSync(join(tmpdir(), 'released classes '));
let server: TestPostgres;
let databaseCount = 0;
beforeAll(async () => {
  await unpack(archive, join(root, 'weeks'));
  if (hasPostgres) server = await TestPostgres.start();
});
afterAll(async () => {
  await server?.destroy();
  rmSync(root, { recursive: true });
});

async function query(address: string, sql: string) {
  const client = new pg.Client(address);
  await client.connect();
  return client.query(sql).finally(() => client.end());
}

interface ExportedLearner {
  id: string;
  total: number;
  excused?: boolean;
  exercises: { points: number }[];
}

function listGrades(json: string) {
  return JSON.parse(json).learners.map(({ id, total, excused, exercises }: ExportedLearner) =>
    excused ? { id, excused } : { id, total, points: exercises.map(({ points }) => points) },
  );
}

function listHeld(learners: readonly { id: string; total: number | null }[]): string[] {
  return learners.filter(({ total }) => total === null).map(({ id }) => id);
}

function listMarks(json: string) {
  return JSON.parse(json).learners.map(
    ({ id, total, extensionDays, comment, lineComments }: Record<string, unknown>) => {
      return { id, total, extensionDays, comment, lineComments };
    },
  );
}

async function restoreWeek(release: string, kind: string) {
  const dir = createTempDir('released class ');
  cpSync(join(root, 'weeks', `${release}-${kind}`), dir, {
    recursive: true,
    preserveTimestamps: true,
  });
  const read = (path: string) => readFileSync(join(dir, path), 'utf8');
  const address = kind === 'postgres' && server.address.replace(/\w+$/, `week${++databaseCount}`);
  const location = address && { ...JSON.parse(read('week/database.json')), database: address };
  if (address) {
    await query(server.address, `create database week${databaseCount}`);
    await query(address, read('database.sql'));
    writeFileSync(join(dir, 'week/database.json'), JSON.stringify(location));
  }
  const run = async (command: string, ...args: string[]) => {
    const result = await runCourseInProcess(dir, ['class', ...command.split(' '), ...args]);
    expect(result.code, `${command}: ${result.err}`).toBeLessThan(2);
    return result.out;
  };
  return {
    dir,
    read,
    out: join(dir, 'week'),
    run,
    released: listGrades(read('grades.json')),
    exportGrades: async () => listGrades(await run('export --format json --out week')),
    exportMarks: async () => listMarks(await run('export --format json --out week')),
    async execute(sql: string) {
      if (address) return query(address, `set search_path to "class_${location.class}"; ${sql}`);
      const file = new StoreFile(join(dir, 'week/class.db'));
      file.exec(sql);
      return file.close();
    },
    /** Returns a hash of each file in the week's folder, or the contents of its tables. */
    async snapshot() {
      const files = readdirSync(join(dir, 'week'), { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && entry.name !== 'changes-preview.txt')
        .map((entry) => join(entry.parentPath, entry.name))
        // A class that needs no migration gets its pages from whichever build opens it.
        .filter((path) => !unmigrated.includes(release) || !pagePattern.test(path))
        .map((path) => [path, hashBytes(readFileSync(path))]);
      if (!address) return { files };
      const schemas = ['course', `class_${location.class}`];
      const sql = schemas.map((name) => `schema_to_xml('${name}', true, false, '') as "${name}"`);
      // The pages of a shared class follow its database, so only the tables must stay the same.
      return { tables: (await query(address, `select ${sql}`)).rows };
    },
  };
}

describe.each(['sqlite', 'postgres'])('a class in %s', (kind) => {
  const isMissing = kind === 'postgres' && !hasPostgres;
  const stored = kind === 'postgres' ? releases.slice(1) : releases;

  describe.skipIf(isMissing).each(stored)('from release %s', (release) => {
    it('has the same grades, and is unchanged by commands that only read', async () => {
      const week = await restoreWeek(release, kind);
      const before = await week.snapshot();
      expect(await week.exportGrades()).toEqual(week.released);
      expect(await week.run('history --out week')).toContain('Explained in person');
      await week.run('attempt ada --out week');
      await week.run('term week --out term');
      await week.run(`${regrade} --dry-run`);
      expect(await week.snapshot()).toEqual(before);
    });

    it('keeps its grades and adjustments when a command changes it', async () => {
      const week = await restoreWeek(release, kind);
      const history = await week.run('history --out week');
      await week.run('comment dan Hello --out week');
      expect(await week.exportGrades()).toEqual(week.released);
      expect(await week.run('history --out week')).toContain(history);
    });

    it(
      'can be previewed without a change, and then regraded',
      nightlyUnless(release === stored[0]),
      async () => {
        const week = await restoreWeek(release, kind);
        const before = await week.snapshot();
        expect(await week.run(`${regrade} --preview`)).toContain('would change');
        expect(await week.snapshot()).toEqual(before);
        await week.run(regrade);
        const grades = await week.exportGrades();
        expect(listHeld(grades)).toEqual(listHeld(week.released));
        // The others have partial points, which depend on the tests of the day.
        expect(grades.slice(0, 2)).toEqual(week.released.slice(0, 2));
      },
    );

    // No release before 0.14.0 stored these files, so it's as if they had been in the upload all along.
    it(
      'is regraded the same if an upload has a final project',
      nightlyUnless(kind === 'sqlite' && release === '0.13.0'),
      async () => {
        const regradeWith = async (files: Record<string, string>) => {
          const week = await restoreWeek(release, kind);
          writeFiles(join(week.dir, 'in/ada'), files);
          await week.run(regrade);
          const attempts = await week.run('attempt ada --out week');
          const trees = readdirSync(join(week.out, 'submissions'));
          return { grades: await week.exportGrades(), attempts, trees };
        };
        const project = { 'concierge/run': 'exec python3 main.py', 'concierge/main.py': 'a = 1' };
        expect(await regradeWith(project)).toEqual(await regradeWith({}));
      },
    );
  });

  it.skipIf(isMissing)("knows which of 0.10.0's adjustments were a team's", async () => {
    const week = await restoreWeek('0.10.0', kind);
    const roster = join(week.dir, 'roster.csv');
    writeFileSync(roster, readFileSync(roster, 'utf8').replace(',,,Quorum', ',,,Raft'));
    const { err } = await runCourseInProcess(week.dir, ['class', ...regrade.split(' ')]);
    expect(err).toContain('Finn Falk (finn) had "Quorum", and now has "Raft".');
    const answered = `${regrade} --answer roster=current`;
    expect(await week.run(`${answered} --preview`)).toMatch(/\(finn\): 8 of 10 -> 0 of 10/);
    expect(await week.run(answered)).toMatch(/\(finn\): 8 of 10 -> 0 of 10/);
    expect((await week.exportMarks()).slice(-2)).toMatchObject([
      { id: 'eva', total: 8, extensionDays: 3 },
      { id: 'finn', total: 0, extensionDays: 0 },
    ]);
  });

  it.skipIf(isMissing)('keeps its old tables if its rows cannot be converted', async () => {
    const week = await restoreWeek('0.12.0-teams', kind);
    await week.execute("update extensions set members = '!' || members");
    await expect(openStore(week.out)).rejects.toThrow("record of teams can't be read");
    await expect(week.execute('select upload_id from overrides')).rejects.toThrow('upload_id');
    await week.execute('update extensions set members = substr(members, 2)');
    await (await openStore(week.out)).close();
    expect(await week.exportMarks()).toEqual(listMarks(week.read('grades.json')));
  });

  it.skipIf(isMissing)('loses nothing if its migration stops at the last step', async () => {
    const week = await restoreWeek(stored[0]!, kind);
    await week.execute('create table time_corrections (obstacle text)');
    await expect(openStore(week.out)).rejects.toThrow(/time_corrections"? already exists/);
    await week.execute('drop table time_corrections');
    await (await openStore(week.out)).close();
    expect(await week.exportGrades()).toEqual(week.released);
  });
});

// 0.11.0 gave Red 7 points, an extension and comments. Ben had his own points before that, and Cy
// got some afterwards. Flo then joined, Kit dropped the class, and Ivy, Jo and Lu left: Ivy keeps
// the marks, Lu doesn't, and Jo's questions are open. Max went to another team and came back. In
// Blue, Ed is an exception, and the marking page skipped Hal in his nameless team. `copy` has a
// colleague's marks from before the teams changed and Blue handed in again. merged.json is 0.11.0's
// result of merging it.
describe.for(['sqlite', 'postgres'])('the teams of a class from 0.11.0 in %s', (kind) => {
  const test = it.skipIf(kind === 'postgres' && !hasPostgres);
  const restoreTeams = () => restoreWeek('0.11.0-teams', kind);

  test.each([
    'history',
    'attempt ada 1',
    'grade --sandbox auto',
    'add flo warm-up.ts --submitted 2020-03-09T12:00:00Z --sandbox auto',
  ])('keep their marks after `%s`', async (command) => {
    const week = await restoreTeams();
    writeFileSync(join(week.dir, 'warm-up.ts'), `${week.read('in/Ada Abel/start/warm-up.ts')}\n`);
    await week.run(`${command} --out week`);
    expect(await week.exportMarks()).toEqual(listMarks(week.read('grades.json')));
  });

  test.each(['history', 'grade --sandbox auto'])(
    'get only the new marks of an older copy after `%s`',
    async (command) => {
      const week = await restoreTeams();
      await week.run(`${command} --out week`);
      const report = await week.run('merge copy --sandbox auto --out week');
      expect(report).toContain('Merged 3 changes');
      expect(report).toContain('1 conflict');
      expect(await week.exportMarks()).toEqual(listMarks(week.read('merged.json')));
    },
  );

  test.each([
    ['grade --sandbox auto --answer authors=saved', { total: 7, extensionDays: 3 }],
    ['override jo start/warm-up none;extend jo none', { total: 0, extensionDays: 0 }],
  ])('hold the one who left until `%s`', async (commands, marks) => {
    const week = await restoreTeams();
    expect(listHeld(await week.exportMarks())).toEqual(['jo']);
    for (const command of commands.split(';')) await week.run(`${command} --out week`);
    expect(await week.exportMarks()).toContainEqual(
      expect.objectContaining({ id: 'jo', ...marks }),
    );
  });

  test('pass their marks to a newcomer, and take them from someone who moves', async () => {
    const week = await restoreTeams();
    const roster = week
      .read('roster.csv')
      .replace('Ben Brandt,Red', 'Ben Brandt,Blue')
      .concat('nia,Nia Noor,Red,\n');
    writeFileSync(join(week.dir, 'roster.csv'), roster);
    await week.run('grade --answer roster=current --sandbox auto --out week');
    const marks = await week.exportMarks();
    // Red's points replaced Ben's own 2 only for as long as they reached him.
    expect([marks[1], marks.find(({ id }: ExportedLearner) => id === 'nia')]).toMatchObject([
      { id: 'ben', total: 1.8, extensionDays: 2, comment: 'Thanks, Ben', lineComments: [] },
      { total: 7, extensionDays: 3, comment: 'Well done', lineComments: [{ text: 'Why?' }] },
    ]);
  });
});

// 0.12.0 gave each team points, and Red, Blue and Pink an extension. Red has comments, and Ben is
// exempt from its points. Jo is Ivy's confirmed partner. Cy then moved from Red to Blue, Flo brought
// Green's work and points to Gold, which had its own, and Kit, who sent Pink's work, dropped the
// class. `copy` has a colleague's changes from before that. merged.json is 0.12.0's result of merging it.
describe.for(['sqlite', 'postgres'])('the teams of a class from 0.12.0 in %s', (kind) => {
  const test = it.skipIf(kind === 'postgres' && !hasPostgres);
  const restoreTeams = () => restoreWeek('0.12.0-teams', kind);

  test.each(['history', 'attempt ada 1', 'grade --sandbox auto'])(
    'keep their marks and holds after `%s`',
    async (command) => {
      const week = await restoreTeams();
      await week.run(`${command} --out week`);
      const marks = await week.exportMarks();
      expect(marks).toEqual(listMarks(week.read('grades.json')));
      expect(listHeld(marks)).toEqual(['flo', 'gus', 'hal']);
    },
  );

  test("have one row for each of their changes, and a record of each upload's authors", async () => {
    const { data, close } = await openStore((await restoreTeams()).out);
    onTestFinished(close);
    const uploads = await data.facts.get('authors');
    const rows = await data.adjustments.list('overrides');
    const getName = (id?: string) => uploads.find((one) => one.id === id)?.name;
    expect(
      rows.map(({ learner, uploadId, points }) => [getName(uploadId) ?? learner, points]),
    ).toEqual([
      ['Ada Abel', 7],
      ['ben', null],
      ['Blue', 5],
      ['Flo Fink', 3],
      ['Gus Gray', 6],
      ['Ivy Imhof', 9],
      ['Kit Kern', 8],
      ['Ivy Imhof', 8],
    ]);
    expect(Object.fromEntries(uploads.map((one) => [one.name, one]))).toMatchObject({
      'Ada Abel': { authors: ['ada', 'ben'], senders: ['ada'], team: 'Red', named: null },
      Blue: { authors: ['cy', 'di', 'ed'], senders: [], team: 'Blue', decidedBy: 'evidence' },
      'Ivy Imhof': { authors: ['ivy', 'jo'], senders: ['ivy'], team: '', decidedBy: 'answer' },
      'Kit Kern': { authors: ['kit', 'lu', 'max'], senders: ['kit'], team: 'Pink' },
      'Blue (no files)': { key: '', authors: ['cy', 'di', 'ed'] },
    });
  });

  test('keep the author and time of each change', async () => {
    const week = await restoreTeams();
    expect(await week.run('history ben --out week')).toMatch(
      /5 Jan 2027, \S+ UTC {2}lee\n.*set the points to 7, for the team: Read\n.* lee\n.*removed the override/,
    );
  });

  test('keep an exemption with its student if his id is corrected', async () => {
    const week = await restoreTeams();
    writeFileSync(join(week.dir, 'roster.csv'), week.read('roster.csv').replace('ben,', 'bb,'));
    const answer = ['--answer', 'student Ben Brandt (bb)=Ben Brandt (ben)'];
    await week.run('grade --sandbox auto --out week', ...answer);
    expect((await week.exportMarks()).slice(0, 2)).toMatchObject([
      { id: 'ada', total: 7 },
      { id: 'bb', total: 10, extensionDays: 3 },
    ]);
  });

  test.each(['history', 'grade --sandbox auto'])(
    'get only the new marks of an older copy after `%s`',
    async (command) => {
      const week = await restoreTeams();
      await week.run(`${command} --out week`);
      const report = await week.run('merge copy --sandbox auto --out week');
      expect(report).toContain('Merged 3 changes by kim.');
      expect(report).toMatch(/1 conflict.*\n {2}Ivy Imhof \(ivy\) and Jo Jung \(jo\), points/);
      expect(await week.exportMarks()).toEqual(listMarks(week.read('merged.json')));
    },
  );
});

// Ada and Ben of Red submitted different work, so 0.12.0 asked whether the groups are teams. It took
// Blue for a team, and gave Ed the work that Di sent. Ivy's work names Jo, who has none.
describe('the open questions of a class from 0.12.0', () => {
  it('hold the same students', async () => {
    const week = await restoreWeek('0.12.0-questions', 'sqlite');
    expect(await week.exportGrades()).toEqual(week.released);
    expect(listHeld(week.released)).toEqual(['ada', 'ben', 'jo']);
  });

  it('stay open after a regrade, which no longer guesses that a group is a team', async () => {
    const week = await restoreWeek('0.12.0-questions', 'sqlite');
    await week.run('grade --sandbox auto --out week');
    expect(listHeld(await week.exportGrades())).toEqual(['ada', 'ben', 'ed', 'jo']);
  });

  it.each([
    ['--groups teams --answer authors=named', [7, 7, 4.9, 4.9, 7, 7]],
    ['--groups sections --answer authors=roster', [7, 4, 4.9, 0, 7, 0]],
  ])('are answered by %s', async (answers, totals) => {
    const week = await restoreWeek('0.12.0-questions', 'sqlite');
    await week.run(`grade ${answers} --sandbox auto --out week`);
    expect((await week.exportGrades()).map(({ total }: ExportedLearner) => total)).toEqual(totals);
  });
});
