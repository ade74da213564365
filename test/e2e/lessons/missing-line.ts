/**
 * Returns the first expected line that doesn't appear in the output in order, or null if they all
 * do. `…` matches any text, and column widths are ignored.
 */
export function findMissingLine(expected: readonly string[], output: string): string | null {
  const rows = output.split('\n').map(collapseWhitespace);
  let from = 0;
  for (const line of expected) {
    const pattern = new RegExp(
      `^${collapseWhitespace(line).split('…').map(RegExp.escape).join('.*')}$`,
    );
    const at = rows.findIndex((row, i) => i >= from && pattern.test(row));
    if (at < 0) return line;
    // A line with only `…` matches any number of lines, including none, so it consumes nothing.
    from = line.trim() === '…' ? from : at + 1;
  }
  return null;
}

function collapseWhitespace(line: string): string {
  return line.trim().replace(/\s+/g, ' ');
}
