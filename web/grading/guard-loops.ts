import { decodedMap, encodedMap, type SourceMapSegment, TraceMap } from '@jridgewell/trace-mapping';
import { parser } from '@lezer/javascript';
import { findLoopBodies } from '../../cluster/browser.ts';
import type { MappedCode } from '../../grader/browser.ts';
import { loopGuard } from '../worker/protocol.ts';

/** This is valid before any statement, and can't capture an `else` that belongs to another `if`. */
const guard = ` if(${loopGuard}());else `;

/**
 * Inserts a time limit check into every loop iteration. The page can't ask a stuck worker where it
 * is, but a loop that aborts itself reports its line, and the test keeps its recorded calls and
 * output.
 */
export function guardLoops({ code, map }: MappedCode): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const mappings = [...decoded.mappings];
  let guarded = code;
  for (const offset of findLoopBodies(parser.parse(code).topNode).sort((a, b) => b - a)) {
    const lines = code.slice(0, offset).split('\n');
    const column = lines.at(-1)!.length;
    const shiftSegment = (segment: SourceMapSegment) =>
      segment[0] < column
        ? segment
        : (segment.with(0, segment[0] + guard.length) as typeof segment);
    mappings[lines.length - 1] = (mappings[lines.length - 1] ?? []).map(shiftSegment);
    guarded = guarded.slice(0, offset) + guard + guarded.slice(offset);
  }
  return { code: guarded, map: JSON.stringify(encodedMap(new TraceMap({ ...decoded, mappings }))) };
}
