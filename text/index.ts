// The public API for text layout, escaping, HTML and TypeScript tokens.

export { symbolsToAscii, toAscii } from './ascii.ts';
export { closestId, listMatchingIds } from './closest-id.ts';
export { decodeText, readByteOrderMark } from './decode-text.ts';
export {
  escapeControlChars,
  escapeControlCharsExceptColors,
  escapeUnprintable,
} from './escape-control-chars.ts';
export {
  centerLine,
  fitBlock,
  fitLine,
  headerLine,
  justifyLine,
  truncateAtWord,
  truncateLine,
} from './fit-line.ts';
export { foldForSearch, foldWidth } from './fold-width.ts';
export { interpolateSpans } from './interpolate-spans.ts';
export { originalLanguage, pickLanguage } from './language.ts';
export {
  type Click,
  clickable,
  indentLines,
  inPane,
  joinBlocks,
  type Line,
  line,
  lineWidth,
  markCode,
  pickable,
  plainText,
  type Span,
  span,
  spanAt,
  withStyle,
} from './line.ts';
export { Markup, markup } from './markup.ts';
export { numberLines } from './number-lines.ts';
export { type PrintOptions, renderLines } from './render-lines.ts';
export {
  type CodeToken,
  isSameCode,
  listCodeTokens,
  removeSourceLinks,
  scanComparedTokens,
} from './same-code.ts';
export { removeComments, scanTokens } from './scan-tokens.ts';
export type { TextStyle } from './text-style.ts';
export { hasWideChar, padToWidth, sliceToWidth, splitGraphemes, widthOf } from './width.ts';
export { splitAtNewlines, wrapLine } from './wrap.ts';
