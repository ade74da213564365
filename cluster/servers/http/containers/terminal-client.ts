import type { Readable, Writable } from 'node:stream';
import type { ApiStatus } from 'course/kit';

/** Somebody far away who speaks with a command. */
export interface TerminalClient {
  readonly stdin: Readable;
  readonly stdout: Writable;
  readonly stderr: Writable;
  /** Each new size of the client's window, as JSON: `{"Width":80,"Height":24}`. */
  readonly sizes: Readable;
  /** Says how the command ended, after everything that it printed. */
  finish(status: ApiStatus): void;
  /** Resolves when the client has gone. */
  readonly gone: Promise<unknown>;
}
