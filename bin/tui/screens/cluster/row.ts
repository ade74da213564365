import type { Line } from '../../../../text/index.ts';
import type { FilePlace, MachineAction } from '../../ports.ts';
import type { AnsweredRequest } from './log/read-request.ts';

/** A line of a pane, and what can be done with it. */
export interface Row {
  /** Stays the same as long as the thing is there. */
  readonly key: string;
  readonly draw: (columns: number) => Line;
  /** What a beginner wants to know about it. */
  readonly about: () => string;
  /** The request that it tells. */
  readonly request?: AnsweredRequest;
  /** The exercise whose code it is. */
  readonly exercise?: string | undefined;
  /** Where the learner's code went wrong. */
  readonly place?: FilePlace | undefined;
  /** What `s` does to the machine, and what to watch for then. */
  readonly turn?: { readonly deed: MachineAction; readonly note: string };
}
