import { zipSync } from 'fflate';

const relationships = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';

/** The styles of a test workbook, as attributes for its cells. */
export const style = { date: 's="1"', percent: 's="2"', struck: 's="3"', decimal: 's="4"' };

const styles = `<styleSheet><fonts><font><strike val="0"/></font><font><strike/></font></fonts><cellXfs>
<xf numFmtId="0"/><xf numFmtId="22"/><xf numFmtId="9"/><xf fontId="1"/><xf numFmtId="2"/></cellXfs></styleSheet>`;

/** Returns the XML of a cell with an inline string. */
export function textCell(address: string, text: string, attributes = ''): string {
  return `<c r="${address}" t="inlineStr" ${attributes}><is><t>${text}</t></is></c>`;
}

/**
 * Returns the XML of a worksheet with consecutive rows from row 1, each given as the XML of its
 * cells.
 */
export function worksheet(rows: readonly string[], after = ''): string {
  const xml = rows.map((cells, index) => `<row r="${index + 1}">${cells}</row>`);
  return `<worksheet><sheetData>${xml.join('')}</sheetData>${after}</worksheet>`;
}

/** Returns a `.rels` part. Each link is a type and a target, which also serves as its id. */
export function links(...targets: readonly (readonly [string, string])[]): string {
  const xml = targets.map(
    ([type, path]) =>
      `<Relationship Id="${path}" Type="${relationships}/${type}" Target="${path}"/>`,
  );
  return `<Relationships>${xml.join('')}</Relationships>`;
}

/**
 * Builds an .xlsx file with these sheets, stored as `xl/s0.xml`, `xl/s1.xml` and so on. A sheet's
 * root element determines its type. `parts` adds or replaces files under `xl/`, and `settings`
 * follows the list of sheets in `workbook.xml`.
 */
export function buildWorkbook(
  sheets: Readonly<Record<string, string>>,
  parts: Readonly<Record<string, string | Uint8Array>> = {},
  settings = '',
): Uint8Array {
  const tabs = Object.keys(sheets).map(
    (name, index) => `<sheet name="${name}" r:id="s${index}.xml"/>`,
  );
  const contents = Object.values(sheets);
  const files = {
    'workbook.xml': `<workbook xmlns:r="${relationships}"><sheets>${tabs.join('')}</sheets>${settings}</workbook>`,
    '_rels/workbook.xml.rels': links(
      ['styles', 'styles.xml'],
      ['sharedStrings', 'strings.xml'],
      ...contents.map((xml, index) => [/<(?:\w+:)?(\w+)/.exec(xml)![1]!, `s${index}.xml`] as const),
    ),
    'styles.xml': styles,
    ...Object.fromEntries(contents.map((xml, index) => [`s${index}.xml`, xml])),
    ...parts,
  };
  return zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, data]) => [`xl/${path}`, Buffer.from(data)]),
    ),
  );
}
