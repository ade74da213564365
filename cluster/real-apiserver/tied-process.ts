import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, openSync } from 'node:fs';
import type { Socket } from 'node:net';
import { killByToken, killTree, tokenVariable } from '../runtime/shim/send-signal.ts';

/**
 * Kills the whole process group when file descriptor 3 closes. The OS closes it even if this process
 * is killed and can't clean up. A daemon has left the group, but it still has the token.
 */
const script = `token=$1; shift
${tokenVariable}=$token "$@" 3<&- & program=$!
{
  read -r _ <&3
  kill -9 $(grep -lsF "${tokenVariable}=$token" /proc/[0-9]*/environ | cut -d/ -f3)
  kill -9 0
} >/dev/null 2>&1 &
wait $program 2>/dev/null`;

/** A child process that can't outlive this one, and whose own children can't outlive it. */
export class TiedProcess {
  readonly #child: ChildProcess;
  /** Resolves to the exit code, or to null if it was killed. */
  readonly ended: Promise<number | null>;
  #hasEnded = false;

  /** `log` is the file for its output, or a function that receives it. */
  constructor(
    program: string,
    args: readonly string[],
    log: string | ((text: string) => void),
    options: Pick<SpawnOptions, 'cwd' | 'env'> = {},
  ) {
    const output = typeof log === 'string' ? openSync(log, 'w', 0o600) : 'pipe';
    const token = randomUUID();
    const child = spawn('/bin/sh', ['-c', script, 'sh', token, program, ...args], {
      // By default, omit the user's environment, so that the program doesn't use a proxy.
      env: { PATH: process.env.PATH },
      ...options,
      stdio: ['ignore', output, output, 'pipe'],
      detached: true,
    });
    this.#child = child;
    if (typeof output === 'number') closeSync(output);
    if (typeof log === 'function') {
      // A process that has left the group could keep a pipe open, and us with it.
      for (const pipe of [child.stdout, child.stderr] as Socket[])
        pipe.unref().setEncoding('utf8').on('data', log);
    }
    this.ended = new Promise<number | null>((resolve) =>
      child.once('exit', resolve).once('error', () => resolve(null)),
    ).finally(() => {
      this.#hasEnded = true;
      child.stdio[3]?.destroy();
      // `stop` also kills the shell that would do this.
      killByToken(token);
    });
  }

  /** The root of its process tree, or undefined if it couldn't be started. */
  get pid(): number | undefined {
    return this.#child.pid;
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  async stop(): Promise<void> {
    // A descendant may have a process group of its own.
    if (this.pid && !this.#hasEnded) killTree(this.pid);
    this.#child.stdio[3]?.destroy();
    await this.ended;
  }
}
