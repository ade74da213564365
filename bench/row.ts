/** One line of the table: a figure, what it is compared with, and the target. */
export interface Row {
  readonly name: string;
  readonly ours: number;
  readonly peer: string;
  readonly theirs: number;
  readonly unit: string;
  readonly target: string;
  readonly met: boolean;
}

/** Seconds of processor time, of which ours may be at most so many times the peer's. */
export function processorRow(
  name: string,
  ours: number,
  peer: string,
  theirs: number,
  most: number,
): Row {
  const target = `<= ${most}`;
  return { name, ours, peer, theirs, unit: 's cpu', target, met: ours / theirs <= most };
}

/** Says loudly that a row is left out, because its processor time cannot be measured honestly here. */
export function skipRow(row: string, missing: string): Row[] {
  console.error(
    `*** SKIPPED: the row ${row}. Its processor time cannot be measured honestly without ${missing} ***`,
  );
  return [];
}
