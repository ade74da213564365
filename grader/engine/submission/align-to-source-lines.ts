import { decodedMap, encodedMap, type SourceMapSegment, TraceMap } from '@jridgewell/trace-mapping';

/** JavaScript code and its source map as JSON text. */
export interface MappedCode {
  readonly code: string;
  readonly map: string;
}

/** A span of generated code and its position in the source. */
interface Span {
  readonly text: string;
  readonly from: SourceMapSegment | undefined;
}

/** esbuild preserves some comments, always at the start of a line. */
const commentPattern = /^[ \t]*(\/\/.*|\/\*[\s\S]*?\*\/)/gm;
/** Matches imports, which esbuild hoists to the top of the file. */
const hoistedPattern = /^var \w+ = (__toESM\()?require\(|^__reExport\(/;
/**
 * A line break isn't safe after the first of these patterns or before the second, because
 * JavaScript would end the statement there.
 */
const noBreakAfter = /\b(return|throw|yield|async|break|continue)\s*$/;
const noBreakBefore = /^\s*(=>|\+\+|--)/;

/**
 * Reflows esbuild's output so that each span is on the same line as in `source`. A span that can't
 * move there stays with the previous one. The code must not have line breaks inside strings.
 */
export function alignToSourceLines({ code, map }: MappedCode, source: string): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const indents = source.split(/\r\n|[\n\r\u2028\u2029]/).map((line) => /^\s*/.exec(line)![0]);
  const lines = [''];
  const mappings: SourceMapSegment[][] = [[]];
  for (const { text, from } of listSpans(code, decoded.mappings)) {
    const last = lines.at(-1)!;
    const canBreak =
      !noBreakAfter.test(last.slice(-20)) && (/[;{}] $/.test(last) || !noBreakBefore.test(text));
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

/**
 * Splits the code into spans, dropping comments and indentation, and replacing each line break with
 * a space.
 */
function listSpans(code: string, mappings: readonly (readonly SourceMapSegment[])[]): Span[] {
  const rows = code.replace(commentPattern, (comment) => comment.replace(/./g, ' ')).split('\n');
  return rows.flatMap((row, index) => {
    const start = row.search(/\S/);
    if (start < 0) return [];
    const segments = hoistedPattern.test(row) ? [] : (mappings[index] ?? []);
    const origins = [undefined, ...segments];
    return origins
      .map((from, at) => ({
        text: `${row} `.slice(Math.max(start, from?.[0] ?? 0), segments[at]?.[0]),
        from,
      }))
      .filter(({ text }) => text !== '');
  });
}
