/** A line this long rarely recurs by chance, unlike `return null;` or `count += 1;`. */
const minDistinctiveLength = 30;

const controlStatement = /^\W*(?:else|if|for|while|switch|catch)\b/;

interface Line {
  /** The line without its indentation. */
  readonly text: string;
  /** The lines that open its enclosing blocks, followed by its own text. */
  readonly path: string;
  /** The names of its enclosing functions. */
  readonly scope: string;
}

/** Splits text into lines, accepting any line ending. */
export function splitLines(text: string): string[] {
  return text.split(/\r\n|\r|\n/);
}

/**
 * Maps a 1-based line number to another version of the file. Returns null if the line is gone, or
 * can't be told from another one. A diff won't do, because it pairs up any lines that look alike.
 *
 * If the line itself isn't recognizable, the nearest recognizable line above it is the anchor, and
 * the lines in between must be unchanged.
 */
export function findLine(before: string, after: string, line: number): number | null {
  if (before === after) return line;
  const oldLines = parseLines(before);
  const newLines = parseLines(after);
  const upToLine = oldLines.slice(0, line);
  const anchor = upToLine.findLast((one) => recognize(one, oldLines, newLines));
  const passage = upToLine.slice(anchor ? upToLine.indexOf(anchor) : 0);
  const start = anchor ? newLines.indexOf(recognize(anchor, oldLines, newLines)!) : 0;
  const isUnchanged = passage.every(({ text }, index) => newLines[start + index]?.text === text);
  return isUnchanged ? start + passage.length : null;
}

/** Recognizes a line that's unique within its block, or distinctive and unique in the file. */
function recognize(
  line: Line,
  oldLines: readonly Line[],
  newLines: readonly Line[],
): Line | undefined {
  const findOnly = (key: keyof Line): Line | undefined => {
    const isSame = (other: Line): boolean => other[key] === line[key];
    const matches = newLines.filter(isSame);
    return matches.length === 1 && oldLines.filter(isSame).length === 1 ? matches[0] : undefined;
  };
  if (line.text === '') return undefined;
  const isDistinctive = line.text.length >= minDistinctiveLength || /\(.*\{$/.test(line.text);
  const found = findOnly('path') ?? (isDistinctive ? findOnly('text') : undefined);
  // A new function may be a renamed or extracted one, but an existing one has its own code.
  const isElsewhere = oldLines.some(({ scope }) => scope === found?.scope && scope !== line.scope);
  return isElsewhere ? undefined : found;
}

/** Blocks are told by their indentation, because a student's file may not parse. */
function parseLines(source: string): Line[] {
  let blocks: { readonly indent: number; readonly text: string }[] = [];
  return splitLines(source).map((row, index, rows) => {
    const text = row.trim();
    const indent = row.search(/\S/);
    if (text === '') return { text, path: '', scope: '' };
    // A line such as `} else {` continues the statement above it.
    const depth = /^[{})\]]/.test(text) ? indent + 1 : indent;
    const enclosing = blocks.filter((block) => block.indent < depth);
    // A long condition starts on the line after its `if (`.
    const label =
      text.endsWith('(') && controlStatement.test(text) ? text + rows[index + 1]?.trim() : text;
    blocks = [...enclosing, { indent, text: label }];
    // A function stays the same one if its parameters or its return type change.
    const headers = enclosing.map((block) => block.text).filter((one) => !one.startsWith(')'));
    const path = [...headers.map((header) => getFunctionName(header) ?? header), label].join('\n');
    return { text, path, scope: headers.flatMap((header) => getFunctionName(header) ?? []).join() };
  });
}

function getFunctionName(header: string): string | undefined {
  if (controlStatement.test(header) || !header.includes('(')) return undefined;
  return header.split(/[<(]/)[0]!.replace(/\b(?:export|async|private) /g, '');
}
