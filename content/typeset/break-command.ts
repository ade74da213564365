import { widthOf } from '../../text/index.ts';

/** A place where a command can go on in the next row: the text before it, and what the shell needs there. */
interface Piece {
  readonly text: string;
  /** ` \` outside of quotes. In quotes nothing: there the shell hands the line break on, and it does no harm. */
  readonly joint: ' \\' | '';
}

/**
 * A command in rows of at most `width` columns that run when they are copied together. In quotes it breaks only behind signs
 * after which YAML, JSON, sed and the shell take a line break for a blank. A longer word stays whole.
 */
export function breakCommand(command: string, width: number): string[] {
  return widthOf(command) <= width ? [command] : fillRows(piecesOf(command), width);
}

/** The same, but never in quotes: for a command with paths or names, of which a line break would become a part. */
export function breakOutsideQuotes(command: string, width: number): string[] {
  const words = command.match(/(?:'[^']*'|\\.|\S)+/g) ?? [];
  const pieces = words.map((text): Piece => ({ text, joint: ' \\' }));
  return fillRows(pieces, width);
}

function fillRows(pieces: readonly Piece[], width: number): string[] {
  const rows: string[] = [];
  let row = '';
  let joint = '';
  for (const piece of pieces) {
    const longer = row === '' ? piece.text : `${row} ${piece.text}`;
    if (row !== '' && widthOf(longer) + piece.joint.length > width) {
      rows.push(row + joint);
      row = `  ${piece.text}`;
    } else row = longer;
    joint = piece.joint;
  }
  return [...rows, row];
}

function piecesOf(command: string): Piece[] {
  const pieces: Piece[] = [];
  let quote = '';
  let text = '';
  for (const sign of command) {
    const canBreak = sign === ' ' && (quote === '' || /[,;:]$/.test(text));
    if (canBreak) pieces.push({ text, joint: quote === '' ? ' \\' : '' });
    text = canBreak ? '' : text + sign;
    if (quote === '' && /['"]/.test(sign)) quote = sign;
    else if (sign === quote) quote = '';
  }
  return [...pieces, { text, joint: '' }];
}
