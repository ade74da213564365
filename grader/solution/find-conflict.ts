import { scanTokens } from '../../text/index.ts';

/** Matches git's markers, even if an editor has indented them. */
const markerLine = /^([ \t]*)(?:([<|>])\2{6,}(?: .*)?|={7,}[ \t]*)$/gm;

/**
 * Returns the 1-based position of the first git conflict marker that isn't inside a comment or a
 * template string, or null if there is none.
 */
export function findConflictMarker(code: string): { line: number; column: number } | null {
  const markers = [...code.matchAll(markerLine)];
  if (markers.length === 0) return null;
  const tokenStarts = new Set(Array.from(scanTokens(code), ({ offset }) => offset));
  const marker = markers.find(({ index, 1: indent }) => tokenStarts.has(index + indent!.length));
  if (!marker) return null;
  return { line: code.slice(0, marker.index).split('\n').length, column: marker[1]!.length + 1 };
}
