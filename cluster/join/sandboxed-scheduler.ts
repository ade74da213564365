import { randomInt } from 'node:crypto';
import type { Exercise } from '../../exercises/index.ts';
import type { Change } from '../kubernetes/joined/turn.ts';
import { buildCoreBundle, type CoreBundle } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreBroke, CoreProcess } from '../supervisor/core-process.ts';
import type { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import { backOffMs } from './back-off.ts';
import { messages } from './wording.ts';

export interface SandboxedSchedulerOptions {
  readonly exercises: readonly Exercise[];
  readonly learnerIds: readonly string[];
  readonly files: LearnerFileCache;
  readonly schedulerName: string;
  /** Handles a call from the sandbox. The argument is untrusted. */
  readonly serve: (call: unknown) => Promise<string>;
  readonly print: (text: string) => void;
}

/**
 * After this many failures with no successful binding in between, the reference solutions replace
 * the learner's files.
 */
const maxFailures = 3;
/**
 * A turn needs only one call. Time spent waiting for responses doesn't count toward the sandbox's
 * timeout, so counting calls is how we catch an endless loop.
 */
const maxCallsPerTurn = 20;
/**
 * Scales a turn's timeout with its input: each batch of this many changes adds one more base
 * timeout.
 */
const changesPerTimeout = 1000;

/**
 * Runs the learner's scheduler in a sandboxed process, and restarts it when it fails or a file is
 * saved. The scheduler consists of parts, one per exercise, each of which is the learner's file or
 * the reference solution. In each turn, it receives the cluster's changes and may call back to bind
 * a Pod.
 */
export class SandboxedScheduler {
  /** The exercises that currently use the learner's file. */
  learnerIds: readonly string[];
  readonly #options: SandboxedSchedulerOptions;
  #process: CoreProcess | undefined;
  /** A process started with newly saved files. It takes over on the next turn. */
  #successor: CoreProcess | undefined;
  #failures = 0;
  #calls = 0;
  #isClosed = false;

  constructor(options: SandboxedSchedulerOptions) {
    this.#options = options;
    this.learnerIds = options.learnerIds;
  }

  /**
   * Ensures that a process is running. Returns true if it's a new one, which needs the full cluster
   * state.
   */
  async ensureRunning(): Promise<boolean> {
    if (this.#process && !this.#successor) return false;
    this.#process?.kill();
    const successor = this.#successor;
    this.#successor = undefined;
    this.#process = successor ?? (await this.#start(this.learnerIds));
    return true;
  }

  /**
   * Runs one scheduling turn and returns the sandbox's untrusted decision. Throws if the scheduler
   * throws or hangs.
   */
  turn(changes: readonly Change[]): Promise<unknown> {
    this.#calls = 0;
    const timeoutFactor = 1 + changes.length / changesPerTimeout;
    return this.#process!.turn({ now: clusterNow(), changes }, timeoutFactor);
  }

  /**
   * Switches to the learner's files for these exercises. If they fail to start, throws and keeps
   * the current ones.
   */
  async swapParts(learnerIds: readonly string[]): Promise<void> {
    const successor = await this.#start(learnerIds);
    this.#successor?.kill();
    [this.#successor, this.learnerIds, this.#failures] = [successor, learnerIds, 0];
  }

  recordSuccess(): void {
    this.#failures = 0;
  }

  /**
   * Kills the process and prints the reason. Returns the delay in milliseconds before the next
   * start.
   */
  recordFailure(error: Error): number {
    const reason = describeFailure(error, this.#process?.bundle);
    this.#process?.kill();
    this.#process = undefined;
    if (this.#isClosed) return 0;
    const waitMs = backOffMs(++this.#failures);
    this.#options.print(messages.stopped(reason, waitMs));
    if (this.#failures >= maxFailures && this.learnerIds.length > 0) {
      this.#options.print(messages.replaced(this.learnerIds));
      this.learnerIds = [];
    }
    return waitMs;
  }

  close(): void {
    this.#isClosed = true;
    this.#process?.kill();
    this.#successor?.kill();
  }

  async #start(learnerIds: readonly string[]): Promise<CoreProcess> {
    const { exercises, files, schedulerName } = this.#options;
    const bundle = await buildCoreBundle(await readCoreCode('joined'), {
      exercises,
      learnerIds,
      files,
    });
    const startOptions = { schedulerName, seed: randomInt(2 ** 32) };
    const started = await CoreProcess.join(bundle, startOptions, (call) => this.#serve(call));
    if (this.#isClosed) started.kill();
    return started;
  }

  #serve(call: unknown): Promise<string> {
    if (++this.#calls > maxCallsPerTurn)
      throw new Error('The scheduler is making an endless stream of calls.');
    return this.#options.serve(call);
  }
}

function describeFailure(error: Error, bundle: CoreBundle | undefined): string {
  const [summary = ''] = error.message.split('\n');
  const location = error instanceof CoreBroke && bundle?.locate(error.stack ?? '');
  return location ? `${summary} (${location.file}, line ${location.line})` : summary;
}
