import type { NumberedLine } from './source-lines.ts';

/** An edit to one line of a file. An inserted line goes after `line`. */
export type LineEdit =
  | { readonly type: 'delete'; readonly line: number }
  | { readonly type: 'replace' | 'insert'; readonly line: number; readonly text: string }
  | { readonly type: 'move'; readonly line: number; readonly text: string; readonly above: number };

/** A line of a unified diff. An added line has no number. */
export interface DiffLine {
  readonly sign: ' ' | '-' | '+';
  readonly number?: number;
  readonly text: string;
}

/** Returns what an edit makes of one of the file's lines. */
export function diffLine(line: NumberedLine, edit: LineEdit): DiffLine[] {
  const isEdited = line.number === edit.line;
  const original: DiffLine = { ...line, sign: isEdited && edit.type !== 'insert' ? '-' : ' ' };
  if (edit.type === 'delete') return [original];
  const added: DiffLine = { sign: '+', text: edit.text };
  if (edit.type === 'move') return line.number === edit.above ? [added, original] : [original];
  return isEdited ? [original, added] : [original];
}

/** Edits a file through its diff, so that the grader runs the very change that a sheet shows. */
export function applyEdit(code: string, edit: LineEdit): string {
  return code
    .split('\n')
    .flatMap((text, index) => diffLine({ number: index + 1, text }, edit))
    .filter(({ sign }) => sign !== '-')
    .map(({ text }) => text)
    .join('\n');
}
