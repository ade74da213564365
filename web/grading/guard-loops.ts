import { decodedMap, encodedMap, type SourceMapSegment, TraceMap } from '@jridgewell/trace-mapping';
import { parser } from '@lezer/javascript';
import { findLoopBodies } from '../../cluster/browser.ts';
import type { MappedCode } from '../../grader/browser.ts';
import { loopGuard } from '../worker/protocol.ts';

/** It fits before any statement, and takes no `else` that belongs to another `if`. */
const guard = ` if(${loopGuard}());else `;

/**
 * Makes each turn of a loop ask whether time is left. A page cannot ask a worker where it is, but a loop that ends itself has a
 * line, and its test keeps its calls and its output.
 */
export function guardLoops({ code, map }: MappedCode): MappedCode {
  const decoded = decodedMap(new TraceMap(map));
  const mappings = [...decoded.mappings];
  let guarded = code;
  for (const at of findLoopBodies(parser.parse(code).topNode).sort((a, b) => b - a)) {
    const lines = code.slice(0, at).split('\n');
    const column = lines.at(-1)!.length;
    const move = (segment: SourceMapSegment) =>
      segment[0] < column
        ? segment
        : (segment.with(0, segment[0] + guard.length) as typeof segment);
    mappings[lines.length - 1] = (mappings[lines.length - 1] ?? []).map(move);
    guarded = guarded.slice(0, at) + guard + guarded.slice(at);
  }
  return { code: guarded, map: JSON.stringify(encodedMap(new TraceMap({ ...decoded, mappings }))) };
}
