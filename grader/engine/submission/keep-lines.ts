import { decodedMap, encodedMap, type SourceMapSegment, TraceMap } from '@jridgewell/trace-mapping';

/** JavaScript and its source map, as JSON. */
export interface MappedCode {
  readonly code: string;
  readonly map: string;
}

/** A stretch of a line of JavaScript, and where it comes from. */
interface Piece {
  readonly text: string;
  readonly from: SourceMapSegment | undefined;
}

/** esbuild keeps some comments, each at the start of a line. */
const comments = /^[ \t]*(\/\/.*|\/\*[\s\S]*?\*\/)/gm;
/** Imports move to the top, wherever they stood. */
const hoisted = /^var \w+ = (__toESM\()?require\(|^__reExport\(/;
/** JavaScript ends a statement at a line break after the first of these, or before the second. */
const holdsNext = /\b(return|throw|yield|async|break|continue)\s*$/;
const holdsLast = /^\s*(=>|\+\+|--)/;

/**
 * Breaks esbuild's output into lines anew, so that each piece is on the line of `source` that it comes from. A piece that cannot move
 * there stays with the one before it. The code must have no line break inside of a string.
 */
export function keepLines({ code, map }: MappedCode, source: string): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const indents = source.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => /^\s*/.exec(line)![0]);
  const lines = [''];
  const mappings: SourceMapSegment[][] = [[]];
  for (const { text, from } of listPieces(code, decoded.mappings)) {
    const last = lines.at(-1)!;
    const canBreak =
      !holdsNext.test(last.slice(-20)) && (/[;{}] $/.test(last) || !holdsLast.test(text));
    while (canBreak && lines.length <= (from?.[2] ?? 0)) {
      lines.push(indents[lines.length] ?? '');
      mappings.push([]);
    }
    if (from) mappings.at(-1)!.push(from.with(0, lines.at(-1)!.length) as SourceMapSegment);
    lines[lines.length - 1] += text;
  }
  const moved = encodedMap(new TraceMap({ ...decoded, mappings }));
  return { code: lines.join('\n'), map: JSON.stringify(moved) };
}

/** The code without its comments and indentation; a space takes the place of each line break. */
function listPieces(code: string, mappings: readonly (readonly SourceMapSegment[])[]): Piece[] {
  const rows = code.replace(comments, (comment) => comment.replace(/./g, ' ')).split('\n');
  return rows.flatMap((row, index) => {
    const start = row.search(/\S/);
    if (start < 0) return [];
    const segments = hoisted.test(row) ? [] : (mappings[index] ?? []);
    const marks = [undefined, ...segments];
    return marks
      .map((from, at) => ({
        text: `${row} `.slice(Math.max(start, from?.[0] ?? 0), segments[at]?.[0]),
        from,
      }))
      .filter(({ text }) => text !== '');
  });
}
