import { isStruckFont } from './cell-styles.ts';
import { contentOf, elements, listContents, unescapeXml } from './sheet-xml.ts';

/** A piece of a string with uniform formatting. */
export interface TextRun {
  readonly text: string;
  /** Undefined if the run has no font of its own and inherits the cell's. */
  readonly isStruck?: boolean;
}

/** Parses a shared string, an inline string or the text of a note, leaving out phonetic guides. */
export function parseRichText(xml: string): TextRun[] {
  const visible = xml.replace(elements('rPh'), '');
  const runs = listContents(visible, 'r');
  const plain = visible.replace(elements('r'), '');
  return [plain, ...runs].map((run) => {
    const font = contentOf(run, 'rPr');
    const text = decodeText(contentOf(run, 't') ?? '');
    return font === undefined ? { text } : { text, isStruck: isStruckFont(font) };
  });
}

export function joinRuns(runs: readonly TextRun[]): string {
  return runs.map(({ text }) => text).join('');
}

/** Decodes XML entities and the `_x000D_` escapes that workbooks use for control characters. */
export function decodeText(xml: string): string {
  return unescapeXml(xml).replace(/_x([\da-f]{4})_/gi, (_, code) =>
    String.fromCharCode(Number.parseInt(code, 16)),
  );
}
