import { join } from 'node:path';
import type { Exercise } from '../../../exercises/catalog.ts';
import { Grader } from '../../../grader/hosting.ts';
import type { LivingCore } from '../living-core.ts';
import type { TakenFiles } from '../taken-files.ts';
import { markOf, noticeSaves } from './notice-saves.ts';

/** Whose files are followed, and who is told what becomes of them. */
export interface PartsFollower {
  readonly exercises: readonly Exercise[];
  /** The workspace. */
  readonly root: string;
  readonly core: LivingCore;
  /** The files with which it runs. */
  readonly files: TakenFiles;
  /** `problem` is absent when the cluster goes on with the new file. */
  readonly tell: (exercise: Exercise, problem?: string) => void;
}

/**
 * Whenever the learner saves a file of theirs, it is graded, and once it passes, the cluster goes on with it. Until then it
 * goes on with what it has. Gives a function that ends this.
 */
export function followParts({
  exercises,
  root,
  core,
  files,
  tell,
}: PartsFollower): () => Promise<void> {
  const grader = Grader.open();
  const take = async (exercise: Exercise) => {
    const path = join(root, exercise.file);
    const graded = markOf(path);
    const { status, points, maxPoints } = await grader.grade({ exercise, root, pointsOnly: true });
    // It was saved again, so this verdict is of another file. The new one gets its own.
    if (markOf(path) !== graded) return;
    if (status === 'passed') {
      const own = [...new Set([...core.own, exercise.id])];
      await files.renew(exercise, () => core.exchangeParts(own));
      tell(exercise);
    } else if (core.own.includes(exercise.id)) {
      const reached = `it has ${points} of ${maxPoints} points`;
      tell(exercise, `${reached}, so the cluster keeps using your earlier file`);
    }
  };
  const byPath = new Map(exercises.map((exercise) => [join(root, exercise.file), exercise]));
  const stop = noticeSaves([...byPath.keys()], (path) => {
    const exercise = byPath.get(path)!;
    take(exercise).catch((error: Error) => tell(exercise, error.message));
  });
  return async () => {
    stop();
    await grader.close();
  };
}
