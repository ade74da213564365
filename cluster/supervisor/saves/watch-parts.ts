import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { Grader } from '../../../grader/hosting.ts';
import {
  fingerprintWithImports,
  type GradeRequest,
  type ResultRecord,
} from '../../../grader/index.ts';
import type { CoreSupervisor } from '../core-supervisor.ts';
import type { LearnerFileCache } from '../learner-file-cache.ts';
import { watchSaves } from './watch-saves.ts';

export interface WatchPartsOptions {
  readonly exercises: readonly Exercise[];
  /** The workspace directory. */
  readonly root: string;
  readonly core: Pick<CoreSupervisor, 'learnerIds' | 'swapParts'>;
  /** The files that the core runs with. */
  readonly files: LearnerFileCache;
  /** The exercises that the learner asked for by name. They stay in use even if they fail. */
  readonly pinned?: readonly string[] | undefined;
  /** The exercises to grade right away, as if they had just been saved. */
  readonly candidates?: readonly string[];
  /** Grades a saved file, for a caller that keeps track of gradings. */
  readonly grade?: ((grader: Grader, request: GradeRequest) => Promise<ResultRecord>) | undefined;
  /** Reports the outcome of a save. `problem` is absent if the cluster switched to the new file. */
  readonly report: (exercise: Exercise, problem?: string) => void;
  /** Reports that the cluster went back to the reference solution. */
  readonly reportDropped: (exercise: Exercise, message: string) => void;
}

/** A handle to the running file watcher. */
export interface PartsWatcher {
  /**
   * Switches to these files as currently saved. The caller must know that they pass. Rejects if
   * they fail to start.
   */
  use(exercises: readonly string[]): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Grades each of the learner's files whenever it or one of its imports changes. The cluster uses
 * the file while it passes, and the reference solution otherwise, just as it would after a restart.
 */
export function watchParts(options: WatchPartsOptions): PartsWatcher {
  return new GradingWatcher(options);
}

/** The result of grading one version of a file. `failure` is undefined if it passed. */
interface Verdict {
  readonly exercise: Exercise;
  readonly version: string;
  readonly failure: string | undefined;
}

class GradingWatcher implements PartsWatcher {
  readonly #options: WatchPartsOptions;
  readonly #grader = Grader.open();
  readonly #getVersion: (exercise: Exercise) => string;
  readonly #loadedVersions: Map<Exercise, string>;
  readonly #stopWatching: () => void;
  #lastSwap: Promise<unknown> = Promise.resolve();
  #isStopped = false;

  constructor(options: WatchPartsOptions) {
    const { exercises, root, candidates = [] } = options;
    this.#options = options;
    this.#getVersion = ({ file }) => fingerprintWithImports(join(root, file));
    this.#loadedVersions = new Map(exercises.map((each) => [each, this.#getVersion(each)]));
    this.#stopWatching = watchSaves(exercises, this.#getVersion, (changed) => this.#sync(changed));
    void this.#sync(exercises.filter(({ id }) => candidates.includes(id)));
  }

  use(ids: readonly string[]): Promise<void> {
    const wanted = this.#options.exercises.filter(({ id }) => ids.includes(id));
    return this.#enqueue(() => this.#load(wanted));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopWatching();
    await this.#grader.close();
  }

  /** Files that changed together are swapped together, because they may share an import. */
  async #sync(changed: readonly Exercise[]): Promise<void> {
    const verdicts: Verdict[] = [];
    for (const exercise of changed) {
      const version = this.#getVersion(exercise);
      const failure = version === '' ? 'the file is missing' : await this.#grade(exercise);
      if (this.#isStopped) return;
      verdicts.push({ exercise, version, failure });
    }
    await this.#enqueue(() => this.#applyOrReport(verdicts));
  }

  /** Returns why the file doesn't pass, or undefined if it does. */
  async #grade(exercise: Exercise): Promise<string | undefined> {
    try {
      const { root, grade = (grader, request) => grader.grade(request) } = this.#options;
      const request = { exercise, root, pointsOnly: true };
      const { status, points, maxPoints } = await grade(this.#grader, request);
      return status === 'passed' ? undefined : `it scored ${points} of ${maxPoints} points`;
    } catch (error) {
      return `it couldn't be graded (${(error as Error).message})`;
    }
  }

  async #applyOrReport(verdicts: readonly Verdict[]): Promise<void> {
    // A file that was saved again has a stale verdict. Its new version is graded separately.
    const listCurrent = () =>
      verdicts.filter(({ exercise, version }) => this.#getVersion(exercise) === version);
    try {
      await this.#drop(listCurrent().filter(({ failure }) => failure));
      await this.#load(listCurrent().flatMap(({ exercise, failure }) => (failure ? [] : exercise)));
    } catch (error) {
      if (verdicts.length === 1)
        return this.#options.report(verdicts[0]!.exercise, (error as Error).message);
      // One file that can't start shouldn't keep the others out.
      for (const verdict of verdicts) await this.#applyOrReport([verdict]);
    }
  }

  async #drop(failed: readonly Verdict[]): Promise<void> {
    const { core, pinned = [], report, reportDropped } = this.#options;
    const inUse = failed.filter(({ exercise }) => core.learnerIds.includes(exercise.id));
    const dropped = inUse.map(({ exercise }) => exercise.id).filter((id) => !pinned.includes(id));
    if (dropped.length > 0)
      await core.swapParts(core.learnerIds.filter((id) => !dropped.includes(id)));
    for (const { exercise, failure } of inUse) {
      if (dropped.includes(exercise.id))
        reportDropped(exercise, `${failure}, so the reference solution runs until yours passes`);
      else report(exercise, `${failure}, so the cluster is still using your previous version`);
    }
  }

  /** A file that's already running doesn't cause a restart. */
  async #load(wanted: readonly Exercise[]): Promise<void> {
    const { core, files, report } = this.#options;
    const versions = new Map(wanted.map((each) => [each, this.#getVersion(each)]));
    const isRunning = (each: Exercise) =>
      core.learnerIds.includes(each.id) && this.#loadedVersions.get(each) === versions.get(each);
    const toLoad = wanted.filter((each) => !isRunning(each));
    if (toLoad.length === 0) return;
    const ids = new Set([...core.learnerIds, ...toLoad.map(({ id }) => id)]);
    await files.reload(toLoad, () => core.swapParts([...ids]));
    for (const exercise of toLoad) {
      this.#loadedVersions.set(exercise, versions.get(exercise)!);
      report(exercise);
    }
  }

  /** The core handles one swap at a time. */
  #enqueue(swap: () => Promise<void>): Promise<void> {
    const result = this.#lastSwap.then(swap);
    this.#lastSwap = result.catch(() => {});
    return result;
  }
}
