import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatJunitXml } from '../../../grader/index.ts';
import { exportTerm } from '../../commands/term/export-term.ts';
import { type ClassTexts, classTexts, createClass, totals } from '../../testing/arbitrary-class.ts';
import { asShown, textSeeds } from '../../testing/arbitrary-text.ts';
import {
  expectCell,
  findAll,
  readCsvRecords,
  readHtml,
  readText,
  readXml,
} from '../../testing/independent-readers.ts';
import { exportGradebookCsv } from './gradebook-csv.ts';
import { exportGradebookJson } from './gradebook-json.ts';
import { exportGradescope } from './gradescope.ts';
import { exportMoodleCsv } from './lms-table/moodle.ts';

const moodleColumns = ['ID number', 'Email address', 'Full name', 'Feedback'];

/** XML reads the tabs and line breaks in an attribute as spaces. */
const toOneLine = (text: string) => text.replace(/[\t\n]/g, ' ');

for (const [seed, options] of textSeeds)
  describe(`with any text (seed ${seed})`, options, () => {
    const check = (run: (texts: ClassTexts) => Promise<void>) =>
      fc.assert(fc.property(classTexts, run), { seed, numRuns: 40 });

    it("a week's CSV has one row per student, with their text", () =>
      check(async (texts) => {
        const { grades, lineNotes } = createClass(texts);
        const rows = readCsvRecords(exportGradebookCsv(grades, false, lineNotes).data);
        expect(rows.map(({ total }) => Number(total))).toEqual(totals);
        for (const [index, student] of texts.students.entries()) {
          const row = rows[index]!;
          for (const field of ['id', 'name', 'email', 'group', 'comment'] as const)
            expectCell(row[field], student[field]);
          expectCell(row['comments on lines'], `etcd/watch, line 1: ${student.lineComment}`);
        }
        expectCell(rows[0]!.reasons, `etcd/watch: Manually set to 8: ${texts.students[0]!.reason}`);
      }));

    it("Moodle's CSV has one row per student, and their comment as HTML", () =>
      check(async (texts) => {
        const { grades, lineNotes } = createClass(texts);
        const rows = readCsvRecords(exportMoodleCsv(grades, false, lineNotes).data);
        expectCell(
          Object.keys(rows[0]!).find((name) => !moodleColumns.includes(name)),
          texts.title,
        );
        expect(rows).toHaveLength(3);
        for (const [index, { id, email, name, comment }] of texts.students.entries()) {
          const row = rows[index]!;
          expectCell(row['ID number'], id);
          expectCell(row['Email address'], email);
          expectCell(row['Full name'], name);
          if (row.Feedback!.endsWith('(cut)')) continue;
          const html = readHtml(row.Feedback!);
          expect(html.descendants).toEqual(findAll(html, 'br'));
          expect(html.text).toContain(asShown(comment).replaceAll('\n', ' '));
        }
      }));

    it("a week's JSON has every text exactly", () =>
      check(async (texts) => {
        const { grades, lineNotes } = createClass(texts);
        const json = JSON.parse(readText(exportGradebookJson(grades, false, lineNotes).data));
        expect(json).toMatchObject({
          title: texts.title,
          exercises: [{ title: texts.exerciseTitle }],
          learners: texts.students.map(({ id, name, email, group, comment, lineComment }) => {
            return { id, name, email, group, comment, lineComments: [{ text: lineComment }] };
          }),
        });
        expect(json.learners[0].exercises[0].override.reason).toBe(texts.students[0]!.reason);
      }));

    it("Gradescope's results have the score and the comments", () =>
      check(async (texts) => {
        const { feedback, lineNotes } = createClass(texts);
        for (const [index, { row, parts }] of feedback.entries()) {
          const { cell, exercise, record } = parts[0]!;
          const results = [{ cell, graded: { exercise, record: record! }, notes: [] }];
          const json = JSON.parse(readText(exportGradescope(row, results, false, lineNotes).data));
          expect(json).toMatchObject({ score: totals[index], output_format: 'text' });
          expect(json.output).toContain(texts.students[index]!.comment);
          expect(json.output).toContain(texts.students[index]!.lineComment);
        }
      }));

    it('JUnit XML has one suite per student, and no line that CI would take for a command', () =>
      check(async (texts) => {
        const xml = formatJunitXml(
          createClass(texts).feedback.map(({ row, parts }) => ({
            name: row.learner.id,
            graded: parts.map(({ exercise, record }) => ({ exercise, record: record! })),
          })),
        );
        expect(xml).not.toMatch(/^[ \t]*(?:::|##\[)/m);
        const suites = findAll(readXml(xml), 'testsuite');
        expect(suites.map(({ attributes }) => toOneLine(attributes.name!))).toEqual(
          texts.students.map(({ id }) => toOneLine(asShown(`${id}: etcd/watch`))),
        );
        const [failure] = findAll(suites[1]!, 'failure');
        expect(toOneLine(failure!.attributes.message!)).toBe(
          toOneLine(asShown(texts.students[1]!.error)),
        );
      }));

    it("a term's exports have one row per student, with their text", () =>
      check(async (texts) => {
        const { term } = createClass(texts);
        const percents = totals.map((total) => total * 10);
        const rows = readCsvRecords((await exportTerm(term, 'csv')).data);
        const moodle = readCsvRecords((await exportTerm(term, 'moodle')).data);
        const json = JSON.parse(readText((await exportTerm(term, 'json')).data));
        expect(rows.map(({ total }) => Number(total))).toEqual(percents);
        expectCell(Object.keys(rows[0]!).at(-2), `${texts.title} status`);
        expectCell(Object.keys(rows[0]!).at(-1), `${texts.title} extension days (read only)`);
        expect([moodle.length, json.learners.length, json.title]).toEqual([3, 3, texts.title]);
        for (const [index, student] of texts.students.entries()) {
          expectCell(moodle[index]!['ID number'], student.id);
          for (const field of ['id', 'name', 'email', 'group'] as const) {
            expectCell(rows[index]![field], student[field]);
            expect(json.learners[index][field]).toBe(student[field]);
          }
        }
      }));
  });
