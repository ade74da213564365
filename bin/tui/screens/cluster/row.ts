import type { Line } from '../../../../text/index.ts';
import type { MachineAction, SourceLocation } from '../../ports.ts';
import type { LoggedRequest } from './log/parse-request.ts';

/** A row in a pane of the cluster screen. */
export interface Row {
  /** Stable for as long as the row's subject exists. */
  readonly key: string;
  readonly draw: (columns: number) => Line;
  /** Returns a beginner-friendly explanation of the row. */
  readonly describe: () => string;
  /** The request that the row shows. */
  readonly request?: LoggedRequest;
  /** The exercise that the row's code belongs to. */
  readonly exercise?: string | undefined;
  /** Where the learner's code failed. */
  readonly errorLocation?: SourceLocation | undefined;
  /** What `s` does to the machine, and what to watch for afterwards. */
  readonly toggle?: { readonly action: MachineAction; readonly note: string };
}
