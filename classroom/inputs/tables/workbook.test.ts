import { unzipSync, zipSync } from 'fflate';
import { describe, expect, it } from 'vitest';
import { buildWorkbook, links, style, textCell, worksheet } from './testing/build-workbook.ts';
import { readSheets, type Sheet } from './workbook.ts';

async function readFirst(...args: Parameters<typeof buildWorkbook>): Promise<Sheet> {
  return (await readSheets(buildWorkbook(...args), 'list.xlsx'))[0]!;
}

function summarize({ annotations = [] }: Sheet): string[] {
  return annotations.map(({ address, kind, text }) => `${address} ${kind}: ${text}`);
}

describe('annotations', () => {
  it('include notes and threaded comments once each, without their authors', async () => {
    const sheet = await readFirst(
      { A: worksheet([textCell('A1', 'id')]) },
      {
        '_rels/s0.xml.rels': links(
          ['comments', '/xl/notes.xml'],
          ['threadedComment', 'threads.xml'],
        ),
        'notes.xml': `<comments><authors><author>Teacher</author><author>tc={1}</author></authors><commentList>
          <comment ref="C7" authorId="0"><text><r><rPr><b/></rPr><t>Teacher:</t></r><r><t>\nIll &amp; excused</t></r></text></comment>
          <comment ref="A2" authorId="0"><text><t>Extension: 2 days</t></text></comment>
          <comment ref="B2" authorId="1"><text><t>[Threaded comment] Until Friday?</t></text></comment>
          </commentList></comments>`,
        'threads.xml': `<ThreadedComments><threadedComment ref="B2"><text>Until Friday?</text></threadedComment>
          <threadedComment ref="B2" parentId="1"><text>Yes</text></threadedComment></ThreadedComments>`,
      },
    );
    expect(summarize(sheet)).toEqual([
      'A2 comment: Extension: 2 days',
      'B2 comment: Until Friday?',
      'B2 comment: Yes',
      'C7 comment: Ill & excused',
    ]);
    expect(sheet.annotations!.at(-1)).toMatchObject({ line: 7, column: 2 });
  });

  it('include fully and partly struck-through text, but not empty cells', async () => {
    const rows = [
      `${textCell('A1', 'ann', style.struck)}<c r="B1" ${style.struck}/>${textCell('C1', 'ben')}`,
      `<c r="A2" t="s"><v>0</v></c><c r="B2" t="s" ${style.struck}><v>1</v></c>`,
    ];
    const strings = `<sst><si><r><rPr><strike/></rPr><t>Monday</t></r><r><t> Friday</t></r></si>
      <si><r><rPr><b/></rPr><t>has its own font</t></r></si></sst>`;
    expect(summarize(await readFirst({ A: worksheet(rows) }, { 'strings.xml': strings }))).toEqual([
      'A1 struck-through: ann',
      'A2 struck-through: Monday Friday',
    ]);
  });

  it('include formulas without a result, but not those whose result is an empty string', async () => {
    const rows = [
      '<c r="A1"><f>B1&amp;"x"</f><v/></c><c r="B1" t="str"><f>""</f><v></v></c><c r="C1"><f>0</f><v>0</v></c>',
      `<c r="A2"><f t="shared" si="0" ref="A2:A3">LOG10(B2)+$B$2+'Q1 A'!C2&amp;"B2"</f><v>1</v></c>`,
      '<c r="A3"><f t="shared" si="0"/></c>',
      '<c r="A4"><f t="array" ref="A4:B4">A1:B1</f></c><c r="B4"/><c r="C4"/>',
    ];
    expect(summarize(await readFirst({ A: worksheet(rows) }))).toEqual([
      'A1 uncalculated: =B1&"x"',
      `A3 uncalculated: =LOG10(B3)+$B$2+'Q1 A'!C3&"B2"`,
      'A4 uncalculated: =A1:B1',
      'B4 uncalculated: =A1:B1',
    ]);
  });
});

it("treats XlsxWriter's placeholder zeros as missing results", async () => {
  const settings = '<calcPr calcId="124519" fullCalcOnLoad="1"/>';
  const zero = '<c r="A1"><f>Z1+2</f><v>0</v></c>';
  const read = async (cells: string) =>
    summarize(await readFirst({ A: worksheet([cells]) }, {}, settings));
  expect(await read(zero)).toEqual(['A1 uncalculated: =Z1+2']);
  expect(await read(`${zero}<c r="B1"><f>1</f><v>1</v></c>`)).toEqual([]);
});

