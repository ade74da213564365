import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isWindows } from '../../platform/index.ts';
import type { ChannelDescriptors } from '../boundary/frame.ts';
import { takeChannelSocket } from './channel-socket.ts';
import {
  buildSandboxCommand,
  channelFds,
  createSandboxEnv,
  createSandboxStdio,
  debugFd,
  type SandboxStrength,
} from './command.ts';
import { interruptNode } from './interrupt-node.ts';
import { killGroup } from './kill-group.ts';
import type { Channel, SandboxExit, SandboxOptions, SandboxPlatform } from './sandbox-platform.ts';
import { windowsPlatform } from './windows-sandbox.ts';

/**
 * A running sandbox: a child process that waits for a learner's file. It serves a single grading,
 * although an author's files may share one.
 */
export interface SandboxProcess {
  /** Undefined if the process couldn't be spawned. */
  readonly pid: number | undefined;
  readonly descriptors: ChannelDescriptors;
  readonly strength: SandboxStrength;
  /** Resolves when the child has exited. */
  readonly exited: Promise<SandboxExit>;
  /** Stops the program and returns its current stack trace, or '' if it can't report one. */
  interrupt(): Promise<string>;
  /** Kills the child and all its descendants. A thread that is blocked on it reads EOF. */
  kill(): void;
  /**
   * Kills the child and closes our descriptors. Only call it when no thread is blocked on them,
   * because descriptor numbers are reused.
   */
  close(): void;
}

const platform: SandboxPlatform = isWindows
  ? windowsPlatform
  : {
      spawn: spawnSandbox,
      connect: connectSockets,
      kill: killGroup,
      normalizeExit: (exit) => exit,
    };

/**
 * Starts a sandbox, which signals on the channel once it is ready. Throws if this machine can't
 * spawn any process.
 */
export function startSandbox(options: SandboxOptions): SandboxProcess {
  const child = platform.spawn(options);
  child.unref();
  (child.stderr as Socket | null)?.unref();
  const channel = platform.connect(child);
  options.onDebugStream?.((child.stdio as unknown as Duplex[])[debugFd]!);
  const exited = waitForExit(child);
  const kill = once(() => platform.kill(child));
  const close = once(() => {
    // The caller may await the exit, and there may be nothing else to keep the event loop alive.
    child.ref();
    kill();
    channel.close();
  });
  const { descriptors } = channel;
  const interrupt = () => interruptNode(child);
  return {
    pid: child.pid,
    descriptors,
    strength: options.strength,
    exited,
    interrupt,
    kill,
    close,
  };
}

function spawnSandbox(options: SandboxOptions): ChildProcess {
  const { onDebugStream } = options;
  const [command, ...args] = buildSandboxCommand({
    ...options,
    debuggers: onDebugStream && 'awaited',
  });
  const program = openSync(options.program, 'r');
  try {
    return spawn(command!, args, {
      stdio: createSandboxStdio('pipe', program, onDebugStream !== undefined),
      detached: true,
      cwd: '/',
      env: createSandboxEnv(),
    });
  } finally {
    closeSync(program);
  }
}

function connectSockets(child: ChildProcess): Channel {
  const requests = takeChannelSocket(child, channelFds.requests);
  const responses = takeChannelSocket(child, channelFds.responses);
  const close = () => {
    requests.close();
    responses.close();
  };
  return { descriptors: { read: responses.fd, write: requests.fd }, close };
}

function waitForExit(child: ChildProcess): Promise<SandboxExit> {
  return new Promise((resolve) => {
    child.once('exit', (code, signal) => resolve(platform.normalizeExit({ code, signal })));
    child.once('error', () => resolve({ code: null, signal: null }));
  });
}

function once(work: () => void): () => void {
  let done = false;
  return () => {
    if (done) return;
    done = true;
    work();
  };
}
