import type { Choice } from './simulation.ts';

/** Creates a choice. If `why` is set, the choice is disabled for that reason. */
export function createChoice(
  id: string,
  label: string,
  why?: string | false,
  target?: string,
): Choice {
  return { id, label, ...(why && { why }), ...(target && { target }) };
}

/** Returns the value after `current`, wrapping around at the end. Used for choices that cycle. */
export function nextAfter<T>(values: readonly T[], current: unknown): T {
  return values[(values.indexOf(current as T) + 1) % values.length]!;
}
