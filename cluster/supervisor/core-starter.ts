import { randomInt } from 'node:crypto';
import type { DebugPort } from '../../grader/hosting.ts';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { CoreBundle } from './core-bundle.ts';
import { CoreProcess } from './core-process.ts';
import { GrowingState } from './growing-state.ts';
import { clusterNow } from './steady-clock.ts';
import type { StateFiles } from './store/state-files.ts';

/** With what a core begins. */
export interface StartSettings {
  readonly files: StateFiles;
  readonly beginning: Omit<
    LiveClusterOptions,
    'now' | 'seed' | 'saved' | 'runtimeStates' | 'rebooted'
  >;
  /** Gives the parts, with these of the learner's. */
  readonly castOf: (own: readonly string[]) => Promise<CoreBundle>;
  /** Where debuggers come in, if they may. */
  readonly door?: DebugPort | undefined;
  /** The exercises whose files are the learner's. */
  readonly own: readonly string[];
}

/** Hears of a part that does not start. */
type TellFault = (component: string, error: Error) => void;

/** Starts one core after the other from what is on disk, and knows with which parts. */
export class CoreStarter {
  /** Exercises whose files stopped the whole cluster. The course's own play their parts. */
  readonly leftOut = new Set<string>();
  /** What each core begins with. */
  readonly state: GrowingState;
  readonly #settings: StartSettings;
  readonly #books: Readonly<Record<string, string>>;
  readonly #tellFault: TellFault;
  #own: readonly string[];
  /** The parts that run. A file that was saved since is not among them. */
  #cast: CoreBundle | undefined;
  #hasLived = false;

  /** `books` are those of the containers, and change while the core lives. */
  constructor(
    settings: StartSettings,
    books: Readonly<Record<string, string>>,
    tellFault: TellFault,
  ) {
    this.#settings = settings;
    this.state = new GrowingState(settings.files);
    this.#books = books;
    this.#tellFault = tellFault;
    this.#own = settings.own;
  }

  /** The exercises whose files are the learner's at present. */
  get own(): readonly string[] {
    return this.#own;
  }

  /** Starts a process with the parts that ran last. Files of the learner's with which it does not start are left out. */
  async start(): Promise<CoreProcess> {
    for (;;)
      try {
        this.#cast ??= await this.#settings.castOf(this.#own);
        return await this.#startProcess(this.#cast);
      } catch (error) {
        if (this.#own.length === 0) throw error;
        const broken = findNamed(this.#own, (error as Error).message);
        this.#tellFault(broken ?? 'cluster', error as Error);
        this.leaveOut(broken ? [broken] : this.#own);
      }
  }

  /** Starts a process with other files of the learner's. Throws, and keeps those before, when it does not start. */
  async startWith(own: readonly string[]): Promise<CoreProcess> {
    const cast = await this.#settings.castOf(own);
    const core = await this.#startProcess(cast);
    this.#cast = cast;
    this.#own = own;
    for (const id of own) this.leftOut.delete(id);
    return core;
  }

  /** From the next start on, the course's own play these parts, until the learner saves them again. */
  leaveOut(exercises: readonly string[]): void {
    const own = exercises.filter((id) => this.#own.includes(id));
    if (own.length === 0) return;
    for (const id of own) this.leftOut.add(id);
    this.#own = this.#own.filter((id) => !own.includes(id));
    this.#cast = undefined;
  }

  /** A state that is damaged is mended first. */
  async #startProcess(cast: CoreBundle): Promise<CoreProcess> {
    try {
      return await this.#begin(cast);
    } catch (error) {
      const [, flaw] = /^DamagedState: (.*)/.exec((error as Error).message) ?? [];
      if (flaw === undefined) throw error;
      this.#settings.files.mend(flaw);
      return this.#begin(cast);
    }
  }

  async #begin(cast: CoreBundle): Promise<CoreProcess> {
    const beginning = {
      ...this.#settings.beginning,
      now: clusterNow(),
      seed: randomInt(2 ** 32),
      saved: this.state.read(),
      runtimeStates: this.#books,
      rebooted: !this.#hasLived,
    };
    const { door } = this.#settings;
    const core = await CoreProcess.start(cast, beginning, { patience: this.state.patience, door });
    this.#hasLived = true;
    return core;
  }
}

/** The exercise that the first line of a message names first, by its id or its file. */
function findNamed(exercises: readonly string[], message: string): string | undefined {
  const [said = ''] = message.split('\n');
  const named = exercises.filter((id) => said.includes(id));
  return named.sort((one, other) => said.indexOf(one) - said.indexOf(other))[0];
}
