import type { ChildProcess } from 'node:child_process';
import type { Duplex } from 'node:stream';
import type { ChannelDescriptors } from '../boundary/frame.ts';
import type { SandboxCommandOptions, SandboxStrength } from './command.ts';

/** How a sandbox's process exited. */
export interface SandboxExit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

export interface SandboxOptions {
  readonly strength: SandboxStrength;
  /** The path of the single-file script to run in the sandbox. */
  readonly program: string;
  /** The CPU time after which the kernel kills the sandbox. */
  readonly cpuSeconds: SandboxCommandOptions['cpuSeconds'];
  /** Receives the stream that debuggers use to reach the program, which must be the debug build. */
  readonly onDebugStream?: ((stream: Duplex) => void) | undefined;
}

/** Our side of the channel to a sandbox. */
export interface Channel {
  readonly descriptors: ChannelDescriptors;
  close(): void;
}

/** The sandbox operations that differ between Unix and Windows. */
export interface SandboxPlatform {
  spawn(options: SandboxOptions): ChildProcess;
  connect(child: ChildProcess): Channel;
  kill(child: ChildProcess): void;
  /** Translates an exit status into Unix terms. */
  normalizeExit(exit: SandboxExit): SandboxExit;
}
