import { widthOf } from '../../text/index.ts';

/** A piece of a command after which a line break is safe. */
interface Chunk {
  readonly text: string;
  /**
   * What to append before a break: ` \` outside quotes, and nothing inside them, where the shell
   * passes the newline through harmlessly.
   */
  readonly continuation: ' \\' | '';
}

/**
 * Wraps a shell command to `width` columns so that it still runs when pasted. Inside quotes, it
 * breaks only after `,`, `;` or `:`, where YAML, JSON, sed and the shell treat a newline as a
 * space. Overlong words aren't split.
 */
export function breakCommand(command: string, width: number): string[] {
  return widthOf(command) <= width ? [command] : fillRows(splitIntoChunks(command), width);
}

/**
 * Wraps like `breakCommand`, but never inside quotes. Use it for commands with quoted paths or
 * names, which a newline would corrupt.
 */
export function breakOutsideQuotes(command: string, width: number): string[] {
  const words = command.match(/(?:'[^']*'|\\.|\S)+/g) ?? [];
  const chunks = words.map((text): Chunk => ({ text, continuation: ' \\' }));
  return fillRows(chunks, width);
}

function fillRows(chunks: readonly Chunk[], width: number): string[] {
  const rows: string[] = [];
  let row = '';
  let continuation = '';
  for (const chunk of chunks) {
    const candidate = row === '' ? chunk.text : `${row} ${chunk.text}`;
    if (row !== '' && widthOf(candidate) + chunk.continuation.length > width) {
      rows.push(row + continuation);
      row = `  ${chunk.text}`;
    } else row = candidate;
    continuation = chunk.continuation;
  }
  return [...rows, row];
}

function splitIntoChunks(command: string): Chunk[] {
  const chunks: Chunk[] = [];
  let quote = '';
  let text = '';
  for (const char of command) {
    const canBreak = char === ' ' && (quote === '' || /[,;:]$/.test(text));
    if (canBreak) chunks.push({ text, continuation: quote === '' ? ' \\' : '' });
    text = canBreak ? '' : text + char;
    if (quote === '' && /['"]/.test(char)) quote = char;
    else if (char === quote) quote = '';
  }
  return [...chunks, { text, continuation: '' }];
}
