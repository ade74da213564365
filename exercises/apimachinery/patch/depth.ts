/** So many objects and lists can be inside each other. The real apiserver reads ten times as many, for its stack can grow. */
const deepest = 1000;

/** Throws Error with the words of Go's scanner if a value is too deep for all those who have to look into it. */
export function checkDepth(value: unknown): void {
  let level = [value];
  for (let depth = 0; level.length > 0; depth++) {
    requireDepth(depth);
    level = level.flatMap((each) =>
      typeof each === 'object' && each !== null ? Object.values(each) : [],
    );
  }
}

/** The same for a reader that counts for itself. */
export function requireDepth(depth: number): void {
  if (depth > deepest)
    throw new Error(`exceeded max depth: objects can be nested ${deepest} levels deep here`);
}
