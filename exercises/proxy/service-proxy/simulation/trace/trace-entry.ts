/** One event in a packet's trace: a row of the picture, and a sentence of narration. */
export interface TraceEntry {
  /**
   * `fits` is a match, `passed by` is a rule or chain that the packet skipped, and `ends` is a dead
   * end.
   */
  readonly outcome: 'fits' | 'passed by' | 'ends';
  /** A chain, a table, or the packet's recipient. */
  readonly location: string;
  /** The rule's position in its chain, such as `rule 3/6`. */
  readonly rule?: string;
  readonly condition: string;
  readonly effect: string;
  /** The name of the Pod that the packet is delivered to. */
  readonly pod?: string;
  readonly sentence: string;
}
