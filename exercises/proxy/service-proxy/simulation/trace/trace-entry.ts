/** One event in a packet's trace: a row of the picture, and a sentence of narration. */
export interface TraceEntry {
  readonly outcome: 'fits' | 'passed by' | 'ends';
  /** A chain, a table, or the packet's recipient. */
  readonly location: string;
  /** The rule's position in its chain, such as `3 of 6`. */
  readonly rule?: string;
  readonly condition: string;
  readonly effect: string;
  readonly sentence: string;
}
