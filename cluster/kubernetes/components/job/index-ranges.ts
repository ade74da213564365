/** Formats 0, 1, 2, 4 and 5 as `0-2,4,5`. Only three or more numbers make a range. */
export function formatRanges(indexes: ReadonlySet<number>): string {
  const runs: number[][] = [];
  for (const index of [...indexes].sort((a, b) => a - b)) {
    if (indexes.has(index - 1)) runs.at(-1)!.push(index);
    else runs.push([index]);
  }
  return runs.map((run) => (run.length < 3 ? run.join() : `${run[0]}-${run.at(-1)}`)).join();
}

export function parseRanges(text = ''): number[] {
  return text
    .split(',')
    .filter((range) => range !== '')
    .flatMap((range) => {
      const [from = 0, to = from] = range.split('-').map(Number);
      return Array.from({ length: to - from + 1 }, (_, offset) => from + offset);
    });
}
