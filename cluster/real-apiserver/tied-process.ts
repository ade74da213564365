import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

/**
 * Kills the program when file descriptor 3 closes. The OS closes it even if this process is killed
 * and can't clean up.
 */
const script = `"$@" 3<&- & program=$!
{ read -r _ <&3; kill -9 $program; } & guard=$!
wait $program 2>/dev/null; code=$?
kill $guard 2>/dev/null; exit $code`;

/** A child process that can't outlive this one. Its output goes to the file `log`. */
export class TiedProcess {
  readonly #child: ChildProcess;
  readonly ended: Promise<void>;
  #hasEnded = false;

  constructor(program: string, args: readonly string[], log: string) {
    const output = openSync(log, 'w', 0o600);
    this.#child = spawn('/bin/sh', ['-c', script, 'sh', program, ...args], {
      // Omit the user's environment, so that the program doesn't use a proxy.
      env: { PATH: process.env.PATH },
      stdio: ['ignore', output, output, 'pipe'],
      detached: true,
    });
    closeSync(output);
    this.ended = new Promise<unknown>((resolve) =>
      this.#child.once('exit', resolve).once('error', resolve),
    ).then(() => {
      this.#hasEnded = true;
    });
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  stop(): Promise<void> {
    this.#child.stdio[3]?.destroy();
    return this.ended;
  }
}
