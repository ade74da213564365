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

  it('include text that is struck through by its style or in part, but no empty cells', async () => {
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
