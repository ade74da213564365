import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TryStep } from '../../../content/lesson.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { findMissingLine } from './missing-line.ts';

/** The script that `npx course` runs. */
export const cliPath = builtFile('course.js');

/** The user to run commands as. Empty means the user running the test. */
export interface User {
  readonly uid?: number;
  readonly gid?: number;
}

/** A running shell command from a lesson, along with the output that the lesson says it prints. */
export class LessonCommand {
  readonly #step: TryStep;
  readonly #child: ChildProcess;
  #output = '';
  #hasExited = false;

  constructor(
    step: TryStep,
    cwd: string,
    env: NodeJS.ProcessEnv,
    private readonly timeoutMs: number,
    user: User = {},
  ) {
    this.#step = step;
    const commandLine = step.command
      .replace(/\s*&$/, '')
      .replace(/^npx course /, `'${process.execPath}' '${cliPath}' `);
    // Use a separate process group so that a watch is killed with its shell, and a single pipe to
    // keep stdout and stderr in order.
    this.#child = spawn('bash', ['--norc', '-c', `exec 2>&1; ${commandLine}`], {
      ...user,
      cwd,
      env,
      detached: true,
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    for (const stream of [this.#child.stdout!, this.#child.stderr!])
      stream.on('data', (chunk: Buffer) => {
        this.#output += chunk;
      });
    this.#child.once('close', () => {
      this.#hasExited = true;
    });
  }

  /**
   * Waits until the expected lines appear or, if there are none, until the command exits. Returns
   * null on success, or a message with the missing line and the actual output.
   */
  async waitForExpectedOutput(): Promise<string | null> {
    const { command, shows } = this.#step;
    const deadline = Date.now() + this.timeoutMs;
    for (;;) {
      const missing = findMissingLine(shows, this.#output);
      if (missing === null && (shows.length > 0 || this.#hasExited)) return null;
      if (this.#hasExited || Date.now() > deadline)
        return `$ ${command}\nshould show: ${missing ?? 'its end'}\n${this.#output}`;
      await sleep(50);
    }
  }

  /** Waits until the command prints something, exits or times out. */
  async waitForAnyOutput(): Promise<void> {
    const deadline = Date.now() + this.timeoutMs;
    while (this.#output === '' && !this.#hasExited && Date.now() < deadline) await sleep(50);
  }

  kill(): void {
    if (this.#hasExited) return;
    try {
      process.kill(-this.#child.pid!, 'SIGTERM');
    } catch {
      // It has already exited.
    }
  }
}
