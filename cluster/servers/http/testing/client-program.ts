import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Runs a real kubectl or Helm with its own home directory. */
export class ClientProgram {
  readonly home = mkdtempSync(join(tmpdir(), 'course-kubectl-'));
  readonly #env = {
    PATH: process.env.PATH,
    HOME: this.home,
    KUBECACHEDIR: join(this.home, 'cache'),
    KUBECONFIG: join(this.home, 'kubeconfig'),
  };

  constructor(
    readonly program: string,
    kubeconfig: string,
  ) {
    writeFileSync(this.#env.KUBECONFIG, kubeconfig, { mode: 0o600 });
  }

  /** Runs a command to completion. */
  run(args: readonly string[], input = ''): Promise<{ code: number; out: string; err: string }> {
    return new Promise((resolve) => {
      const options = { env: this.#env, timeout: 60_000, maxBuffer: 10_000_000 };
      const child = execFile(this.program, args, options, (error, out, err) =>
        resolve({ code: Number(error?.code ?? 0), out, err }),
      );
      // The process may have exited already.
      child.stdin?.on('error', () => {}).end(input);
    });
  }

  /** Starts a long-running command. */
  start(args: readonly string[]): ChildProcess {
    return spawn(this.program, args, { env: this.#env, stdio: ['ignore', 'pipe', 'pipe'] });
  }
}
