/**
 * The nesting limit for objects and arrays. The real apiserver allows ten times as much, because
 * Go's stack can grow.
 */
const maxDepth = 1000;

/**
 * Throws an Error, worded like that of Go's JSON scanner, if a value is nested too deeply to
 * process recursively.
 */
export function checkDepth(value: unknown): void {
  let level = [value];
  for (let depth = 0; level.length > 0; depth++) {
    requireDepth(depth);
    level = level.flatMap((each) =>
      typeof each === 'object' && each !== null ? Object.values(each) : [],
    );
  }
}

/** Throws the same error as `checkDepth`, for parsers that track the depth themselves. */
export function requireDepth(depth: number): void {
  if (depth > maxDepth)
    throw new Error(`exceeded max depth: objects can be nested ${maxDepth} levels deep here`);
}
