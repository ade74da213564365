import { randomInt } from 'node:crypto';
import type { LiveClusterOptions } from '../kubernetes/live/live-cluster.ts';
import type { CoreBundle } from './core-bundle.ts';
import { CoreProcess, type CoreStartOptions } from './core-process.ts';
import { PersistedState } from './persisted-state.ts';
import { clusterNow } from './steady-clock.ts';
import type { StateFiles } from './store/state-files.ts';

export interface CoreStarterOptions extends Pick<CoreStartOptions, 'debugPort' | 'onPrinted'> {
  readonly files: StateFiles;
  readonly clusterOptions: Omit<
    LiveClusterOptions,
    'now' | 'seed' | 'saved' | 'runtimeStates' | 'rebooted'
  >;
  /** Builds the bundle, using the learner's files for these exercises. */
  readonly buildBundle: (learnerIds: readonly string[]) => Promise<CoreBundle>;
  /** The exercises that use the learner's file. */
  readonly learnerIds: readonly string[];
}

/** Reports a part that fails to start. */
type ReportFailure = (component: string, error: Error) => void;

/**
 * Starts the core, the sandboxed process that runs a cluster's Kubernetes components, from the
 * state on disk. The core is bundled from parts, one per exercise: the learner's file or the
 * reference solution. If a learner's file keeps it from starting, the reference solution takes its
 * place.
 */
export class CoreStarter {
  /** Exercises whose files stopped the whole cluster. Their reference solutions run instead. */
  readonly excluded = new Set<string>();
  /** The saved state that each core starts from. */
  readonly state: PersistedState;
  readonly #options: CoreStarterOptions;
  readonly #runtimeStates: Readonly<Record<string, string>>;
  readonly #reportFailure: ReportFailure;
  #learnerIds: readonly string[];
  /** The running parts. Files saved since then aren't included. */
  #bundle: CoreBundle | undefined;
  #hasStarted = false;

  /** `runtimeStates` holds each node's container state, and is updated while the core runs. */
  constructor(
    options: CoreStarterOptions,
    runtimeStates: Readonly<Record<string, string>>,
    reportFailure: ReportFailure,
  ) {
    this.#options = options;
    this.state = new PersistedState(options.files);
    this.#runtimeStates = runtimeStates;
    this.#reportFailure = reportFailure;
    this.#learnerIds = options.learnerIds;
  }

  /** The exercises that currently use the learner's file. */
  get learnerIds(): readonly string[] {
    return this.#learnerIds;
  }

  /**
   * Starts a process with the parts that ran last, excluding any learner's file that prevents it
   * from starting.
   */
  async start(): Promise<CoreProcess> {
    for (;;) {
      try {
        this.#bundle ??= await this.#options.buildBundle(this.#learnerIds);
        return await this.#startProcess(this.#bundle);
      } catch (error) {
        if (this.#learnerIds.length === 0) throw error;
        const broken = findMentionedExercise(this.#learnerIds, (error as Error).message);
        this.#reportFailure(broken ?? 'cluster', error as Error);
        this.exclude(broken ? [broken] : this.#learnerIds);
      }
    }
  }

  /**
   * Starts a process with a new set of learner's files. If it fails to start, throws and keeps the
   * previous set.
   */
  async startWith(learnerIds: readonly string[]): Promise<CoreProcess> {
    const bundle = await this.#options.buildBundle(learnerIds);
    const core = await this.#startProcess(bundle);
    this.#bundle = bundle;
    this.#learnerIds = learnerIds;
    for (const id of learnerIds) this.excluded.delete(id);
    return core;
  }

  /**
   * Uses the reference solutions for these exercises from the next start on, until the learner
   * saves them again.
   */
  exclude(exercises: readonly string[]): void {
    const toExclude = exercises.filter((id) => this.#learnerIds.includes(id));
    if (toExclude.length === 0) return;
    for (const id of toExclude) this.excluded.add(id);
    this.#learnerIds = this.#learnerIds.filter((id) => !toExclude.includes(id));
    this.#bundle = undefined;
  }

  /** Starts a process, repairing the saved state first if it's corrupt. */
  async #startProcess(bundle: CoreBundle): Promise<CoreProcess> {
    try {
      return await this.#spawn(bundle);
    } catch (error) {
      const [, corruption] = /^DamagedState: (.*)/.exec((error as Error).message) ?? [];
      if (corruption === undefined) throw error;
      this.#options.files.repair(corruption);
      return this.#spawn(bundle);
    }
  }

  async #spawn(bundle: CoreBundle): Promise<CoreProcess> {
    const clusterOptions = {
      ...this.#options.clusterOptions,
      now: clusterNow(),
      seed: randomInt(2 ** 32),
      saved: this.state.read(),
      runtimeStates: this.#runtimeStates,
      rebooted: !this.#hasStarted,
    };
    const { debugPort, onPrinted } = this.#options;
    const core = await CoreProcess.start(bundle, clusterOptions, {
      timeoutFactor: this.state.timeoutFactor,
      debugPort,
      onPrinted,
    });
    this.#hasStarted = true;
    return core;
  }
}

/** Finds the exercise that the first line of a message mentions first, by ID or file name. */
function findMentionedExercise(exercises: readonly string[], message: string): string | undefined {
  const [firstLine = ''] = message.split('\n');
  const mentioned = exercises.filter((id) => firstLine.includes(id));
  return mentioned.sort((one, other) => firstLine.indexOf(one) - firstLine.indexOf(other))[0];
}
