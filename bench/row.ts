/** One line of the table: a figure, what it is compared with, and the target if it has one. */
export interface Row {
  readonly name: string;
  readonly ours: number;
  readonly peer: string;
  readonly theirs: number;
  readonly unit: string;
  readonly target?: string;
  readonly met?: boolean;
}

/** Seconds of processor time, of which ours should be at `most` so many times the peer's, if that is given. */
export function processorRow(
  name: string,
  ours: number,
  peer: string,
  theirs: number,
  most?: number,
): Row {
  const row = { name, ours, peer, theirs, unit: 's cpu' };
  return most === undefined ? row : { ...row, target: `<= ${most}`, met: ours / theirs <= most };
}

/** Says loudly that a row is left out, because its processor time cannot be measured honestly here. */
export function skipRow(row: string, missing: string): Row[] {
  console.error(
    `*** SKIPPED: the row ${row}. Its processor time cannot be measured honestly without ${missing} ***`,
  );
  return [];
}
