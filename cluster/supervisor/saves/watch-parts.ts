import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { Grader } from '../../../grader/hosting.ts';
import type { CoreSupervisor } from '../core-supervisor.ts';
import type { LearnerFileCache } from '../learner-file-cache.ts';
import { getFileVersion, watchSaves } from './watch-saves.ts';

export interface WatchPartsOptions {
  readonly exercises: readonly Exercise[];
  /** The workspace directory. */
  readonly root: string;
  readonly core: Pick<CoreSupervisor, 'learnerIds' | 'swapParts'>;
  /** The files that the core runs with. */
  readonly files: LearnerFileCache;
  /** Reports the outcome of a save. `problem` is absent if the cluster switched to the new file. */
  readonly report: (exercise: Exercise, problem?: string) => void;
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
 * Grades each of the learner's files whenever it's saved, and switches the cluster to it once it
 * passes. Until then, the cluster keeps running what it has.
 */
export function watchParts(options: WatchPartsOptions): PartsWatcher {
  const { exercises, root, core, report } = options;
  const grader = Grader.open();
  const swap = createSwapper(options);
  const handleSave = async (exercise: Exercise) => {
    const path = join(root, exercise.file);
    const gradedVersion = getFileVersion(path);
    const { status, points, maxPoints } = await grader.grade({ exercise, root, pointsOnly: true });
    // The file was saved again, so this verdict is stale. The new version is graded separately.
    if (getFileVersion(path) !== gradedVersion) return;
    if (status === 'passed') await swap([exercise]);
    else if (core.learnerIds.includes(exercise.id)) {
      const reached = `it scored ${points} of ${maxPoints} points`;
      report(exercise, `${reached}, so the cluster is still using your previous version`);
    }
  };
  const byPath = new Map(exercises.map((exercise) => [join(root, exercise.file), exercise]));
  const stopWatching = watchSaves([...byPath.keys()], (path) => {
    const exercise = byPath.get(path)!;
    handleSave(exercise).catch((error: Error) => report(exercise, error.message));
  });
  return {
    use: (ids) => swap(exercises.filter(({ id }) => ids.includes(id))),
    async stop() {
      stopWatching();
      await grader.close();
    },
  };
}

/**
 * Returns a function that switches the cluster to new files, one call at a time. A file that's
 * already running doesn't cause a restart.
 */
function createSwapper({ exercises, root, core, files, report }: WatchPartsOptions) {
  const currentVersion = ({ file }: Exercise) => getFileVersion(join(root, file));
  const running = new Map(exercises.map((exercise) => [exercise.id, currentVersion(exercise)]));
  const swap = async (wanted: readonly Exercise[]) => {
    for (const exercise of wanted) {
      const { id } = exercise;
      const version = currentVersion(exercise);
      if (core.learnerIds.includes(id) && running.get(id) === version) continue;
      await files.reload(exercise, () => core.swapParts([...new Set([...core.learnerIds, id])]));
      running.set(id, version);
      report(exercise);
    }
  };
  let last: Promise<unknown> = Promise.resolve();
  return (wanted: readonly Exercise[]): Promise<void> => {
    const result = last.then(() => swap(wanted));
    last = result.catch(() => {});
    return result;
  };
}
