import { diffArrays } from 'diff';

/** A run of base lines, `start` to before `end`, that became other lines. */
export interface Change {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
  /** The lines are only formatted otherwise. */
  readonly isFormatting?: boolean;
}

export function linesOf(text: string): string[] {
  return text.split(/\r?\n/);
}

/** The changes that turn `before` into `after`, in order. */
export function changesOf(before: readonly string[], after: readonly string[]): Change[] {
  const changes: Change[] = [];
  let at = 0;
  let open: { start: number; end: number; lines: string[] } | null = null;
  for (const part of diffArrays([...before], [...after])) {
    if (!part.added && !part.removed) {
      at += part.count;
      open = null;
      continue;
    }
    if (!open) {
      open = { start: at, end: at, lines: [] };
      changes.push(open);
    }
    if (part.added) open.lines.push(...part.value);
    else at += part.count;
    open.end = at;
  }
  return changes;
}

/** Applies changes that are in order and don't overlap. */
export function applyChanges(base: readonly string[], changes: readonly Change[]): string[] {
  let at = 0;
  const lines: string[] = [];
  for (const change of changes) {
    lines.push(...base.slice(at, change.start), ...change.lines);
    at = change.end;
  }
  return [...lines, ...base.slice(at)];
}
