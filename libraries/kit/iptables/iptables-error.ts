/** Input that `iptables-restore` would reject. As with the real tool, none of it takes effect. */
export class IptablesError extends Error {
  override readonly name = 'IptablesError';
  constructor(
    /** The line number, starting at 1. */
    readonly line: number,
    readonly problem: string,
    /** The text of the line. */
    readonly text: string,
  ) {
    super(`line ${line}: ${problem}\n  ${text}`);
  }
}

/** An error in a single line. The parser adds the line number. */
export class LineError extends Error {
  override readonly name = 'Refusal';
}
