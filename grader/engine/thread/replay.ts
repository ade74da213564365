/**
 * Identifies one random input of a test: the zero-based index of the property, and fast-check's
 * path to the input.
 */
export interface Replay {
  readonly property: number;
  readonly path: string;
}

let target: Replay | undefined;
let propertyIndex = 0;
let lastFailure: Replay | null = null;

/** Restricts tests to this one input from now on. Pass undefined to run all inputs again. */
export function replayOnly(replay: Replay | undefined): void {
  target = replay;
  propertyIndex = 0;
}

/** Call before each test, because properties are numbered per test. */
export function resetPropertyIndex(): void {
  propertyIndex = 0;
}

/** Returns whether the current property comes before the one being replayed. */
export function shouldSkipProperty(): boolean {
  return target !== undefined && propertyIndex < target.property;
}

/** Call after each property, with the path to its minimal counterexample, if any. */
export function recordProperty(path: string | null): void {
  lastFailure = path === null ? null : { property: propertyIndex, path };
  propertyIndex += 1;
}

/** Returns the replay for the last property's minimal counterexample, or null if it passed. */
export function getLastReplay(): Replay | null {
  return lastFailure;
}

/** Returns the parameters that make fast-check replay the input, if it's the current property's. */
export function getReplayParameters(): { path?: string; endOnFailure?: boolean } {
  return target?.property === propertyIndex ? { path: target.path, endOnFailure: true } : {};
}
