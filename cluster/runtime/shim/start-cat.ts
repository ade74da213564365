import { spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { sendSignal } from './send-signal.ts';

/** Without the subshell, the redirection would briefly replace the output that the shim opens. */
const script = '(echo $$ >&2); exec cat';

/** A running `cat` process. */
export interface Cat {
  readonly pid: number;
  readonly input: Socket;
  stop(): void;
}

/**
 * Starts `cat` as the arguments of a wrapper command. The shim can then open, through /proc, what
 * the wrapper has set up and Node can't create itself: a user namespace or a pipe.
 */
export async function startCat([program, ...args]: readonly string[]): Promise<Cat> {
  const child = spawn(program!, [...args, 'sh', '-c', script], {
    stdio: ['pipe', 'ignore', 'pipe'],
    env: { PATH: process.env.PATH },
    detached: true,
  }).on('error', () => {});
  const stop = () => {
    if (child.exitCode === null) sendSignal(-child.pid!, 'SIGKILL');
  };
  for await (const line of createInterface(child.stderr)) {
    if (!/^\d+$/.test(line)) throw new Error(line);
    return { pid: Number(line), input: child.stdin as Socket, stop };
  }
  throw new Error(`${program} exited immediately`);
}
