import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { exportTerm } from '../../../commands/term/export-term.ts';
import {
  buildWorkbook,
  textCell,
  worksheet,
} from '../../../inputs/tables/testing/build-workbook.ts';
import {
  type ClassTexts,
  createClass,
  getKnownNames,
  tableTexts,
  totals,
} from '../../../testing/arbitrary-class.ts';
import { asShown, textSeeds } from '../../../testing/arbitrary-text.ts';
import {
  expectCell,
  findAll,
  readCsv,
  readHtml,
  readXml,
  unzip,
} from '../../../testing/independent-readers.ts';
import { fillCanvas } from './canvas.ts';
import { fillTable } from './fill-table.ts';
import { fillMoodle } from './moodle.ts';
import type { TableFile } from './table-file.ts';

type Rows = readonly (readonly string[])[];

/** The ways in which other programs write CSV: a separator, a line break, and what they quote. */
const dialects = fc.record({
  separator: fc.constantFrom(',', ';', '\t', '|'),
  lineBreak: fc.constantFrom('\r\n', '\n', '\r'),
  quoted: fc.constantFrom(/^/, /[,;\t|"\r\n]/),
});

type Dialect = typeof dialects extends fc.Arbitrary<infer Value> ? Value : never;

function toCsv(rows: Rows, { separator, lineBreak, quoted }: Dialect): Uint8Array {
  const quote = (text: string) => (quoted.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  return Buffer.from(rows.map((cells) => cells.map(quote).join(separator) + lineBreak).join(''));
}

/** Escapes text as Excel does, so that any character fits into XML. */
function toXlsx(rows: Rows): Uint8Array {
  const escapeText = (text: string) =>
    text.replace(/[^ a-z\d]/gi, (char) => `_x${char.charCodeAt(0).toString(16).padStart(4, '0')}_`);
  const xml = rows.map((cells, row) =>
    cells.map((text, column) => textCell(`${'ABCD'[column]}${row + 1}`, escapeText(text))).join(''),
  );
  return buildWorkbook({ Grades: worksheet(xml) });
}

async function readXlsx(data: string | Uint8Array): Promise<string[][]> {
  const sheet = readXml(new Map(await unzip(data)).get('xl/s0.xml')!);
  return findAll(sheet, 'row').map((row) => findAll(row, 'c').map(({ text }) => text));
}

function toFile(bytes: Uint8Array, column?: string): TableFile {
  return { bytes, path: 'grades', column, getNames: getKnownNames };
}

/** Checks that the last rows have these grades in a column, and that no other cell has changed. */
function expectFilled(before: Rows, after: Rows, column: number, grades: readonly number[]): void {
  const others = (rows: Rows) => rows.map((cells) => cells.toSpliced(column, 1));
  expect(others(after)).toEqual(others(before));
  const written = after.slice(-grades.length).map((cells) => cells[column]!.replace(',', '.'));
  expect(written).toEqual(grades.map(String));
}

const listOwnRows = ({ students }: ClassTexts): Rows => [
  ['id', 'name', 'Points', 'Remarks'],
  ...students.map(({ id, name, comment }) => [id, name, '', comment]),
];

const listCanvasRows = ({ students }: ClassTexts): Rows => [
  ['Student', 'ID', 'SIS User ID', 'Section', 'Essay (98)'],
  ['Points Possible', '', '', '', '10'],
  ...students.map(({ id, name, group }, index) => [name, `${index + 1}`, id, group, '']),
];

const listMoodleRows = ({ students }: ClassTexts): Rows => [
  [
    ...['Identifier', 'Full name', 'Email address', 'Grade', 'Maximum Grade'],
    ...['Last modified (grade)', 'Feedback comments'],
  ],
  ...students.map(({ name, email }, i) => [`Participant ${i + 1}`, name, email, '', '10', '-', '']),
];

for (const [seed, options] of textSeeds)
  describe(`with any text (seed ${seed})`, options, () => {
    const check = (run: (texts: ClassTexts, dialect: Dialect) => Promise<void>) =>
      fc.assert(fc.property(tableTexts, dialects, run), { seed, numRuns: 25 });

    it("a teacher's CSV gets the grades of a week or a term, and keeps its other cells", () =>
      check(async (texts, dialect) => {
        const { grades, term } = createClass(texts);
        const file = toFile(toCsv(listOwnRows(texts), dialect), 'Points');
        const read = (data: string | Uint8Array) => readCsv(data, dialect.separator);
        expectFilled(read(file.bytes), read((await fillTable(grades, file)).data), 2, totals);
        const { data } = await exportTerm(term, 'csv', { into: file, column: 'Points', outOf: 10 });
        expectFilled(read(file.bytes), read(data), 2, totals);
      }));

    it('a workbook gets the grades, and keeps its other cells', () =>
      check(async (texts) => {
        const file = toFile(toXlsx(listOwnRows(texts)), 'Points');
        const { data } = await fillTable(createClass(texts).grades, file);
        expectFilled(await readXlsx(file.bytes), await readXlsx(data), 2, totals);
      }));

    it("Canvas's gradebook gets a new column with the title and the grades", () =>
      check(async (texts, dialect) => {
        // Without a word of its own, the title could be taken for one of the existing columns.
        const title = `${texts.title} Week 1`;
        const file = toFile(toCsv(listCanvasRows(texts), dialect));
        const { data } = fillCanvas(createClass({ ...texts, title }).grades, file);
        const rows = readCsv(data, dialect.separator);
        expectFilled(readCsv(file.bytes, dialect.separator), rows, 5, [10, ...totals]);
        expectCell(rows[0]![5], title);
      }));

    it("Moodle's worksheet gets the grades, and the comments as HTML", () =>
      check(async (texts, dialect) => {
        const { grades, lineNotes } = createClass(texts);
        const file = toFile(toCsv(listMoodleRows(texts), dialect));
        const rows = readCsv(fillMoodle(grades, { ...file, lineNotes }).data, dialect.separator);
        const withoutComments = (table: Rows) => table.map((cells) => cells.slice(0, -1));
        const before = readCsv(file.bytes, dialect.separator);
        expectFilled(withoutComments(before), withoutComments(rows), 3, totals);
        for (const [index, { comment }] of texts.students.entries()) {
          const html = readHtml(rows[index + 1]!.at(-1)!);
          expect(html.descendants).toEqual(findAll(html, 'br'));
          expect(html.text).toContain(asShown(comment).replaceAll('\n', ' '));
        }
      }));
  });
