/**
 * The first of these lines that an output does not show, in their order; null when it shows them all. `…` in a line stands for
 * anything, and columns can be wider or narrower.
 */
export function findMissingLine(expected: readonly string[], output: string): string | null {
  const rows = output.split('\n').map(joinColumns);
  let from = 0;
  for (const line of expected) {
    const pattern = new RegExp(`^${joinColumns(line).split('…').map(escapeSigns).join('.*')}$`);
    const at = rows.findIndex((row, i) => i >= from && pattern.test(row));
    if (at < 0) return line;
    // A line that stands for any number of lines takes none: the next one may be anywhere below.
    from = line.trim() === '…' ? from : at + 1;
  }
  return null;
}

function joinColumns(line: string): string {
  return line.trim().replace(/\s+/g, ' ');
}

function escapeSigns(text: string): string {
  return text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
}
