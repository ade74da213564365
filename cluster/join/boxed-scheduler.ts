import { randomInt } from 'node:crypto';
import type { Exercise } from '../../exercises/index.ts';
import type { Change } from '../kubernetes/joined/turn.ts';
import { buildCoreBundle, type CoreBundle } from '../supervisor/core-bundle.ts';
import { readCoreCode } from '../supervisor/core-code.ts';
import { CoreBroke, CoreProcess } from '../supervisor/core-process.ts';
import type { LearnerFileCache } from '../supervisor/learner-file-cache.ts';
import { clusterNow } from '../supervisor/steady-clock.ts';
import { backOffMs } from './back-off.ts';
import { says } from './wording.ts';

/** What a scheduler in a box is made of, and who answers it. */
export interface BoxSettings {
  readonly exercises: readonly Exercise[];
  readonly learnerIds: readonly string[];
  readonly files: LearnerFileCache;
  readonly schedulerName: string;
  /** Answers a call from the box, which can be anything. */
  readonly serve: (call: unknown) => Promise<string>;
  readonly print: (text: string) => void;
}

/** After so many failures without a binding between them, the references replace the learner's files. */
const mostFailures = 3;
/** A turn needs one call. Waiting for answers costs a box no time, so a loop of calls is found by their number. */
const mostCalls = 20;
/** So many changes can take as long as a whole turn. */
const changesPerPatience = 1000;

/** The scheduler's process: it is started again when it fails, and when a file is saved. */
export class BoxedScheduler {
  /** The exercises whose files are the learner's at present. */
  learnerIds: readonly string[];
  readonly #settings: BoxSettings;
  #process: CoreProcess | undefined;
  /** Has started with a saved file, and takes over at the next turn. */
  #successor: CoreProcess | undefined;
  #failures = 0;
  #calls = 0;
  #isClosed = false;

  constructor(settings: BoxSettings) {
    this.#settings = settings;
    this.learnerIds = settings.learnerIds;
  }

  /** Makes sure that a process runs. Gives true for a new one, which knows nothing yet. */
  async prepare(): Promise<boolean> {
    if (this.#process && !this.#successor) return false;
    this.#process?.kill();
    const successor = this.#successor;
    this.#successor = undefined;
    this.#process = successor ?? (await this.#start(this.learnerIds));
    return true;
  }

  /** Gives what the box says that it has decided. Throws if the scheduler throws or loops. */
  turn(changes: readonly Change[]): Promise<unknown> {
    this.#calls = 0;
    const patience = 1 + changes.length / changesPerPatience;
    return this.#process!.turn({ now: clusterNow(), changes }, patience);
  }

  /** Goes on with these files of the learner's. Throws, and keeps those before, if they do not start. */
  async swapParts(own: readonly string[]): Promise<void> {
    const successor = await this.#start(own);
    this.#successor?.kill();
    [this.#successor, this.learnerIds, this.#failures] = [successor, own, 0];
  }

  noteSuccess(): void {
    this.#failures = 0;
  }

  /** Ends the process, and says why. Gives how long to wait before the next one. */
  noteFailure(error: Error): number {
    const why = describeFailure(error, this.#process?.bundle);
    this.#process?.kill();
    this.#process = undefined;
    if (this.#isClosed) return 0;
    const waitMs = backOffMs(++this.#failures);
    this.#settings.print(says.stopped(why, waitMs));
    if (this.#failures >= mostFailures && this.learnerIds.length > 0) {
      this.#settings.print(says.replaced(this.learnerIds));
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
    const { exercises, files, schedulerName } = this.#settings;
    const cast = await buildCoreBundle(await readCoreCode('joined'), {
      exercises,
      learnerIds,
      files,
    });
    const beginning = { schedulerName, seed: randomInt(2 ** 32) };
    const started = await CoreProcess.join(cast, beginning, (call) => this.#serve(call));
    if (this.#isClosed) started.kill();
    return started;
  }

  #serve(call: unknown): Promise<string> {
    if (++this.#calls > mostCalls)
      throw new Error('The scheduler is making an endless stream of calls.');
    return this.#settings.serve(call);
  }
}

function describeFailure(error: Error, cast: CoreBundle | undefined): string {
  const [said = ''] = error.message.split('\n');
  const place = error instanceof CoreBroke && cast?.locate(error.stack ?? '');
  return place ? `${said} (${place.file}, line ${place.line})` : said;
}
