import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import { isWindows } from '../../platform/index.ts';
import type { ChannelDescriptors } from '../boundary/frame.ts';
import type { BoxEnd, BoxOptions, BoxWays, Channel } from './box-ways.ts';
import { channelSocket } from './channel-socket.ts';
import {
  boxCommand,
  boxEnvironment,
  boxStreams,
  channelFds,
  doorFd,
  type Strength,
} from './command.ts';
import { interruptNode } from './interrupt-node.ts';
import { killGroup } from './kill-group.ts';
import { windowsWays } from './windows-box.ts';

/** One started box: a child that waits for a learner's file. It serves one grading of a learner's file; an author's files may share one. */
export interface BoxProcess {
  /** Its process; undefined when it could not even be started. */
  readonly pid: number | undefined;
  readonly ends: ChannelDescriptors;
  readonly strength: Strength;
  /** Resolves when the child is gone. */
  readonly gone: Promise<BoxEnd>;
  /** Ends the program where it stands, and gives the stack of this place; it is empty if the program cannot say it. */
  interrupt(): Promise<string>;
  /** Ends the child and all that it started; a thread that waits for it sees the end of its pipe. */
  kill(): void;
  /** Kills and closes our ends. Only when no thread waits on them: a closed descriptor's number is given away again. */
  close(): void;
}

const ways: BoxWays = isWindows
  ? windowsWays
  : { spawn: spawnBox, connect: takeSockets, kill: killGroup, readEnd: (end) => end };

/** Starts a box; it says on the channel when it is ready. Throws when this machine can start no process at all. */
export function startBox(options: BoxOptions): BoxProcess {
  const child = ways.spawn(options);
  child.unref();
  (child.stderr as Socket | null)?.unref();
  const channel = ways.connect(child);
  options.door?.((child.stdio as unknown as Duplex[])[doorFd]!);
  const gone = endOf(child);
  const kill = once(() => ways.kill(child));
  const close = once(() => {
    // Whoever closes a box may wait for its end, and nothing else may keep the program alive.
    child.ref();
    kill();
    channel.close();
  });
  const { ends } = channel;
  const interrupt = () => interruptNode(child);
  return { pid: child.pid, ends, strength: options.strength, gone, interrupt, kill, close };
}

function spawnBox(options: BoxOptions): ChildProcess {
  const { door } = options;
  const [command, ...args] = boxCommand({ ...options, debuggers: door && 'awaited' });
  const program = openSync(options.program, 'r');
  try {
    return spawn(command!, args, {
      stdio: boxStreams('pipe', program, door !== undefined),
      detached: true,
      cwd: '/',
      env: boxEnvironment(),
    });
  } finally {
    closeSync(program);
  }
}

function takeSockets(child: ChildProcess): Channel {
  const asked = channelSocket(child, channelFds.asked);
  const answers = channelSocket(child, channelFds.answers);
  const close = () => {
    asked.close();
    answers.close();
  };
  return { ends: { read: answers.fd, write: asked.fd }, close };
}

function endOf(child: ChildProcess): Promise<BoxEnd> {
  return new Promise((resolve) => {
    child.once('exit', (code, signal) => resolve(ways.readEnd({ code, signal })));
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
