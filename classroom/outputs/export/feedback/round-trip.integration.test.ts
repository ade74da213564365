// Unlike the other round-trip tests, these take the text through a roster, a download and the store.
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readCatalog } from '../../../../exercises/catalog.ts';
import { courseRoot } from '../../../../grader/course-root.ts';
import { CourseClass } from '../../../commands/class.ts';
import { parseAssignment } from '../../../inputs/assignment/assignment.ts';
import { parseRoster } from '../../../inputs/assignment/roster.ts';
import { type ClassTexts, mapTexts, tableTexts } from '../../../testing/arbitrary-class.ts';
import { asShown, textSeeds } from '../../../testing/arbitrary-text.ts';
import {
  expectCell,
  findAll,
  readCsvRecords,
  readHtml,
  unzip,
} from '../../../testing/independent-readers.ts';
import { writeFiles, writeZip } from '../../../testing/write-archives.ts';
import { importFeedbackIntoCanvas, importFeedbackIntoMoodle } from './testing/import-feedback.ts';

const catalog = readCatalog(courseRoot);
const exercise = 'etcd/lease';
const uploaders = ['Ada Abel', 'Ben Brandt', 'Cem Cetin'];

/** Enrolls the students from a download whose entries are named by `getEntry`, and marks them. */
async function withClass(
  { title, students }: ClassTexts,
  getEntry: (name: string, number: number) => string,
  check: (course: CourseClass) => Promise<void>,
): Promise<void> {
  const root = mkdtempSync(join(tmpdir(), 'round trip '));
  const course = await CourseClass.openOrCreate(join(root, 'out'), catalog);
  try {
    const lines = [['id', 'name', 'email', 'entry']];
    mkdirSync(join(root, 'in'));
    for (const [index, { id, name, email, code }] of students.entries()) {
      const entry = getEntry(uploaders[index]!, index + 1);
      const files = { 'lease.ts': `export const text = ${JSON.stringify(code)};\n` };
      if (entry.endsWith('.zip')) await writeZip(join(root, 'in', entry), files);
      else writeFiles(join(root, 'in', entry), files);
      lines.push([id, name, email, entry]);
    }
    const quote = (text: string) => `"${text.replaceAll('"', '""')}"`;
    const roster = parseRoster(lines.map((cells) => cells.map(quote).join()).join('\n'), 'r.csv');
    const rules = JSON.stringify({ title, exercises: { [exercise]: 10 } });
    await course.enroll(join(root, 'in'), parseAssignment(rules, 'a.json', catalog), roster);
    for (const [index, { reason, comment, lineComment }] of students.entries()) {
      const learner = (await course.gradebook()).rows[index]!.learner.id;
      await course.override({ learner, exercise, points: index, reason, latePenalty: true });
      await course.comment({ learner, exercise, line: 1, text: lineComment });
      await course.commentOverall({ learner, text: comment });
    }
    await check(course);
  } finally {
    await course.close();
    rmSync(root, { recursive: true, force: true });
  }
}

/** A roster has names on one line. They have to fit the uploads, and addresses have to be valid. */
const rosterTexts = tableTexts.map((texts) =>
  mapTexts(texts, (text, field, student) => {
    if (field === 'name') return `${text.replace(/\s+/g, ' ')} ${uploaders[student]}`;
    return field === 'email' ? text.replace(/\s|@(?!x\.org)/g, '') : text;
  }),
);

/** Neither database can hold a NUL character. */
function asStored(texts: ClassTexts): ClassTexts {
  return mapTexts(texts, (text) => text.replaceAll('\0', '\ufffd'));
}

function expectFeedback(page: Buffer | string, { students }: ClassTexts, index: number): void {
  const { name, reason, comment, lineComment } = students[index]!;
  const html = readHtml(page);
  expect(findAll(html, 'h1').map(({ text }) => text)).toEqual([asShown(name)]);
  expect(findAll(html, 'script')).toEqual([]);
  for (const text of [`${index} of 10 points`, reason, comment, lineComment])
    expect(html.text).toContain(asShown(text));
}

/** Unpacks an archive, and checks that its files have distinct names that work on any system. */
async function unpack(data: string | Uint8Array): Promise<Map<string, Buffer>> {
  const files = await unzip(data);
  for (const [name] of files)
    expect(name).toMatch(/^[^.\p{Cc}<>:"/\\|?*][^\p{Cc}<>:"/\\|?*]{1,200}$/u);
  expect(new Set(files.map(([name]) => name.toLowerCase())).size).toBe(files.length);
  return new Map(files);
}

const getMoodleEntry = (name: string, number: number) => `${name}_${number}_assignsubmission_file`;
const getCanvasEntry = (name: string, number: number) =>
  `${name.split(' ').reverse().join('').toLowerCase()}_${number}_70${number}_work.zip`;

for (const [seed, options] of textSeeds)
  describe(`with any text (seed ${seed})`, options, () => {
    const check = (
      getEntry: typeof getMoodleEntry,
      run: (course: CourseClass, texts: ClassTexts) => Promise<void>,
    ) =>
      fc.assert(
        fc.property(rosterTexts, (texts) =>
          withClass(texts, getEntry, (course) => run(course, asStored(texts))),
        ),
        { seed, numRuns: 4, endOnFailure: true },
      );

    it('the mail list has one row per student, which names their own page', () =>
      check(getMoodleEntry, async (course, texts) => {
        const files = await unpack((await course.exportAs('mail', {})).data);
        const rows = readCsvRecords(files.get('list.csv')!);
        expect([rows.length, files.size]).toEqual([3, 4]);
        for (const [index, student] of texts.students.entries()) {
          const row = rows[index]!;
          for (const field of ['id', 'name', 'email'] as const)
            expectCell(row[field], student[field]);
          expectCell(row.assignment, texts.title);
          expectFeedback(files.get(row.attachment!)!, texts, index);
        }
      }));

    it("Moodle's archive has one page for each participant", () =>
      check(getMoodleEntry, async (course, texts) => {
        const files = await unpack((await course.exportAs('moodle-feedback', {})).data);
        const participants = [...files.keys()].map((name) => importFeedbackIntoMoodle(name)?.[0]);
        expect(participants).toEqual(['1', '2', '3']);
        for (const [index, page] of [...files.values()].entries())
          expectFeedback(page, texts, index);
      }));

    it("Canvas's archive has one file for each user", () =>
      check(getCanvasEntry, async (course, texts) => {
        const files = await unpack((await course.exportAs('canvas-feedback', {})).data);
        const users = [...files.keys()].map((name) => importFeedbackIntoCanvas(name)?.join());
        expect(users).toEqual(['1,701', '2,702', '3,703']);
        for (const [index, zip] of [...files.values()].entries())
          expectFeedback((await unpack(zip)).get('feedback.html')!, texts, index);
      }));

    it("the report links to each student's own page", () =>
      check(getMoodleEntry, async (course, texts) => {
        const report = readHtml(readFileSync(await course.report(0)));
        for (const [index, { id, name }] of texts.students.entries()) {
          const link = findAll(report, 'a').find(({ text }) => text === asShown(`${name} (${id})`));
          const path = join(course.out, decodeURIComponent(link!.attributes.href!));
          expectFeedback(readFileSync(path), texts, index);
        }
      }));
  });
