import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, chownSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { writeFiles, writeZip } from '../../../classroom/testing/write-archives.ts';
import { builtFile } from '../../../grader/hosting.ts';
import { courseRoot } from '../../../grader/index.ts';
import { nobodyUid } from '../../../learner/testing/unprivileged-user.ts';
import { isWindows } from '../../../platform/index.ts';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { readClass } from './change-class.ts';

const solution = readFileSync(
  join(courseRoot, 'grader/answer-keys/start/warm-up/reference.ts'),
  'utf8',
);
let folder: string;

beforeEach(() => {
  folder = createTempDir('forbidden files ');
  writeFiles(folder, {
    'in/ada/start/warm-up.ts': solution,
    'in/ben/start/warm-up.ts': solution,
    'roster.csv': 'id,name\nada,Ada Abel\nben,Ben Brandt\ncy,Cy Cole\n',
    'week.json': JSON.stringify({ exercises: { 'start/warm-up': 10 } }),
  });
});

function grade() {
  // Without these capabilities, root has to obey a file's mode too.
  const capabilities = '-dac_override,-dac_read_search';
  const setpriv = ['setpriv', `--bounding-set=${capabilities}`, `--inh-caps=${capabilities}`];
  const options = 'in --roster roster.csv --assignment week.json --sandbox auto --out week';
  const command = [
    process.execPath,
    builtFile('course.js'),
    'class',
    'grade',
    ...options.split(' '),
  ];
  const [program, ...args] = process.getuid?.() === 0 ? [...setpriv, ...command] : command;
  const { status, stdout, stderr } = spawnSync(program!, args, { cwd: folder, encoding: 'utf8' });
  return { code: status, out: stdout + stderr };
}

async function readGrades() {
  const { rows } = await readClass(join(folder, 'week'), (course) => course.gradebook());
  return rows.map(({ total, undecided }) => (undecided > 0 ? 'held' : total));
}

/** Grades the class, runs the fix that it prints, and returns the grades before and after. */
async function gradeAndFix() {
  const { code, out } = grade();
  expect(code, out).toBe(1);
  const before = await readGrades();
  const [, fix] = /Fix the permissions with (?:sudo )?(.*?), then/.exec(out.replace(/\n +/g, ' '))!;
  execFileSync('sh', ['-c', fix!]);
  expect(grade().code).toBe(0);
  return [before, await readGrades()];
}

describe.skipIf(isWindows)("a file that the teacher can't read", () => {
  const heldThenGraded = [
    [10, 'held', 0],
    [10, 10, 0],
  ];

  it.each([
    ['ben', 0o000],
    ['ben', 0o400],
    ['ben/start', 0o400],
    ['ben/start/warm-up.ts', 0o000],
    ['ben/start/helper.ts', 0o000],
    ['ben/timestamp.txt', 0o000],
    ['ben/notes.txt', 0o000],
  ])(
    "only holds its student's grade, until the printed fix is run: %s (%d)",
    async (path, mode) => {
      if (/helper|txt/.test(path)) writeFiles(folder, { [`in/${path}`]: '// Hello\n' });
      chmodSync(join(folder, 'in', path), mode);
      expect(await gradeAndFix()).toEqual(heldThenGraded);
    },
  );

  it("holds the grade if it's the student's archive", async () => {
    await writeZip(join(folder, 'in/cy.zip'), { 'start/warm-up.ts': solution });
    chmodSync(join(folder, 'in/cy.zip'), 0);
    expect(await gradeAndFix()).toEqual([
      [10, 10, 'held'],
      [10, 10, 10],
    ]);
  });

  it.runIf(nobodyUid)('can belong to another user', async () => {
    chownSync(join(folder, 'in/ben/start'), nobodyUid!, nobodyUid!);
    chmodSync(join(folder, 'in/ben/start'), 0o700);
    expect(await gradeAndFix()).toEqual(heldThenGraded);
  });

  it("doesn't let a grade from an earlier run stand", async () => {
    grade();
    chmodSync(join(folder, 'in/ben/start/warm-up.ts'), 0);
    expect(await gradeAndFix()).toEqual(heldThenGraded);
  });

  it("holds the grades that it could change, if it's nobody's", async () => {
    writeFiles(folder, { 'in/extensions.txt': '\n' });
    chmodSync(join(folder, 'in/extensions.txt'), 0);
    expect(await gradeAndFix()).toEqual([
      [10, 10, 'held'],
      [10, 10, 0],
    ]);
  });

  it("doesn't matter if it's a picture", async () => {
    writeFiles(folder, { 'in/ben/diagram.png': 'picture' });
    chmodSync(join(folder, 'in/ben/diagram.png'), 0);
    expect(grade().code).toBe(0);
    expect(await readGrades()).toEqual([10, 10, 0]);
  });
});
