import {
  attribute,
  contentOf,
  isTrue,
  listContents,
  listElements,
  unescapeXml,
} from './sheet-xml.ts';

/** The aspects of a cell's formatting that change what its value means. */
export interface CellStyle {
  /** Shows a number as a date, a time or a duration. */
  readonly isDate: boolean;
  /** Shows 0.75 as 75%. */
  readonly isPercent: boolean;
  readonly isStruck: boolean;
}

/** Ids of the built-in number formats, including the East Asian and Thai ones (ECMA-376, part 1, 18.8.30). */
const builtInDates = /^(?:1[4-9]|2[0-27-9]|3[0-6]|4[5-7]|5[0-8]|7[1-9]|8[01])$/;
const builtInPercents = /^(?:9|10)$/;

/** Literal text, padding, colors and locales in a format code. `[h]` is a placeholder, so it doesn't match. */
const literals = /"[^"]*"|[\\_*].|\[(?![hms]+\])[^[\]]*\]|general/gi;

/** Parses a workbook's styles, indexed by the `s` attribute of cells. */
export function parseStyles(xml: string): CellStyle[] {
  const formats = new Map(
    listElements(contentOf(xml, 'numFmts') ?? '', 'numFmt').map((format) => [
      attribute(format, 'numFmtId'),
      unescapeXml(attribute(format, 'formatCode') ?? '').replace(literals, ''),
    ]),
  );
  const struckFonts = listContents(contentOf(xml, 'fonts') ?? '', 'font').map(isStruckFont);
  return listElements(contentOf(xml, 'cellXfs') ?? '', 'xf').map((style) => {
    const id = attribute(style, 'numFmtId') ?? '0';
    const code = formats.get(id);
    return {
      isDate: code === undefined ? builtInDates.test(id) : isDateFormat(code),
      isPercent: code === undefined ? builtInPercents.test(id) : code.includes('%'),
      isStruck: struckFonts[Number(attribute(style, 'fontId') ?? 0)] ?? false,
    };
  });
}

/** A date format has no digit placeholders, except for fractions of a second. */
function isDateFormat(code: string): boolean {
  return /[ymdhs]/i.test(code) && !/[0#?]/.test(code.replace(/(?<=s\]?)[.,]0+/gi, ''));
}

/** Checks whether the properties of a font or rich-text run enable strikethrough. */
export function isStruckFont(font: string): boolean {
  return listElements(font, 'strike').some((strike) => isTrue(attribute(strike, 'val') ?? '1'));
}
