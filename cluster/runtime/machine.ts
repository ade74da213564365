import type { Duplex, Readable, Writable } from 'node:stream';
import type { MachineCommand, MachineEvent } from '#kubernetes-logic';
import type { LogConnection, TerminalConnection } from '../kubernetes/http/pod-connection.ts';

/** Runs the containers of one node as processes on this host. */
export interface Machine {
  /**
   * Starts executing the kubelet's commands, in order. Never throws: failures are reported as
   * events.
   */
  execute(commands: readonly MachineCommand[]): void;
  /** Returns and clears the events since the last call. */
  takeEvents(): MachineEvent[];
  /** Called when new events are available. */
  onEvents: () => void;
  /** Streams a container's log. The stream ends at the end of the log, unless `follow` is set. */
  readLog(connection: LogConnection): Promise<Readable>;
  /**
   * Runs a command in a container, or attaches to it. Rejects with a runtime-style message if the
   * container or the executable doesn't exist.
   */
  openTerminal(connection: TerminalConnection): Promise<TerminalProcess>;
  /** Connects to a Pod's port. Rejects if nothing is listening on it. */
  dialPort(uid: string, port: number): Promise<Duplex>;
  /** Returns the resource usage of each container, by id. */
  usage(): Promise<ReadonlyMap<string, Usage>>;
  /**
   * Gives the containers time to exit before `close`, and returns the names of those that didn't.
   * From now on, the machine ignores commands and reports no events. The kubelet therefore restarts
   * nothing, and doesn't take an interrupted Job's exit code for its result.
   */
  shutDown(gracePeriodSeconds: number, signal?: AbortSignal): Promise<string[]>;
  /** Kills all of the machine's processes and removes its files, except for logs and volumes. */
  close(): Promise<void>;
}

/** A container's resource usage. */
export interface Usage {
  /** Cumulative since the container started. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** A command running in a container. */
export interface TerminalProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Unused with a TTY, where all output goes to `stdout`. */
  readonly stderr: Readable;
  resize(columns: number, rows: number): void;
  /**
   * Resolves once `stdout` and `stderr` have been fully read. Rejects if they're closed before
   * that.
   */
  readonly exitCode: Promise<number>;
  kill(): void;
}
