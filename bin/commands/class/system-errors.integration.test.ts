import { execFileSync } from 'node:child_process';
import {
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { OpenedClass } from '../../../classroom/points/opened-class.ts';
import { Facts } from '../../../classroom/store/facts.ts';
import { writeFiles } from '../../../classroom/testing/write-archives.ts';
import { builtFile } from '../../../grader/hosting.ts';
import { isWindows } from '../../../platform/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { runCourseInProcess } from '../../testing/run-course-in-process.ts';
import { readClass } from './change-class.ts';

const root = mkdtempSync(join(tmpdir(), 'system errors '));
let folder = join(root, 'graded');
const grade = 'grade in --assignment week.json --sandbox auto --out week';
const assignment = (points: number) => JSON.stringify({ exercises: { 'start/warm-up': points } });
const run = (command: string) => runCourseInProcess(folder, ['class', ...command.split(' ')]);
const readGrades = () => readClass(join(folder, 'week'), (course) => course.gradebook());
const diskFull = Object.assign(new Error('no space'), { code: 'ENOSPC' });
const failure = (text: string) => ({ code: 2, err: expect.stringContaining(text) });

beforeAll(async () => {
  writeFiles(folder, { 'in/ada/start/warm-up.ts': 'export {};', 'week.json': assignment(10) });
  await run(grade);
});
beforeEach(() => {
  folder = createTempDir('test ', root);
  cpSync(join(root, 'graded'), folder, { recursive: true });
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

it.each([grade, 'report --out week', 'term week', 'merge ../graded/week --out week'])(
  'names a missing temporary directory in `%s`',
  async (command) => {
    const missing = join(folder, 'missing');
    vi.stubEnv(isWindows ? 'TEMP' : 'TMPDIR', missing);
    expect(await run(command)).toMatchObject(
      failure(`Can't use the temporary directory ${missing}`),
    );
  },
);

it.each([
  { command: grade, errcode: 5 },
  { command: grade.replace('--out week', '--out new'), errcode: 5 },
  { command: 'comment ada Hello --out week', errcode: 5 },
  { command: 'report --out week', errcode: 3850 },
])('says at once that a disk has no file locks in `$command`', async ({ command, errcode }) => {
  let waitedMs = 0;
  const { exec } = DatabaseSync.prototype;
  vi.spyOn(DatabaseSync.prototype, 'exec').mockImplementation(function (this: DatabaseSync, sql) {
    if (!this.location()?.startsWith(realpathSync(folder))) return exec.call(this, sql);
    // For ENOLCK, SQLite waits and reports SQLITE_BUSY. For ENOSYS, it reports SQLITE_IOERR_LOCK.
    if (errcode === 5) waitedMs += Number(this.prepare('pragma busy_timeout').get()!.timeout);
    throw Object.assign(new Error('database is locked'), { errcode });
  });
  expect(await run(command)).toMatchObject(failure("This disk doesn't support file locks"));
  expect(waitedMs).toBe(0);
});

it("keeps the old rules and students if a run can't store its questions", async () => {
  const before = await readGrades();
  writeFiles(folder, { 'in/ben/start/warm-up.ts': 'export {};', 'week.json': assignment(20) });
  const { set } = Facts.prototype;
  vi.spyOn(Facts.prototype, 'set').mockImplementation(function (this: Facts, ...args) {
    return args[0] === 'questions' ? Promise.reject(diskFull) : set.apply(this, args);
  });
  expect(await run(grade)).toMatchObject(failure('The disk is full.'));
  expect(await readGrades()).toEqual(before);
});

it("says that points were saved if only the pages couldn't be written", async () => {
  vi.spyOn(OpenedClass.prototype, 'write').mockImplementation(() => {
    throw diskFull;
  });
  expect(await run('override ada warm-up 7 --reason Read --out week')).toMatchObject(
    failure('Your change was saved'),
  );
  expect((await readGrades()).rows[0]!.total).toBe(7);
});

it("doesn't skip a file that it can't read when it looks for identical files", async () => {
  writeFiles(folder, { 'in/ben/start/warm-up.ts': 'export const a = 1;' });
  const error = Object.assign(new Error('no'), { code: 'EIO' });
  vi.spyOn(OpenedClass.prototype, 'readSolutionText').mockRejectedValue(error);
  expect(await run(grade)).toMatchObject(failure('I/O error'));
});

it.skipIf(isWindows)("doesn't take an inaccessible week for an ungraded one", async () => {
  writeFiles(folder, { 'next/index.html': '' });
  symlinkSync('class.db', join(folder, 'next/class.db'));
  expect(await run('term week next')).toMatchObject(failure('symbolic link loop'));
});

it.skipIf(isWindows).each(['--to table.csv', '> filled.csv'])(
  'fails, and keeps the spreadsheet, if only part of an export fits with %s',
  (destination) => {
    const table = `id,note,Week\n${`other,${'x'.repeat(1000)},\n`.repeat(600)}ada,,\n`;
    writeFiles(folder, { 'table.csv': table });
    // Like a nearly full disk, the limit cuts a write short. Its signal can change the exit code.
    const script = `ulimit -c 0; ulimit -f 500; "$0" "$1" class export --out week --into table.csv --column Week 2>&1 ${destination}; echo $?`;
    const args = ['-c', script, process.execPath, builtFile('course.js')];
    expect(String(execFileSync('sh', args, { cwd: folder }))).toMatch(/too large.*\n[1-9]\d*\n$/s);
    expect(readFileSync(join(folder, 'table.csv'), 'utf8')).toBe(table);
    expect(readdirSync(folder).filter((name) => name.startsWith('table'))).toHaveLength(1);
  },
);

it.skipIf(isWindows)(
  "isn't stopped by an inaccessible folder that's named like a week",
  async () => {
    for (const name of ['week_', 'week-2']) symlinkSync(name, join(folder, name));
    expect(await run(grade)).toMatchObject({ code: 0 });
    expect(await run('extend ada 2d --out week-02')).toMatchObject({ code: 0 });
  },
);
