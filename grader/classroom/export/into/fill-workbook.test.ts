import { unzipSync, zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { fillTable } from './fill-table.ts';
import { madeFile, madeGrades } from './testing/made-grades.ts';

const class_ = [
  { id: 'ann', percent: 75 },
  { id: 'ben', percent: 100 },
];
const text = (at: string, value: string) =>
  `<c r="${at}" t="inlineStr"><is><t>${value}</t></is></c>`;
const row = (line: number, ...cells: string[]) => `<row r="${line}">${cells.join('')}</row>`;

/** The table begins at B3. `ann` and `ben` are the cells behind their ids. */
function sheet(ann = '', ben = '', more = ''): string {
  const rows = [
    row(3, text('B3', 'id'), text('C3', 'Week 1'), text('D3', 'Sum')),
    row(4, text('B4', 'ann'), ann),
    row(6, text('B6', 'ben'), ben),
  ];
  return `<worksheet><sheetData>${rows.join('')}</sheetData>${more}</worksheet>`;
}

function workbook(sheets: readonly string[]): Uint8Array {
  const type = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
  const link = (id: string, kind: string) =>
    `<Relationship Id="${id}" Type="${type}/${kind}" Target="${id}.xml"/>`;
  const tabs = sheets.map((_, at) => `<sheet name="A&amp;${at}" sheetId="${at}" r:id="s${at}"/>`);
  const links = [link('styles', 'styles'), ...sheets.map((_, at) => link(`s${at}`, 'worksheet'))];
  const parts = [
    ['workbook.xml', `<workbook xmlns:r="${type}"><sheets>${tabs.join('')}</sheets></workbook>`],
    ['_rels/workbook.xml.rels', `<Relationships>${links.join('')}</Relationships>`],
    [
      'styles.xml',
      '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="2"/><xf numFmtId="9"/></cellXfs></styleSheet>',
    ],
    ['chart.xml', '<chart/>'],
    ...sheets.map((xml, at) => [`s${at}.xml`, xml]),
  ];
  return zipSync(Object.fromEntries(parts.map(([path, xml]) => [`xl/${path}`, Buffer.from(xml!)])));
}

async function fill(sheets: readonly string[], name?: string) {
  const file = madeFile(class_, workbook(sheets), { sheet: name });
  const { data, remarks } = await fillTable(madeGrades(class_), file);
  const parts = unzipSync(data as Uint8Array);
  const part = (path: string) => Buffer.from(parts[`xl/${path}.xml`]!).toString();
  return { part, told: remarks.join('\n') };
}

it('a workbook gets numbers in the style of their cells, and forgets the results of formulas', async () => {
  const sum = (result: string) => `<c r="D4"><f>C4*2</f>${result}</c>`;
  const notes = `<worksheet><sheetData>${row(1, text('A1', 'Notes'))}</sheetData></worksheet>`;
  const { part } = await fill([notes, sheet(sum('<v>0</v>'), '<c r="C6" s="1"/>')]);
  expect(part('s1')).toBe(
    sheet(`<c r="C4"><v>7.5</v></c>${sum('')}`, '<c r="C6" s="1"><v>10</v></c>'),
  );
  expect([part('s0'), part('chart')]).toEqual([notes, '<chart/>']);
  expect(part('workbook')).toContain('</sheets><calcPr fullCalcOnLoad="1"/>');
});

it('cells that show percent get fractions', async () => {
  const { part } = await fill([sheet('<c r="C4" s="2"/>', '<c r="C6" s="2"><v>0.5</v></c>')]);
  expect(part('s0')).toBe(sheet('<c r="C4" s="2"><v>0.75</v></c>', '<c r="C6" s="2"><v>1</v></c>'));
});

it('formulas and merged cells stay', async () => {
  const merged = '<mergeCells><mergeCell ref="C6:D6"/></mergeCells>';
  const xml = sheet('<c r="C4"><f>1+1</f><v>2</v></c>', '', merged);
  const { part, told } = await fill([xml]);
  expect(part('s0')).toBe(xml);
  expect(told).toMatch(/formula:\n {2}ann gets 7\.5 \(line 4\).*merged.*ben gets 10/s);
});

it('of two sheets with the column, the teacher chooses one', async () => {
  await expect(fill([sheet(), sheet()])).rejects.toThrow(/several sheets/);
  const { part } = await fill([sheet(), sheet()], 'A&1');
  expect([part('s0'), part('s1')]).toEqual([sheet(), expect.stringContaining('<v>7.5</v>')]);
});
