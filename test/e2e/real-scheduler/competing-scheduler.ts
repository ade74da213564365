import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { binary } from './kube-scheduler.ts';

/** Long enough that the scheduler never loses its Lease because the machine is busy. */
export const schedulerLeaseDuration = 3_600_000;

/** A real kube-scheduler that competes for a Lease in kube-system. */
export class CompetingScheduler {
  readonly #process: ChildProcess;
  readonly #exit: Promise<unknown>;
  #log = '';

  constructor(kubeconfig: string, leaseName: string, retryPeriod: string) {
    const flags = [
      `--kubeconfig=${kubeconfig}`,
      '--secure-port=0',
      `--leader-elect-resource-name=${leaseName}`,
      `--leader-elect-lease-duration=${schedulerLeaseDuration}ms`,
      `--leader-elect-renew-deadline=${schedulerLeaseDuration / 2}ms`,
      `--leader-elect-retry-period=${retryPeriod}`,
      '--vmodule=leaderelection=5',
    ];
    this.#process = spawn(binary, flags, {
      env: { PATH: process.env.PATH },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    this.#exit = once(this.#process, 'close');
    this.#process.stderr!.on('data', (chunk) => {
      this.#log += chunk;
    });
  }

  /** Counts how often the scheduler has logged `message`. */
  count(message: string): number {
    return this.#log.split(message).length - 1;
  }

  /** Waits until `isDone` returns true. Rejects if the scheduler exits first. */
  async runUntil(isDone: () => boolean): Promise<void> {
    while (!isDone()) {
      if (await Promise.race([this.#exit, setTimeout(250)]))
        throw new Error(`${binary} exited. Its log ends with:\n${this.#log.slice(-2000)}`);
    }
  }

  async kill(signal: NodeJS.Signals): Promise<void> {
    this.#process.kill(signal);
    await this.#exit;
  }
}
