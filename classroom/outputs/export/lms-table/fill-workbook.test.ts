import { strFromU8, unzipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import {
  buildWorkbook,
  links,
  style,
  textCell,
  worksheet,
} from '../../../inputs/tables/testing/build-workbook.ts';
import { readSheets } from '../../../inputs/tables/workbook.ts';
import { fillTable } from './fill-table.ts';
import { createFakeGradebook, createFakeTableFile } from './testing/fake-gradebook.ts';

const header = textCell('B3', 'id') + textCell('C3', 'Week 1') + textCell('D3', 'Sum');

/**
 * Builds a sheet whose table starts at B3. `ann` and `ben` are the cells after those ids, in rows 4
 * and 6.
 */
function sheet(ann = '', ben = '', extraXml = ''): string {
  return worksheet(
    ['', '', header, textCell('B4', 'ann') + ann, '', textCell('B6', 'ben') + ben],
    extraXml,
  );
}

async function fill(
  bytes: Uint8Array,
  { name, percent = 75 }: { name?: string; percent?: number } = {},
) {
  const learners = [
    { id: 'ann', percent },
    { id: 'ben', percent: 100 },
  ];
  const { data, remarks } = await fillTable(
    createFakeGradebook(learners),
    createFakeTableFile(learners, bytes, { sheet: name }),
  );
  const filled = data as Uint8Array;
  const part = (path: string) => strFromU8(unzipSync(filled)[`xl/${path}`]!);
  return { filled, part, remarks: remarks.join('\n') };
}

async function readTexts(bytes: Uint8Array): Promise<string[]> {
  return (await readSheets(bytes, 'g.xlsx')).map(({ text }) => text.replaceAll('"', ''));
}

it("writes numbers in each cell's style, and leaves the rest of the workbook unchanged", async () => {
  const others = { Notes: worksheet([textCell('A1', 'Notes')]), Chart: '<chartsheet/>' };
  const Grades = sheet(textCell('D4', 'x'), `<c r="C6" ${style.decimal}/>`);
  const { part } = await fill(buildWorkbook({ ...others, Grades }, { 'vbaProject.bin': 'macros' }));
  expect(part('s2.xml')).toBe(
    sheet(
      `<c r="C4"><v>7.5</v></c>${textCell('D4', 'x')}`,
      `<c r="C6" ${style.decimal}><v>10</v></c>`,
    ),
  );
  expect(['s0.xml', 's1.xml', 'vbaProject.bin'].map(part)).toEqual([
    others.Notes,
    others.Chart,
    'macros',
  ]);
  expect(part('workbook.xml')).toContain('</sheets><calcPr fullCalcOnLoad="1"/>');
});

it('writes fractions to cells formatted as percentages', async () => {
  const cell = (address: string, value: number) =>
    `<c r="${address}" ${style.percent}><v>${value}</v></c>`;
  const { part } = await fill(
    buildWorkbook({ A: sheet(`<c r="C4" ${style.percent}/>`, cell('C6', 0.5)) }),
  );
  expect(part('s0.xml')).toBe(sheet(cell('C4', 0.75), cell('C6', 1)));
});

it('leaves formulas and merged cells unchanged', async () => {
  const merged = '<mergeCells><mergeCell ref="C6:D6"/></mergeCells>';
  const A = sheet('<c r="C4"><f>1+1</f><v>2</v></c>', '', merged);
  const { part, remarks } = await fill(buildWorkbook({ A }));
  expect(part('s0.xml')).toBe(A);
  expect(remarks).toMatch(/formula:\n {2}ann gets 7\.5 \(line 4\).*merged.*ben gets 10/s);
});

it('requires --sheet if two sheets have the column', async () => {
  const bytes = buildWorkbook({ A: sheet(), 'A&amp;B': sheet() });
  await expect(fill(bytes)).rejects.toThrow(/several sheets/);
  const { part } = await fill(bytes, { name: 'A&B' });
  expect([part('s0.xml'), part('s1.xml')]).toEqual([
    sheet(),
    expect.stringContaining('<v>7.5</v>'),
  ]);
});

it('ignores a hidden copy of the sheet', async () => {
  const workbook = `<workbook><sheets><sheet name="Old" state="hidden" r:id="s0.xml"/><sheet name="New" r:id="s1.xml"/></sheets></workbook>`;
  const { part } = await fill(
    buildWorkbook({ Old: sheet(), New: sheet() }, { 'workbook.xml': workbook }),
  );
  expect([part('s0.xml'), part('s1.xml')]).toEqual([
    sheet(),
    expect.stringContaining('<v>7.5</v>'),
  ]);
});

it('fills the right cells in a sheet with namespace prefixes and no cell addresses', async () => {
  const text = (value: string) => `<x:c t="inlineStr"><x:is><x:t>${value}</x:t></x:is></x:c>`;
  const rows = [
    text('id') + text('Week 1') + text('Room'),
    `${text('ann')}<x:c/>${text('5')}`,
    text('ben'),
  ];
  const A = `<x:worksheet><x:sheetData>${rows.map((row) => `<x:row>${row}</x:row>`).join('')}</x:sheetData></x:worksheet>`;
  const { filled, part } = await fill(buildWorkbook({ A }));
  expect(await readTexts(filled)).toEqual(['id,Week 1,Room\nann,7.5,5\nben,10,']);
  expect(part('s0.xml')).toContain('<x:c r="B3"><x:v>10</x:v></x:c></x:row>');
});

describe('cached formula results', () => {
  /**
   * Returns whether a formula in A1 of a second sheet keeps its cached result. The grades go into
   * C4 and C6.
   */
  async function keepsResult(formula: string): Promise<boolean> {
    const names = `<definedNames><definedName name="Scores">'Lab A'!$C$4:$C$6</definedName>
      <definedName name="Ids">'Lab A'!$B$4:$B$6</definedName><definedName name="Moving">'Lab A'!B4</definedName></definedNames>`;
    const parts = {
      '_rels/s0.xml.rels': links(['table', 'table.xml']),
      'table.xml': `<table displayName="Class" ref="B3:E6"><tableColumn name="id"/><tableColumn name="Week 1"/><tableColumn name="Sum"/><tableColumn name="Room"/></table>`,
    };
    const sheets = {
      'Lab A': sheet('<c r="D4"><f>C4*2</f><v>0</v></c>'),
      Other: worksheet([
        `<c r="A1"><f>${formula}</f><v>42</v></c><c r="B1"><f>'Lab A'!D4</f><v>0</v></c>`,
      ]),
    };
    const { part } = await fill(buildWorkbook(sheets, parts, names));
    return part('s1.xml').includes('<v>42</v>');
  }

  it.each([
    'C4+7',
    `'Lab A'!B4&amp;"'Lab A'!C4"`,
    "'Lab A'!C3",
    "COUNTA('Lab A'!A:B)",
    'COUNTA(Ids)',
    'Class[[#This Row],[id]]',
    'TODAY()',
  ])('are kept for =%s, which reads no grade', async (formula) => {
    expect(await keepsResult(formula)).toBe(true);
  });

  it.each([
    "'Lab A'!$C$4",
    "SUM('lab a'!C:C)",
    "SUM('Lab A'!6:6)",
    'B1+1',
    "SUM('Lab A:Other'!C4)",
    'AVERAGE(scores)',
    'Moving',
    'SUM(Class[Week 1])',
    'SUM(Class[[id]:[Room]])',
    'SUM(Class)',
    'INDIRECT(F1)',
    "SUM('Lab A'!B4:INDEX('Lab A'!E:E,6))",
  ])('are cleared for =%s, which may read a grade', async (formula) => {
    expect(await keepsResult(formula)).toBe(false);
  });

  it('are cleared in every cell of a shared or array formula that reads a grade', async () => {
    const A = sheet(
      '<c r="D4"><f t="shared" si="0" ref="D4:D6">C2</f><v>41</v></c><c r="E4"><f t="array" ref="E4:E6">C4:C6</f><v>42</v></c>',
      '<c r="D6"><f t="shared" si="0"/><v>43</v></c><c r="E6"><v>44</v></c>',
    );
    const { part } = await fill(buildWorkbook({ A }));
    expect(part('s0.xml').match(/<v>4\d<\/v>/g)).toEqual(['<v>41</v>']);
  });

  it("are cleared if they are XlsxWriter's placeholders, and manual calculation is turned off", async () => {
    const settings = '<calcPr calcId="124519" calcMode="manual" fullCalcOnLoad="1"/>';
    const A = sheet('<c r="D4"><f>1+1</f><v>0</v></c>');
    const { part } = await fill(buildWorkbook({ A }, {}, settings));
    expect(part('s0.xml')).toContain('<c r="D4"><f>1+1</f></c>');
    expect(part('workbook.xml')).toContain('<calcPr calcId="124519" fullCalcOnLoad="1"/>');
  });

  it('are still readable by this tool after repeated fills', async () => {
    const computed = (address: string, text: string) =>
      `<c r="${address}" t="str"><f>INDIRECT("Z1")</f><v>${text}</v></c>`;
    const A = worksheet([
      computed('A1', 'id') + computed('B1', 'Week 1') + textCell('C1', 'extension'),
      `${computed('A2', 'ann')}<c r="C2" ${style.date}><f>Z9+7</f><v>46363.5</v></c>`,
      computed('A3', 'ben') + computed('C3', '--&gt; &amp;amp; _x0041_') + computed('D3', ''),
    ]);
    let bytes = buildWorkbook({ A });
    for (const percent of [10, 20, 30]) {
      bytes = (await fill(bytes, { percent })).filled;
      expect(await readTexts(bytes)).toEqual([
        `id,Week 1,extension\nann,${percent / 10},2026-12-07 12:00:00\nben,10,--> &amp; A`,
      ]);
      expect((await readSheets(bytes, 'g.xlsx'))[0]!.annotations).toEqual([]);
    }
  });
});

describe('formulas without cached results', () => {
  const formula = (address: string) => `<c r="${address}"><f>Z1</f></c>`;
  const names = textCell('A1', 'id') + textCell('B1', 'Week 1');

  it.each([
    ['ids', [names, formula('A2'), formula('A3')], 'A2, A3'],
    ['headers', [textCell('A1', 'id') + formula('B1'), textCell('A2', 'ann')], 'B1'],
    ['all cells', [formula('A1'), formula('A2')], 'A1, A2'],
  ])('are reported as the cause when they hide the %s', async (_, rows, addresses) => {
    await expect(fill(buildWorkbook({ A: worksheet(rows) }))).rejects.toMatchObject({
      message: expect.stringContaining(`no saved results for their formulas: ${addresses}.`),
      fix: expect.stringMatching(/^Open the workbook in your spreadsheet program, recalculate it/),
    });
  });

  it('are reported as the cause when they hide one student', async () => {
    const { remarks } = await fill(
      buildWorkbook({ A: worksheet([names, textCell('A2', 'ann'), formula('A3')]) }),
    );
    expect(remarks).toMatch(/formulas with no saved result:\n {2}ben gets 10\nOpen the workbook/);
  });
});
