import { diffArrays } from 'diff';

/** Replaces the base lines from `start` up to, but not including, `end`. */
export interface LineChange {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
  /** Whether only the formatting changed. */
  readonly isFormatting?: boolean;
}

export function splitLines(text: string): string[] {
  return text.split(/\r?\n/);
}

/** Returns the changes that turn `before` into `after`, in order. */
export function computeLineChanges(
  before: readonly string[],
  after: readonly string[],
): LineChange[] {
  const changes: LineChange[] = [];
  let position = 0;
  let current: { start: number; end: number; lines: string[] } | null = null;
  for (const part of diffArrays([...before], [...after])) {
    if (!part.added && !part.removed) {
      position += part.count;
      current = null;
      continue;
    }
    if (!current) {
      current = { start: position, end: position, lines: [] };
      changes.push(current);
    }
    if (part.added) current.lines.push(...part.value);
    else position += part.count;
    current.end = position;
  }
  return changes;
}

/** Applies changes that are in order and don't overlap. */
export function applyChanges(base: readonly string[], changes: readonly LineChange[]): string[] {
  let position = 0;
  const lines: string[] = [];
  for (const change of changes) {
    lines.push(...base.slice(position, change.start), ...change.lines);
    position = change.end;
  }
  return [...lines, ...base.slice(position)];
}