describe('cell values', () => {
  it.each([
    ['a boolean', '<c t="b"><v>1</v></c>', 'true'],
    ['an error', '<c t="e"><v>#REF!</v></c>', '#REF!'],
    ['a lookup without a match', '<c t="e"><f>Z1</f><v>#N/A</v></c>', ''],
    ['an ISO date', '<c t="d"><v>2026-11-30T23:59:00</v></c>', '2026-11-30 23:59:00'],
    ['CDATA', '<c t="inlineStr"><is><t><![CDATA[<c> & co]]></t></is></c>', '<c> & co'],
    [
      'rich text',
      '<c t="inlineStr"><is><r><t>山</t></r><r><t>田</t></r><rPh><t>ヤマダ</t></rPh></is></c>',
      '山田',
    ],
  ])('include %s', async (_, cell, text) => {
    const sheet = await readFirst({ A: worksheet([`<c><v>1</v></c>${cell}<c><v>3</v></c>`]) });
    expect(sheet.text).toBe(`"1","${text}","3"`);
  });

  it.each([
    ['dd\\.mm\\.yyyy hh:mm;@', '48h'],
    ['[$-804]yyyy年m月d日', '48h'],
    ['[h]:mm:ss.00', '48h'],
    ['0 &quot;days&quot;', '2'],
    ['[Red]General', '2'],
  ])('follow the number format %s', async (code, text) => {
    const styles = `<styleSheet><numFmts><numFmt numFmtId="164" formatCode="${code}"/></numFmts><cellXfs><xf numFmtId="164"/></cellXfs></styleSheet>`;
    const sheet = await readFirst({ A: worksheet(['<c><v>2</v></c>']) }, { 'styles.xml': styles });
    expect(sheet.text).toBe(`"${text}"`);
  });

  it('include dates and durations in the 1904 date system', async () => {
    const A = worksheet([`<c ${style.date}><v>44894.5</v></c><c ${style.date}><v>2</v></c>`]);
    const sheet = await readFirst({ A }, {}, '<workbookPr date1904="true"/>');
    expect(sheet.text).toBe('"2026-11-30 12:00:00","48h"');
  });

  it('leave out a row that holds nothing but errors', async () => {
    const A = worksheet([textCell('A1', 'id'), '<c r="B2" t="e"><f>1/0</f><v>#DIV/0!</v></c>']);
    expect((await readFirst({ A })).text).toBe('"id"');
  });
});

describe('a workbook', () => {
  const A = worksheet([textCell('A1', 'id')]);

  it('can have chart, dialog, macro and empty sheets', async () => {
    const others = {
      C: '<chartsheet/>',
      D: '<dialogsheet/>',
      M: '<xlMacrosheet/>',
      E: '<worksheet/>',
    };
    expect(await readSheets(buildWorkbook({ ...others, A }), 'list.xlsx')).toMatchObject([
      { name: 'E', text: '' },
      { name: 'A', text: '"id"' },
    ]);
  });

  it('can be strict OOXML in UTF-16, with an absolute link in a different case', async () => {
    const type = 'http://purl.oclc.org/ooxml/officeDocument/relationships/worksheet';
    const parts = {
      '_rels/workbook.xml.rels': `<Relationships><Relationship Id="s0.xml" Type="${type}" Target="/xl/S0.xml"/></Relationships>`,
      's0.xml': Buffer.from(`\ufeff${A}`, 'utf16le'),
    };
    expect((await readFirst({ A }, parts)).text).toBe('"id"');
  });

  it.each(['xl/', 'data/', ''])('can have its main part at %sbook.xml', async (folder) => {
    const parts = Object.entries(unzipSync(buildWorkbook({ A }))).map(([path, data]) => [
      path.replace('xl/', folder).replace('workbook', 'book'),
      data,
    ]);
    const root = Buffer.from(links(['officeDocument', `${folder}book.xml`]));
    const bytes = zipSync({ ...Object.fromEntries(parts), '_rels/.rels': root });
    expect(await readSheets(bytes, 'list.xlsx')).toMatchObject([{ text: '"id"' }]);
  });

  it('can have text appended to it', async () => {
    const bytes = Buffer.concat([buildWorkbook({ A }), Buffer.from('<html></html>')]);
    expect(await readSheets(bytes, 'list.xlsx')).toMatchObject([{ text: '"id"' }]);
  });

  it('keeps the number of a row that is far below the others', async () => {
    const { text } = await readFirst({
      A: worksheet([textCell('E1', 'id'), textCell('A1048576', 'x')]),
    });
    expect(text.split('\n')[1_048_575]).toBe('"x","","","",""');
  });

  it.each([
    ['a sheet that is cut off', A.slice(0, -20), 'the sheet "A" is missing or truncated'],
    ['a missing string', worksheet(['<c t="s"><v>7</v></c>']), 'the text of cell A1 is missing'],
    ['an impossible address', worksheet([textCell('A9999999', 'x')]), 'invalid address'],
    [
      'too much XML',
      A + ' '.repeat(33 * 2 ** 20),
      'unpacks to 34 MiB of XML. The limit for a workbook is 32 MiB',
    ],
    [
      'a distant cell',
      worksheet([...Array(200).fill('<c><v>1</v></c>'), textCell('XFD201', 'x')]),
      'extends to cell XFD201',
    ],
  ])('is rejected if it has %s', async (_, xml, message) => {
    await expect(readFirst({ A: xml })).rejects.toThrow(message);
  });

  it('is rejected if it repeats a long string too often', async () => {
    const strings = `<sst><si><t>${'x'.repeat(1e6)}</t></si></sst>`;
    const sheets = { A: worksheet(['<c t="s"><v>0</v></c>'.repeat(40)]) };
    await expect(readFirst(sheets, { 'strings.xml': strings })).rejects.toThrow('too much text');
  });

  it('is rejected if a file in it is larger than its directory says', async () => {
    const bytes = Buffer.from(zipSync({ 'xl/workbook.xml': new Uint8Array(1e6) }));
    const sizeOffset = bytes.lastIndexOf('PK\x01\x02') + 24;
    bytes.writeUInt32LE(100, sizeOffset);
    await expect(readSheets(bytes, 'list.xlsx')).rejects.toThrow('too many bytes');
  });
});
