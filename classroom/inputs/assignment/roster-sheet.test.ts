import { buffer } from 'node:stream/consumers';
import { describe, expect, it } from 'vitest';
import { ZipFile } from 'yazl';
import { parseRoster } from './roster.ts';
import type { RosterLearner } from './roster-learner.ts';
import { findRosterSheet } from './roster-sheet.ts';

/** `days` is a serial number in a cell that is formatted as a date. */
type Cell = string | number | { readonly days: number };
type Rows = readonly (readonly Cell[])[];

function cellXml(cell: Cell, address: string): string {
  if (typeof cell === 'string')
    return `<c r="${address}" t="inlineStr"><is><t>${cell}</t></is></c>`;
  if (typeof cell === 'number') return `<c r="${address}"><v>${cell.toExponential()}</v></c>`;
  return `<c r="${address}" s="1"><v>${cell.days}</v></c>`;
}

function sheetXml(rows: Rows, merged: readonly string[]): string {
  const lines = rows.map((row, index) => {
    const cells = row.map((cell, column) => cellXml(cell, `${'ABCDE'[column]}${index + 1}`));
    return `<row r="${index + 1}">${cells.join('')}</row>`;
  });
  const ranges = merged.map((range) => `<mergeCell ref="${range}"/>`).join('');
  return `<worksheet><sheetData>${lines.join('')}</sheetData><mergeCells>${ranges}</mergeCells></worksheet>`;
}

function createWorkbook(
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

async function parseLearners(
  bytes: Uint8Array | Promise<Uint8Array>,
  sheet?: string,
): Promise<RosterLearner[]> {
  const { text, path, sheets } = await findRosterSheet({
    bytes: await bytes,
    path: 'r.xlsx',
    sheet,
  });
  return parseRoster(text, path, { timeZone: 'Europe/Berlin', clockZone: null }, undefined, {
    sheets,
  });
}

describe('a roster workbook', () => {
  it('reads ids, dates and durations as the cells display them', async () => {
    const A = [
      ['Week 1'],
      [],
      ['id', 'name', 'submitted', 'extension'],
      [10254700431, 'Lee, "Ann"', { days: 46356.99930555555 }, { days: 2 }],
      ['007', 'Émile'],
    ];
    expect(await parseLearners(createWorkbook({ A }))).toMatchObject([
      {
        id: '10254700431',
        name: 'Lee, "Ann"',
        submittedMs: Date.parse('2026-11-30T23:59+01:00'),
        extension: { hours: 48 },
      },
      { id: '007', name: 'Émile' },
    ]);
  });

  it('extends the deadline to the end of the day in a date cell', async () => {
    const [ann] = await parseLearners(
      createWorkbook({
        A: [
          ['id', 'extension'],
          ['ann', { days: 46356 }],
        ],
      }),
    );
    expect(ann!.extension).toEqual({ untilMs: Date.parse('2026-11-30T23:59:59+01:00') });
  });

  it.each([
    [[1234567890123450], /sheet "A", line 3: the id .* last digits are lost/],
    [
      ['ann', { days: 46356 }],
      /line 3: submitted is "2026-11-30", which is not a date with a time/,
    ],
  ])('rejects a cell with incomplete data instead of guessing', async (row, message) => {
    await expect(
      parseLearners(createWorkbook({ A: [['id', 'submitted'], [], row] })),
    ).rejects.toThrow(message);
  });

  it('uses the requested sheet, or else the only one that lists students', async () => {
    const oneList = { Notes: [['Room 5']], Empty: [], A: [['id'], ['ann']] };
    const twoLists = await createWorkbook({ ...oneList, B: [['id'], ['ben']] });
    expect(await parseLearners(createWorkbook(oneList))).toMatchObject([{ id: 'ann' }]);
    expect(await parseLearners(twoLists, 'B')).toMatchObject([{ id: 'ben' }]);
    await expect(parseLearners(twoLists)).rejects.toThrow('several sheets: "A", "B"');
    await expect(parseLearners(twoLists, 'C')).rejects.toThrow('has no sheet "C"');
  });

  it('applies a merged cell to each of its rows, including in a two-row header', async () => {
    const A = [
      [],
      ['group', 'id', 'Name'],
      ['', '', 'Last', 'First'],
      ['Red', 1, 'Lee', 'Ann'],
      ['', 2, 'Ott', 'Ben'],
      ['', 3, 'Doe', 'Cy'],
    ];
    expect(
      await parseLearners(createWorkbook({ A }, ['A2:A3', 'B2:B3', 'C2:D2', 'A4:A5'])),
    ).toMatchObject([
      { name: 'Ann Lee', group: 'Red' },
      { name: 'Ben Ott', group: 'Red' },
      { name: 'Cy Doe', group: '' },
    ]);
  });

  it("keeps a student's data from other sheets as unparsed cells", async () => {
    const A = [
      ['id', 'name'],
      ['ann', 'Ann Lee'],
      ['ben', 'Ben Ott'],
    ];
    const learners = await parseLearners(
      createWorkbook({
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

  it('rejects a truncated file', async () => {
    const bytes = await createWorkbook({ A: [['id'], ['ann']] });
    await expect(parseLearners(bytes.subarray(0, 300))).rejects.toThrow(
      /Can't read .* as a workbook/,
    );
  });
});

it.each([
  ['a title row and a column with two names', '第一周作业,,\n学号/工号,学生姓名,分数\n7,Ada Abel,'],
  [
    'bilingual headers',
    'Matrikelnummer / Student ID;Vorname / First name;Nachname / Surname\n7;Ada;Abel',
  ],
  [
    'column metadata rows',
    'Last Name,First Name,ID,Week 1\nDate,,,20-Dec-26\nPoints,,,10\nAbel,Ada,7,\nClass average,,,9',
  ],
  ['a metadata label in the id column', 'id,name,Week 1\nMax points,,10\n7,Ada Abel,'],
  ['a repeated header', 'id,name\n7,Ada Abel\nid,name'],
  ['a school-specific id column', 'First Name,Last Name,Unique User ID\nAda,Abel,7'],
])('finds only the real student in a roster with %s', async (_, text) => {
  expect(await parseLearners(Buffer.from(text))).toMatchObject([{ id: '7', name: 'Ada Abel' }]);
});

it('accepts a student named Date, and prefers the email address to a school-specific id', async () => {
  const text = 'Last Name,First Name,Unique User ID,Email\nDate,Kimiko,7,k@x.org';
  expect(await parseLearners(Buffer.from(text))).toMatchObject([
    { id: 'k@x.org', logins: ['k@x.org', '7'] },
  ]);
});
