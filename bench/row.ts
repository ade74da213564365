/**
 * One line of the results table: our measurement, the baseline it's compared with (`peer`, whose
 * value is `theirs`), and an optional target.
 */
export interface Row {
  readonly name: string;
  readonly ours: number;
  readonly peer: string;
  readonly theirs: number;
  readonly unit: string;
  readonly target?: string;
  readonly met?: boolean;
}

/**
 * Creates a row of CPU seconds. If `maxRatio` is set, the target is to use at most that multiple of
 * the baseline.
 */
export function createCpuRow(
  name: string,
  ours: number,
  peer: string,
  theirs: number,
  maxRatio?: number,
): Row {
  const row = { name, ours, peer, theirs, unit: 's cpu' };
  return maxRatio === undefined
    ? row
    : { ...row, target: `<= ${maxRatio}`, met: ours / theirs <= maxRatio };
}

/**
 * Prints a prominent warning that a row is skipped because its CPU time can't be measured
 * accurately here.
 */
export function skipRow(row: string, missing: string): Row[] {
  console.error(
    `*** SKIPPED: the ${row} row. Measuring its CPU time accurately requires ${missing} ***`,
  );
  return [];
}
