import type { Exercise, SimulationOwner } from '../../exercises/index.ts';
import type { EntryFile } from '../boundary/session.ts';
import { declaredTypes } from '../engine/declared/declared-types.ts';
import { Submission } from '../engine/submission/submission.ts';
import { SubmissionProblem } from '../engine/submission/submission-problem.ts';
import type { SimulationCode } from './built-simulation.ts';
import { type OneBox, packOneBox } from './one-box.ts';
import { PartMissing } from './part-missing.ts';
import { referenceCode } from './reference-code.ts';
import { SimulationBroke } from './simulation-errors.ts';

/** The learner's code for one box. */
export interface OwnCode extends OneBox {
  readonly id: string;
  readonly timeLimitMs: number;
}

/** Where a simulation and each of its parts run. */
export interface Cast<Boxed = OwnCode> {
  /** The simulation's code for the play thread; null when it is played in the box of the only part. */
  readonly simulation: string | null;
  /** Parts that are run by the play thread itself. */
  readonly references: readonly { readonly id: string; readonly reference: string }[];
  /** Parts in boxes. */
  readonly own: readonly Boxed[];
}

/** The exercises whose parts are the learner's files below `root`. */
export interface Own {
  readonly root: string;
  readonly exercises: readonly string[];
}

/** The exercises with which it is played, that of the simulation itself first. */
export function partsOf(
  { id }: SimulationOwner,
  uses: readonly string[],
  catalog: readonly Exercise[],
): Exercise[] {
  const own = catalog.filter((each) => each.id === id);
  const others = uses.map((used) => {
    const found = catalog.find((each) => each.id === used);
    if (!found) throw new SimulationBroke(`the simulation needs ${used}, which isn't an exercise`);
    return found;
  });
  return [...own, ...others];
}

/** Gives every part its place. Throws PartMissing. */
export async function placeParts(
  code: SimulationCode,
  exercises: readonly Exercise[],
  own: Own | undefined,
): Promise<Cast> {
  const isOwn = ({ id }: Exercise) => own?.exercises.includes(id) === true;
  const learners = exercises.filter(isOwn);
  const references = await Promise.all(
    exercises
      .filter((each) => !isOwn(each))
      .map(async (each) => ({ id: each.id, reference: await referenceCode(each) })),
  );
  if (learners.length > 0 && code.inOneBox) {
    const part = await placeInOneBox(code, references, learners, own!.root);
    return { simulation: null, references: [], own: [part] };
  }
  const parts = await Promise.all(learners.map((each) => openOwnPart(each, own!.root)));
  return { simulation: code.code, references, own: parts };
}

/** A step of a whole cluster does more than a call of one part. */
const oneBoxTimeLimitMs = 20_000;

async function placeInOneBox(
  { code }: SimulationCode,
  references: Cast['references'],
  learners: readonly Exercise[],
  root: string,
): Promise<OwnCode> {
  const submission = new Submission(root, learners[0]!.file);
  const own = new Map<string, EntryFile>();
  for (const each of learners) {
    const part = await requirePlayable(each, () => submission.readPart(each.file));
    own.set(each.id, { ...part, types: declaredTypes(each) });
  }
  const codes = new Map(references.map(({ id, reference }) => [id, reference]));
  const { entry, files } = packOneBox({ simulation: code, own, references: codes, submission });
  return { id: 'the cluster', entry, files, timeLimitMs: oneBoxTimeLimitMs };
}

function openOwnPart(exercise: Exercise, root: string): Promise<OwnCode> {
  return requirePlayable(exercise, async () => {
    const submission = new Submission(root, exercise.file);
    const entry = { ...(await submission.readEntry()), types: declaredTypes(exercise) };
    return { id: exercise.id, entry, files: submission, timeLimitMs: exercise.timeLimitMs };
  });
}

/** A learner's file that cannot be read is a part that is missing. */
async function requirePlayable<T>({ id, file }: Exercise, read: () => Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof SubmissionProblem)) throw error;
    throw new PartMissing(
      `${file} can't be run: ${error.message}.`,
      `Fix the file, or run "npx course grade ${id}" for details.`,
      true,
    );
  }
}
