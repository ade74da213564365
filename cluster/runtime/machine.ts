import type { Duplex, Readable, Writable } from 'node:stream';
import type { MachineCommand, MachineEvent } from '#small-cluster';
import type { LogConnection, TerminalConnection } from '../kubernetes/http/pod-connection.ts';

/** A machine of the cluster: its Pods are processes of this computer. */
export interface Machine {
  /** Begins to do what the kubelet wants, in order. Never throws: what fails comes as news. */
  carryOut(orders: readonly MachineCommand[]): void;
  /** What happened since the last call. */
  takeEvents(): MachineEvent[];
  /** Called when there is news to take. */
  onNews: () => void;
  /** A container's log, as it was printed; ends at once unless it is followed. */
  readLog(connection: LogConnection): Promise<Readable>;
  /** Runs a command in a container, or joins it. Rejects, in the words of a runtime, when there is no such container or program. */
  openTerminal(connection: TerminalConnection): Promise<TerminalProcess>;
  /** Connects with a port of a Pod. Rejects when nobody listens there. */
  dialPort(uid: string, port: number): Promise<Duplex>;
  /** What the containers use, by their ids. */
  usage(): Promise<ReadonlyMap<string, Usage>>;
  /** Ends every process and removes every file of it. */
  close(): Promise<void>;
}

/** What a container uses. */
export interface Usage {
  /** Since its start. */
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
}

/** A command that runs in a container. */
export interface TerminalProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Silent when there is a terminal: both come on `stdout` then. */
  readonly stderr: Readable;
  resize(columns: number, rows: number): void;
  /** Known when `stdout` and `stderr` have been read to their ends. Rejects if they were closed before that. */
  readonly exitCode: Promise<number>;
  kill(): void;
}
