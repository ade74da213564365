import type { Exercise, SimulationOwner } from '../../exercises/index.ts';
import { t } from '../../text/messages.ts';
import type { EntryFile } from '../boundary/session.ts';
import { declaredTypes } from '../engine/declared/declared-types.ts';
import { Submission } from '../engine/submission/submission.ts';
import { SubmissionProblem } from '../engine/submission/submission-problem.ts';
import type { SimulationCode } from './built-simulation.ts';
import { MissingPartError } from './missing-part-error.ts';
import { loadReferenceCode } from './reference-code.ts';
import { packSharedSandbox, type SandboxCode } from './shared-sandbox.ts';
import { SimulationInternalError } from './simulation-errors.ts';

/** The learner's code for one sandbox. */
export interface LearnerPartCode extends SandboxCode {
  readonly id: string;
  readonly timeLimitMs: number;
}

/**
 * Where a simulation and each of its parts run. A part is one exercise's module: the learner's file
 * or the reference solution.
 */
export interface PartPlacement<Sandboxed = LearnerPartCode> {
  /**
   * The simulation's code for the simulation thread. Null if it runs in a single sandbox with all
   * its parts.
   */
  readonly simulation: string | null;
  /** The parts that run directly in the simulation thread. */
  readonly references: readonly { readonly id: string; readonly reference: string }[];
  /** The parts that run in sandboxes. */
  readonly learnerParts: readonly Sandboxed[];
}

/** The exercises for which the learner's files under `root` are used. */
export interface LearnerFiles {
  readonly root: string;
  readonly exercises: readonly string[];
}

/** Returns the exercises that a simulation needs, starting with its own. */
export function listPartExercises(
  { id }: SimulationOwner,
  uses: readonly string[],
  catalog: readonly Exercise[],
): Exercise[] {
  const ownExercise = catalog.filter((each) => each.id === id);
  const others = uses.map((used) => {
    const exercise = catalog.find((each) => each.id === used);
    if (!exercise)
      throw new SimulationInternalError(`the simulation needs ${used}, which isn't an exercise`);
    return exercise;
  });
  return [...ownExercise, ...others];
}

/**
 * Loads every part and decides where it runs. Reference solutions are trusted, so they run in the
 * simulation's thread, and each learner file gets its own sandbox. If the simulation sets
 * `needsSingleSandbox` and any part is the learner's, everything runs in one sandbox instead.
 * Throws MissingPartError.
 */
export async function placeParts(
  code: SimulationCode,
  exercises: readonly Exercise[],
  learnerFilesOption: LearnerFiles | undefined,
): Promise<PartPlacement> {
  const isLearnerPart = ({ id }: Exercise) => learnerFilesOption?.exercises.includes(id) === true;
  const learnerExercises = exercises.filter(isLearnerPart);
  const references = await Promise.all(
    exercises
      .filter((each) => !isLearnerPart(each))
      .map(async (each) => ({ id: each.id, reference: await loadReferenceCode(each) })),
  );
  if (learnerExercises.length > 0 && code.needsSingleSandbox) {
    const part = await placeInSharedSandbox(
      code,
      references,
      learnerExercises,
      learnerFilesOption!.root,
    );
    return { simulation: null, references: [], learnerParts: [part] };
  }
  const parts = await Promise.all(
    learnerExercises.map((each) => loadLearnerPart(each, learnerFilesOption!.root)),
  );
  return { simulation: code.code, references, learnerParts: parts };
}

/** A step of a whole cluster does much more work than one call to a part. */
const sharedSandboxTimeLimitMs = 20_000;

async function placeInSharedSandbox(
  { code }: SimulationCode,
  references: PartPlacement['references'],
  learnerExercises: readonly Exercise[],
  root: string,
): Promise<LearnerPartCode> {
  const submission = new Submission(root, learnerExercises[0]!.file);
  const learnerFiles = new Map<string, EntryFile>();
  for (const exercise of learnerExercises) {
    const part = await requireReadable(exercise, () => submission.readPart(exercise.file));
    learnerFiles.set(exercise.id, { ...part, types: declaredTypes(exercise) });
  }
  const referenceCodes = new Map(references.map(({ id, reference }) => [id, reference]));
  const { entry, files } = packSharedSandbox({
    simulation: code,
    learnerFiles,
    references: referenceCodes,
    submission,
  });
  return { id: 'the cluster', entry, files, timeLimitMs: sharedSandboxTimeLimitMs };
}

/** A step can do far more than a test, such as syncing 10,000 Services. */
const stepLimitFactor = 3;

/** Compiles the learner's file for a sandbox of its own. Throws MissingPartError. */
export function loadLearnerPart(exercise: Exercise, root: string): Promise<LearnerPartCode> {
  return requireReadable(exercise, async () => {
    const submission = new Submission(root, exercise.file);
    const entry = { ...(await submission.readEntry()), types: declaredTypes(exercise) };
    const timeLimitMs = exercise.timeLimitMs * stepLimitFactor;
    return { id: exercise.id, entry, files: submission, timeLimitMs };
  });
}

/** Runs `read` and reports an unreadable learner file as a MissingPartError. */
async function requireReadable<T>({ id, file }: Exercise, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof SubmissionProblem)) throw error;
    throw new MissingPartError(
      t("{file} can't be run: {reason}.", { file, reason: error.message }),
      t('Fix the file, or run "npx course grade {id}" for details.', { id }),
      true,
    );
  }
}
