import type { ChildProcess } from 'node:child_process';
import type { Duplex } from 'node:stream';
import type { ChannelDescriptors } from '../boundary/frame.ts';
import type { BoxCommand, Strength } from './command.ts';

/** How a box's process ended. */
export interface BoxEnd {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** What a box is started with. */
export interface BoxOptions {
  readonly strength: Strength;
  /** The box's program, a single file. */
  readonly program: string;
  /** CPU seconds after which the kernel ends it. */
  readonly cpuSeconds: BoxCommand['cpuSeconds'];
  /** Takes the stream by which debuggers reach the program, which must be made for them. */
  readonly door?: ((stream: Duplex) => void) | undefined;
}

/** Our side of the channel to a box. */
export interface Channel {
  readonly ends: ChannelDescriptors;
  close(): void;
}

/** What each kind of system does in its own way. */
export interface BoxWays {
  spawn(options: BoxOptions): ChildProcess;
  connect(child: ChildProcess): Channel;
  kill(child: ChildProcess): void;
  /** How the box has ended, in the terms of Unix. */
  readEnd(end: BoxEnd): BoxEnd;
}
