import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { readCatalog } from '../../../exercises/catalog.ts';
import { measureEffort } from '../../../grader/author/effort.ts';
import { courseRoot } from '../../../grader/course-root.ts';
import { courseVersion } from '../../../grader/course-version.ts';
import { CourseClass } from '../../commands/class.ts';
import { createDefaultAssignment } from '../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../inputs/assignment/roster.ts';
import { writeFiles } from '../../testing/write-archives.ts';
import { findCopies } from './copies.ts';
import { createFingerprinter } from './fingerprint.ts';

const dir = mkdtempSync(join(tmpdir(), 'copies '));
const catalog = readCatalog(courseRoot);
const exercise = catalog.find(({ id }) => id === 'etcd/mvcc-store')!;
const read = (...path: string[]) => readFileSync(join(...path), 'utf8');
const firstIn = (folder: string) =>
  read(exercise.answerKey, folder, readdirSync(join(exercise.answerKey, folder)).sort()[0]!);
const reference = read(exercise.answerKey, 'reference.ts');
const stub = read(exercise.dir, 'stub.ts');
const uniqueSolution = (name: string) => `${reference}\nconst ${name} = 1;`;
const reformat = (text: string) =>
  `/* My own\n   work. */\n${text
    .replace(/^ *\/\/.*/gm, '')
    .replace(/;$/gm, '')
    .replaceAll("'", '"')
    .replaceAll('if (', 'if(')
    .replaceAll('\n', '\r\n')}`;
const barelyStarted = stub.replace(
  /throw new NotImplemented\(.*/,
  'return this.store(key, value);',
);
const otherStub = `${stub}\n${read(catalog.at(-1)!.answerKey, 'reference.ts')}`;
const files = {
  reference: reformat(reference),
  accepted: firstIn('accepted'),
  released: firstIn('released'),
  ada: uniqueSolution('a'),
  bob: reformat(uniqueSolution('a')),
  alone: uniqueSolution('b'),
  team1: uniqueSolution('c'),
  team2: uniqueSolution('c'),
  idle1: stub,
  idle2: reformat(stub),
  old1: otherStub,
  old2: otherStub,
  begun1: barelyStarted,
  begun2: barelyStarted,
};
let course: CourseClass;

beforeAll(async () => {
  for (const [id, text] of Object.entries(files))
    writeFiles(join(dir, 'in', id), { [exercise.file]: text });
  const rows = Object.keys(files).map((id) => `${id},${id.startsWith('team') ? 't' : ''},<b>${id}`);
  const roster = parseRoster(['id,team,name', ...rows].join('\n'), 'r.csv');
  course = await CourseClass.openOrCreate(join(dir, 'out'), catalog);
  await course.enroll(join(dir, 'in'), createDefaultAssignment([exercise]), roster);
});

afterAll(async () => {
  await course.close();
  rmSync(dir, { recursive: true });
});

it('reports copies of solutions and of other students, but not teams, stubs or barely started files', async () => {
  const copies = await findCopies(course, await course.gradebook());
  const idsOf = (isSolution: boolean) =>
    copies
      .filter((set) => set.isSolution === isSolution)
      .map(({ learners }) => learners.map(({ id }) => id).sort());
  expect(idsOf(true).flat().sort()).toEqual(['accepted', 'reference', 'released']);
  expect(idsOf(false)).toEqual([['ada', 'bob']]);
});

it('lists copies on the class page with escaped names, without rereading files', async () => {
  const before = await course.gradebook();
  const readSpy = vi.spyOn(course, 'readSubmittedFile');
  expect(await findCopies(course, before)).not.toEqual([]);
  expect(readSpy).not.toHaveBeenCalled();
  expect(read(await course.report(0))).toMatch(/each other<\/td><td class="text"><a [^>]+>&\S+ada/);
  expect(await course.gradebook()).toEqual(before);
});

it("doesn't reuse the fingerprints that an earlier tokenizer stored", async () => {
  const { data } = course.store;
  const grades = await course.gradebook();
  const expected = await findCopies(course, grades);
  const stored = Object.fromEntries((await data.jobs()).map(({ id }) => [id, 'outdated']));
  await data.facts.set('fingerprints', { [courseVersion]: stored });
  expect(await findCopies(course, grades)).toEqual(expected);
});

it('fingerprints every reference solution except tiny ones, which everyone writes the same way', () => {
  const short = catalog.filter(
    (one) => !createFingerprinter(one)(read(one.answerKey, 'reference.ts')),
  );
  expect(short.map(({ id }) => id)).toContain('start/warm-up');
  expect(short.filter((one) => measureEffort(one).lines > 20)).toEqual([]);
});
