import { decodedMap, encodedMap, type SourceMapSegment, TraceMap } from '@jridgewell/trace-mapping';
import type { MappedCode } from '../../grader/browser.ts';

/** Text to insert into the code. It must not contain line breaks. */
export interface Insertion {
  readonly offset: number;
  readonly text: string;
}

/** Inserts text and updates the source map. At the same offset, later insertions come first. */
export function insertText(
  { code, map }: MappedCode,
  insertions: readonly Insertion[],
): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const mappings = [...decoded.mappings];
  let result = code;
  for (const { offset, text } of insertions.toSorted((a, b) => b.offset - a.offset)) {
    const lines = code.slice(0, offset).split('\n');
    const column = lines.at(-1)!.length;
    const shiftSegment = (segment: SourceMapSegment) =>
      segment[0] <= column
        ? segment
        : (segment.with(0, segment[0] + text.length) as typeof segment);
    mappings[lines.length - 1] = (mappings[lines.length - 1] ?? []).map(shiftSegment);
    result = result.slice(0, offset) + text + result.slice(offset);
  }
  return { code: result, map: JSON.stringify(encodedMap(new TraceMap({ ...decoded, mappings }))) };
}

/** A generated line, and the position in the source that its errors are reported at. */
export interface HoistedLine {
  readonly text: string;
  /** The line is 1-based, and the column 0-based. */
  readonly from?: { readonly line: number; readonly column: number };
}

/** Puts lines before the code and updates the source map. */
export function prependLines({ code, map }: MappedCode, lines: readonly HoistedLine[]): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const added = lines.map(({ from }): SourceMapSegment[] =>
    from ? [[0, 0, from.line - 1, from.column]] : [],
  );
  const moved = encodedMap(new TraceMap({ ...decoded, mappings: [...added, ...decoded.mappings] }));
  return { code: [...lines.map(({ text }) => text), code].join('\n'), map: JSON.stringify(moved) };
}
