// Checks that work that can't be graded is always reported, and never silently scored as zero.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { CourseClass } from '../../commands/class.ts';
import { parseAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { createRepository, git, writeFiles, writeZip } from '../../testing/write-archives.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import type { Findings } from '../read-class/findings.ts';

const catalog = readCatalog(courseRoot);
const stub = getStub(catalog.find(({ id }) => id === 'etcd/lease')!).text;
const solution = 'export class Lessor { grant() {} }\n';
const date = '2026-11-03T10:00:00Z';

const root = mkdtempSync(join(tmpdir(), 'no silent zero '));
const dir = join(root, 'in');
const getEntryPath = (id: string) => join(dir, id);
afterAll(() => rmSync(root, { recursive: true, force: true }));

type WriteSubmission = (path: string) => unknown;
const files =
  (...names: string[]): WriteSubmission =>
  (path) =>
    writeFiles(
      path,
      Object.fromEntries(names.map((name) => [name, name.endsWith('.ts') ? solution : 'x'])),
    );
const file =
  (name: string, text: string): WriteSubmission =>
  (path) =>
    writeFiles(path, { [name]: text });
const zip =
  (...contents: [string, string | Buffer][]): WriteSubmission =>
  (path) =>
    writeZip(`${path}.zip`, Object.fromEntries(contents));

/** Submissions that can't be graded, each with the message that the teacher should see. */
const ungradable: Readonly<Record<string, readonly [WriteSubmission, RegExp]>> = {
  'too-deep': [files(`${'d/'.repeat(13)}lease.ts`), /more than 12 folders deep/],
  'other-exercise': [file('mvcc-store.ts', '1'), /only "mvcc-store.ts" for etcd\/mvcc-store/],
  'empty-archive': [zip(), /it contains no files/],
  'archive-of-macos': [
    zip(['.DS_Store', 'x'], ['__MACOSX/._lease.ts', 'x']),
    /no TypeScript, only "__MACOSX/,
  ],
  'archive-in-folder': [
    (path) => {
      mkdirSync(path);
      return writeZip(join(path, 'a.zip'), {});
    },
    /contains no files/,
  ],
  icloud: [file('.lease.ts.icloud', 'x'), /only a pointer to the file/],
  google: [file('lease.gdoc', '{}'), /only a pointer to the file/],
  shortcut: [file('lease.ts.url', 'x'), /only a pointer to the file/],
  rar: [file('work.rar', 'x'), /pack it as \.zip/],
  'text-file': [file('solution.txt', solution), /doesn't end in "\.ts"/],
  'jsx-file': [file('lease.tsx', solution), /doesn't end in "\.ts"/],
  'no-ending': [file('lease', solution), /doesn't end in "\.ts"/],
  javascript: [file('lease.js', 'exports.Lessor = 1'), /doesn't end in "\.ts"/],
  document: [file('week.docx', 'x'), /no TypeScript, only "week.docx"/],
  picture: [file('IMG_1.HEIC', 'x'), /no TypeScript, only "IMG_1.HEIC"/],
  'table-alone': [(path) => writeFileSync(`${path}.csv`, '1,2'), /isn't a folder, a TypeScript/],
  'link-alone': [(path) => symlinkSync(tmpdir(), path), /only a link to another location/],
  'icloud-alone': [
    (path) => writeFileSync(path.replace(/([^/]+)$/, '.$1.zip.icloud'), 'x'),
    /only a pointer to/,
  ],
  'readme-alone': [file('README.md', 'see my mail'), /no TypeScript, only "README.md"/],
  'no-bytes': [file('lease.ts', ''), /it's empty/],
  'pdf-inside': [file('lease.ts', '%PDF-1.7'), /isn't TypeScript/],
  'page-inside': [file('lease.ts', '<!DOCTYPE html><title>Log in</title>'), /isn't TypeScript/],
  'link-to-folder': [
    (path) => {
      mkdirSync(path);
      symlinkSync(tmpdir(), join(path, 'etcd'));
    },
    /a link or a device/,
  ],
  'other-branch': [
    (path) => {
      createRepository(path, { 'README.md': '1' }, date);
      git(path, date, 'switch', '--quiet', '--create', 'week-1');
      createRepository(path, { 'etcd/lease.ts': solution }, date);
      git(path, date, 'switch', '--quiet', 'main');
    },
    /only on the branch "week-1"/,
  ],
  'branch-with-stub': [
    (path) => {
      createRepository(path, { 'etcd/lease.ts': stub }, date);
      git(path, date, 'switch', '--quiet', '--create', 'week-1');
      createRepository(path, { 'etcd/lease.ts': solution }, date);
      git(path, date, 'switch', '--quiet', 'main');
    },
    /only on the branch "week-1"/,
  ],
  submodule: [
    (path) => {
      createRepository(join(root, 'part'), { 'lease.ts': solution }, date);
      createRepository(path, { 'README.md': '1' }, date);
      git(
        path,
        date,
        '-c',
        'protocol.file.allow=always',
        'submodule',
        '--quiet',
        'add',
        join(root, 'part'),
        'etcd',
      );
      git(path, date, 'commit', '--quiet', '--message=part');
      git(path, date, 'submodule', '--quiet', 'deinit', '--force', 'etcd');
    },
    /a submodule/,
  ],
  'deep-archives': [
    async (path) => {
      let inner: [string, string | Buffer] = ['lease.ts', solution];
      for (const name of ['a.zip', 'b.zip', 'c.zip', 'd.zip']) {
        await writeZip(join(root, name), Object.fromEntries([inner]));
        inner = [name, readFileSync(join(root, name))];
      }
      await zip(inner)(path);
    },
    /more than 3 other archives/,
  ],
  encrypted: [
    async (path) => {
      await zip(['lease.ts', solution])(path);
      const archive = readFileSync(`${path}.zip`);
      // Set the encryption flag in both the local file header and the central directory.
      for (const [signature, offset] of [
        ['PK\x03\x04', 6],
        ['PK\x01\x02', 8],
      ] as const)
        archive[archive.indexOf(signature, 0, 'latin1') + offset]! |= 1;
      writeFileSync(`${path}.zip`, archive);
    },
    /it's encrypted/,
  ],
};

/** Unusual submissions that can still be graded. */
const gradable: Readonly<Record<string, WriteSubmission>> = {
  copied: files('lease (1).ts'),
  'text-ending': files('lease.ts.txt'),
  'other-normal-form': files('Übung 1/e\u0301tcd/lease.ts'.normalize('NFD')),
  'utf-16': (path) => {
    mkdirSync(path);
    writeFileSync(join(path, 'lease.ts'), Buffer.from(`\ufeff${solution}`, 'utf16le'));
  },
  'not-checked-out': (path) => {
    createRepository(join(root, 'source'), { 'etcd/lease.ts': solution }, date);
    git(root, date, 'clone', '--quiet', '--no-checkout', join(root, 'source'), path);
  },
};

const withoutSubmission = ['no-entry', 'empty-folder', 'empty-clone'];

let findings: Findings;
let csv: ReadonlyMap<string, readonly string[]>;

beforeAll(async () => {
  mkdirSync(dir);
  const ids = [...Object.keys(ungradable), ...Object.keys(gradable), 'stub', ...withoutSubmission];
  for (const [id, [write]] of Object.entries(ungradable)) await write(getEntryPath(id));
  for (const [id, write] of Object.entries(gradable)) await write(getEntryPath(id));
  writeFiles(getEntryPath('stub'), { 'etcd/lease.ts': stub });
  writeFiles(getEntryPath('empty-folder'), { '.DS_Store': 'x' });
  git(root, date, 'init', '--quiet', getEntryPath('empty-clone'));
  const rules = { exercises: { 'etcd/lease': 10 } };
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  const assignment = parseAssignment(JSON.stringify(rules), 'a.json', catalog);
  findings = await course.enroll(dir, assignment, parseRoster(['id', ...ids].join('\n'), 'r.csv'));
  const lines = ((await course.exportAs('csv', {})).data as string).trim().split('\r\n');
  csv = new Map(lines.map((line) => line.split(',')).map((cells) => [cells[0]!, cells]));
  await course.close();
});

const getGrade = (id: string) => ({ total: csv.get(id)![7], status: csv.get(id)![10] });

describe("a submission that can't be graded is reported and gets no score", () => {
  it.each(Object.entries(ungradable).map(([id, [, text]]) => [id, text] as const))(
    '%s',
    (id, text) => {
      expect(getGrade(id)).toEqual({ total: '', status: 'not-gradable' });
      const reported = findings.notGraded.filter(({ learners }) => learners.includes(id));
      expect(reported.map((finding) => finding.text).join('\n')).toMatch(text);
      expect(reported[0]!.text).toContain(id);
    },
  );
});

it.each(Object.keys(gradable))('grades an unusual but valid submission: %s', (id) => {
  expect(getGrade(id).status).toBe('waiting');
});

it('grades an unchanged stub and reports it', () => {
  expect(getGrade('stub').status).toBe('waiting');
  expect(findings.notes).toEqual([expect.stringMatching(/only unchanged stubs.*: stub\.$/)]);
});

it('marks a student who submitted nothing as not submitted', () => {
  for (const id of withoutSubmission)
    expect(getGrade(id)).toEqual({ total: '0', status: 'not-submitted' });
  expect(findings.noSubmission).toEqual(withoutSubmission);
});
