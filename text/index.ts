// The public API for text layout, escaping and HTML.

export { asciiSigns, asciiText } from './ascii.ts';
export { closestId } from './closest-id.ts';
export {
  type CodeToken,
  isSameCode,
  isSameIgnoringComments,
  listBareTokens,
  listCodeTokens,
  removeSourceLinks,
} from './code-tokens.ts';
export {
  centerLine,
  cutAtWord,
  cutLine,
  fillBlock,
  fillLine,
  headerLine,
  spreadLine,
} from './fill.ts';
export { foldForSearch, foldWidth } from './fold-width.ts';
export { originalLanguage, pickLanguage } from './language.ts';
export {
  type Click,
  clickable,
  indentLines,
  inPane,
  type Line,
  line,
  lineWidth,
  markCode,
  meaning,
  pickable,
  plainText,
  type Span,
  separatePieces,
  span,
  spanAt,
} from './line.ts';
export { Markup, markup } from './markup.ts';
export type { Meaning } from './meaning.ts';
export { numberLines } from './number-lines.ts';
export { type PageStyle, printLines } from './print-lines.ts';
export { makePaintedVisible, makeVisible } from './visible.ts';
export { charactersOf, hasWide, widthOf } from './width.ts';
export { hardLines, wrapLine } from './wrap.ts';
