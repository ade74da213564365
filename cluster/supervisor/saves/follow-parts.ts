import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { Grader } from '../../../grader/hosting.ts';
import type { LivingCore } from '../living-core.ts';
import type { TakenFiles } from '../taken-files.ts';
import { markOf, noticeSaves } from './notice-saves.ts';

/** Whose files are followed, and who is told what becomes of them. */
export interface PartsFollower {
  readonly exercises: readonly Exercise[];
  /** The workspace. */
  readonly root: string;
  readonly core: Pick<LivingCore, 'own' | 'exchangeParts'>;
  /** The files with which it runs. */
  readonly files: TakenFiles;
  /** `problem` is absent when the cluster goes on with the new file. */
  readonly tell: (exercise: Exercise, problem?: string) => void;
}

/** The files of a cluster, while they are followed. */
export interface FollowedParts {
  /** Goes on with these files as they are saved now. The caller knows that they pass. Rejects if they do not start. */
  use(exercises: readonly string[]): Promise<void>;
  stop(): Promise<void>;
}

/**
 * Whenever the learner saves a file of theirs, it is graded, and once it passes, the cluster goes on with it. Until then it
 * goes on with what it has.
 */
export function followParts(follower: PartsFollower): FollowedParts {
  const { exercises, root, core, tell } = follower;
  const grader = Grader.open();
  const exchange = openExchange(follower);
  const take = async (exercise: Exercise) => {
    const path = join(root, exercise.file);
    const graded = markOf(path);
    const { status, points, maxPoints } = await grader.grade({ exercise, root, pointsOnly: true });
    // It was saved again, so this verdict is of another file. The new one gets its own.
    if (markOf(path) !== graded) return;
    if (status === 'passed') await exchange([exercise]);
    else if (core.own.includes(exercise.id)) {
      const reached = `it scored ${points} of ${maxPoints} points`;
      tell(exercise, `${reached}, so the cluster is still using your previous version`);
    }
  };
  const byPath = new Map(exercises.map((exercise) => [join(root, exercise.file), exercise]));
  const stopNoticing = noticeSaves([...byPath.keys()], (path) => {
    const exercise = byPath.get(path)!;
    take(exercise).catch((error: Error) => tell(exercise, error.message));
  });
  return {
    use: (ids) => exchange(exercises.filter(({ id }) => ids.includes(id))),
    async stop() {
      stopNoticing();
      await grader.close();
    },
  };
}

/** Gives a function that lets the cluster go on with files, one call after the other. A file that runs already needs no new start. */
function openExchange({ exercises, root, core, files, tell }: PartsFollower) {
  const markNow = ({ file }: Exercise) => markOf(join(root, file));
  const running = new Map(exercises.map((exercise) => [exercise.id, markNow(exercise)]));
  const exchange = async (wanted: readonly Exercise[]) => {
    for (const exercise of wanted) {
      const { id } = exercise;
      const mark = markNow(exercise);
      if (core.own.includes(id) && running.get(id) === mark) continue;
      await files.renew(exercise, () => core.exchangeParts([...new Set([...core.own, id])]));
      running.set(id, mark);
      tell(exercise);
    }
  };
  let last: Promise<unknown> = Promise.resolve();
  return (wanted: readonly Exercise[]): Promise<void> => {
    const turn = last.then(() => exchange(wanted));
    last = turn.catch(() => {});
    return turn;
  };
}
