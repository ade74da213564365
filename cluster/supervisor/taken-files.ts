import type { Exercise } from '../../exercises/index.ts';
import type { EntryFile } from '../../grader/hosting.ts';
import { declaredTypes, Submission } from '../../grader/hosting.ts';

/** A file of the learner's with which a cluster runs, and the files that it imports. */
export interface TakenFile {
  readonly entry: EntryFile;
  readonly submission: Submission;
}

/**
 * The learner's files with which a cluster runs, as they were when it took them. People save files that do not work yet, and the
 * cluster must not take those when it starts anew for another reason.
 */
export class TakenFiles {
  readonly #root: string;
  readonly #taken = new Map<string, TakenFile>();

  readonly #forDebuggers: boolean;

  /** `root` is the workspace. */
  constructor(root: string, forDebuggers = false) {
    this.#root = root;
    this.#forDebuggers = forDebuggers;
  }

  /** The file of an exercise. It is read only the first time. Throws SubmissionProblem for one that is no TypeScript. */
  async take({ id, file, dir }: Exercise): Promise<TakenFile> {
    const known = this.#taken.get(id);
    if (known) return known;
    const submission = new Submission(this.#root, file, { forDebuggers: this.#forDebuggers });
    const entry = { ...(await submission.readPart(file)), types: declaredTypes({ dir }) };
    const taken = { entry, submission };
    this.#taken.set(id, taken);
    return taken;
  }

  /** Takes what is saved now, from the next start on, which `start` makes. Goes back to the file before if that fails. */
  async renew({ id }: Exercise, start: () => Promise<void>): Promise<void> {
    const before = this.#taken.get(id);
    this.#taken.delete(id);
    try {
      await start();
    } catch (error) {
      if (before) this.#taken.set(id, before);
      else this.#taken.delete(id);
      throw error;
    }
  }
}
