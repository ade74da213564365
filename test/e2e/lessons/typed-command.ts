import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { TryStep } from '../../../content/lesson.ts';
import { builtFile } from '../../../grader/bundle/built-file.ts';
import { findMissingLine } from './missing-line.ts';

/** What `npx course` runs. */
export const course = builtFile('course.js');

/** Who types; empty: the user of the test. */
export interface User {
  readonly uid?: number;
  readonly gid?: number;
}

/** A command that was typed. */
export class TypedCommand {
  readonly #step: TryStep;
  readonly #child: ChildProcess;
  #output = '';
  #hasEnded = false;

  constructor(
    step: TryStep,
    cwd: string,
    env: NodeJS.ProcessEnv,
    private readonly patienceMs: number,
    user: User = {},
  ) {
    this.#step = step;
    const typed = step.command
      .replace(/\s*&$/, '')
      .replace(/^npx course /, `'${process.execPath}' '${course}' `);
    // A group of its own, so that a watch ends with its shell. One pipe, because two would not keep the order of the lines.
    this.#child = spawn('bash', ['--norc', '-c', `exec 2>&1; ${typed}`], {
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
      this.#hasEnded = true;
    });
  }

  /** Waits until the lines were shown, and without any until it has ended. Says what is missing, with what came instead. */
  async waitFor(): Promise<string | null> {
    const { command, shows } = this.#step;
    const ends = Date.now() + this.patienceMs;
    for (;;) {
      const missing = findMissingLine(shows, this.#output);
      if (missing === null && (shows.length > 0 || this.#hasEnded)) return null;
      if (this.#hasEnded || Date.now() > ends)
        return `$ ${command}\nshould show: ${missing ?? 'its end'}\n${this.#output}`;
      await sleep(50);
    }
  }

  /** Waits until it has shown anything. */
  async waitForOutput(): Promise<void> {
    const ends = Date.now() + this.patienceMs;
    while (this.#output === '' && !this.#hasEnded && Date.now() < ends) await sleep(50);
  }

  end(): void {
    if (this.#hasEnded) return;
    try {
      process.kill(-this.#child.pid!, 'SIGTERM');
    } catch {
      // It has just ended.
    }
  }
}
