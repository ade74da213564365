import { originalPositionFor, TraceMap } from '@jridgewell/trace-mapping';

/**
 * Appends the suite's file and line to a message, given a stack that points into the compiled
 * suite. It prefers the suite's own folder to the libraries that the suite calls.
 */
export function withSuiteLine(message: string, stack: string, sourceMap?: string): string {
  if (!sourceMap) return message;
  const map = new TraceMap(sourceMap);
  const positions = [...stack.matchAll(/\bsuite\.test\.js:(\d+):(\d+)/g)]
    .map(([, line, column]) =>
      originalPositionFor(map, { line: Number(line), column: Number(column) - 1 }),
    )
    .filter((position) => position.source !== null);
  const position = positions.find(({ source }) => !source!.startsWith('..')) ?? positions[0];
  return position ? `${message} (${position.source}, line ${position.line})` : message;
}
