import type { PartSpec, PlayEvent, PlayRequest } from '../simulation/play-protocol.ts';

/** A call to an exported function, with plain data as its arguments. */
export interface ExportCall {
  readonly name: string;
  readonly args: readonly unknown[];
}

/** The call thread's `workerData`. */
export interface CallJob {
  readonly part: PartSpec;
  readonly calls: readonly ExportCall[];
}

/** Call thread -> main thread. `failure` is about the first call that has no value. */
export type CallMessage =
  | PlayRequest
  | Extract<PlayEvent, { type: 'sandbox-ready' }>
  | {
      readonly type: 'done';
      readonly values: readonly unknown[];
      readonly failure: { readonly message: string; readonly stack: string } | null;
    };
