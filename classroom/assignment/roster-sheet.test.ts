import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { ZipFile } from 'yazl';
import { parseRoster } from './roster.ts';
import type { RosterLearner } from './roster-learner.ts';
import { findRosterSheet } from './roster-sheet.ts';

/** `days` is a number that is formatted as a date. */
type Cell = string | number | { readonly days: number };
type Rows = readonly (readonly Cell[])[];

function cellXml(cell: Cell, place: string): string {
  if (typeof cell === 'string') return `<c r="${place}" t="inlineStr"><is><t>${cell}</t></is></c>`;
  if (typeof cell === 'number') return `<c r="${place}"><v>${cell.toExponential()}</v></c>`;
  return `<c r="${place}" s="1"><v>${cell.days}</v></c>`;
}

function sheetXml(rows: Rows, merged: readonly string[]): string {
  const lines = rows.map((row, index) => {
    const cells = row.map((cell, column) => cellXml(cell, `${'ABCDE'[column]}${index + 1}`));
    return `<row r="${index + 1}">${cells.join('')}</row>`;
  });
  const ranges = merged.map((range) => `<mergeCell ref="${range}"/>`).join('');
  return `<worksheet><sheetData>${lines.join('')}</sheetData><mergeCells>${ranges}</mergeCells></worksheet>`;
}

function workbook(
  sheets: Readonly<Record<string, Rows>>,
  merged: readonly string[] = [],
): Promise<Buffer> {
  const zip = new ZipFile();
  const add = (path: string, xml: string) => zip.addBuffer(Buffer.from(xml), `xl/${path}`);
  const names = Object.keys(sheets);
  const link = (id: string, type: string) =>
    `<Relationship Id="${id}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${type}" Target="${id}.xml"/>`;
  const listed = names.map((name, index) => `<sheet name="${name}" r:id="s${index}"/>`);
  const links = [
    ...names.map((_, index) => link(`s${index}`, 'worksheet')),
    link('styles', 'styles'),
  ];
  add('workbook.xml', `<workbook><sheets>${listed.join('')}</sheets></workbook>`);
  add('_rels/workbook.xml.rels', `<Relationships>${links.join('')}</Relationships>`);
  add(
    'styles.xml',
    '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
  );
  for (const [index, name] of names.entries())
    add(`s${index}.xml`, sheetXml(sheets[name]!, merged));
  zip.end();
  return buffer(zip.outputStream);
}

async function read(
  bytes: Uint8Array | Promise<Uint8Array>,
  sheet?: string,
): Promise<RosterLearner[]> {
  const { text, path, sheets } = await findRosterSheet({
    bytes: await bytes,
    path: 'r.xlsx',
    sheet,
  });
  return parseRoster(text, path, 'Europe/Berlin', undefined, null, { sheets });
}

describe('a workbook', () => {
  it('gives ids, dates and lengths of time as its cells show them', async () => {
    const A = [
      ['Week 1'],
      [],
      ['id', 'name', 'submitted', 'extension'],
      [10254700431, 'Lee, "Ann"', { days: 46356.99930555555 }, { days: 2 }],
      ['007', 'Émile'],
    ];
    expect(await read(workbook({ A }))).toMatchObject([
      {
        id: '10254700431',
        name: 'Lee, "Ann"',
        submittedMs: Date.parse('2026-11-30T23:59+01:00'),
        extension: { hours: 48 },
      },
      { id: '007', name: 'Émile' },
    ]);
  });

  it.each([
    [[1234567890123450], /sheet "A", line 3: the id .* last digits are lost/],
    [
      ['ann', { days: 46356 }],
      /line 3: extension is "2026-11-30", which is not a date with a time/,
    ],
  ])('is not guessed at where a cell says too little', async (row, message) => {
    await expect(read(workbook({ A: [['id', 'extension'], [], row] }))).rejects.toThrow(message);
  });

  it('with several sheets gives the one that lists learners, or the one that is named', async () => {
    const one = { Notes: [['Room 5']], Empty: [], A: [['id'], ['ann']] };
    const two = await workbook({ ...one, B: [['id'], ['ben']] });
    expect(await read(workbook(one))).toMatchObject([{ id: 'ann' }]);
    expect(await read(two, 'B')).toMatchObject([{ id: 'ben' }]);
    await expect(read(two)).rejects.toThrow('several sheets: "A", "B"');
    await expect(read(two, 'C')).rejects.toThrow('has no sheet "C"');
  });

  it('gives a merged cell to each of its rows, also in a header of two rows', async () => {
    const A = [
      [],
      ['group', 'id', 'Name'],
      ['', '', 'Last', 'First'],
      ['Red', 1, 'Lee', 'Ann'],
      ['', 2, 'Ott', 'Ben'],
      ['', 3, 'Doe', 'Cy'],
    ];
    expect(await read(workbook({ A }, ['A2:A3', 'B2:B3', 'C2:D2', 'A4:A5']))).toMatchObject([
      { name: 'Ann Lee', group: 'Red' },
      { name: 'Ben Ott', group: 'Red' },
      { name: 'Cy Doe', group: '' },
    ]);
  });

  it('keeps what another sheet says of a learner, so that the course can ask', async () => {
    const A = [
      ['id', 'name'],
      ['ann', 'Ann Lee'],
      ['ben', 'Ben Ott'],
    ];
    const learners = await read(
      workbook({
        A,
        More: [
          ['Name', 'Days'],
          ['Ott, Ben', 2],
        ],
      }),
    );
    expect(learners.map(({ unparsedCells }) => unparsedCells)).toEqual([
      undefined,
      { 'More: Days': '2' },
    ]);
  });

  it('that is cut off is refused', async () => {
    const whole = await workbook({ A: [['id'], ['ann']] });
    await expect(read(whole.subarray(0, 300))).rejects.toThrow(/Can't read .* as a workbook/);
  });
});

it.each([
  ['a title, and two names for a column', '第一周作业,,\n学号/工号,学生姓名,分数\n7,Ada Abel,'],
  [
    'two languages',
    'Matrikelnummer / Student ID;Vorname / First name;Nachname / Surname\n7;Ada;Abel',
  ],
  [
    'rows about columns',
    'Last Name,First Name,ID,Week 1\nDate,,,20-Dec-26\nPoints,,,10\nAbel,Ada,7,\nClass average,,,9',
  ],
  ['such a row in the column of ids', 'id,name,Week 1\nMax points,,10\n7,Ada Abel,'],
  ['the header on each page', 'id,name\n7,Ada Abel\nid,name'],
  ["a school's own id", 'First Name,Last Name,Unique User ID\nAda,Abel,7'],
])('a roster with %s has its learner and no other', async (_, text) => {
  expect(await read(Buffer.from(text))).toMatchObject([{ id: '7', name: 'Ada Abel' }]);
});

it("a learner can be called Date, and a school's own id does not replace the address as id", async () => {
  const text = 'Last Name,First Name,Unique User ID,Email\nDate,Kimiko,7,k@x.org';
  expect(await read(Buffer.from(text))).toMatchObject([
    { id: 'k@x.org', logins: ['k@x.org', '7'] },
  ]);
});
