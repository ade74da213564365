import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { coursePath } from './course-path.ts';
import { type ExerciseMetadata, parseExerciseMetadata } from './exercise-metadata.ts';

/** An exercise: its metadata from exercise.json and the locations of its files. */
export interface Exercise extends ExerciseMetadata {
  /** Whether it's on the core path. */
  readonly heart: boolean;
  /** Absolute path of the directory with the public files. */
  readonly dir: string;
  /**
   * Absolute path of the directory with the secret files. It may not exist, because a school can
   * keep its own.
   */
  readonly answerKey: string;
  /**
   * The learner's file, relative to the workspace and with forward slashes: `etcd/mvcc-store.ts`.
   */
  readonly file: string;
  /**
   * Id of the exercise whose simulation can run this one: its own id, the one named in
   * exercise.json, or null for none.
   */
  readonly simulation: string | null;
  /** Whether it has a scene, which shows its code running in the live cluster. */
  readonly hasScene: boolean;
}

/**
 * The owner of a simulation, usually an exercise: an id and the directory that contains
 * `simulation.ts`.
 */
export type SimulationOwner = Pick<Exercise, 'id' | 'dir'>;

/** Names of the files in an exercise's public directory. */
export const publicFiles = {
  metadata: 'exercise.json',
  brief: 'brief.md',
  hints: 'hints.md',
  stub: 'stub.ts',
  /** Optional. */
  simulation: 'simulation.ts',
  /** Required for exercises on the core path. */
  scene: 'scene.ts',
  /** Required for exercises on the core path, optional for others. */
  guide: 'guide.md',
} as const;

/** Names of the files in an exercise's answer key. */
export const secretFiles = {
  suite: 'suite.test.ts',
  reference: 'reference.ts',
  mutants: 'mutants.ts',
  /** Required for the course's own exercises, except the warm-up. */
  interview: 'interview.yaml',
  score: 'score.json',
  /** Optional. Lists mutations of accepted solutions that the tests don't have to catch. */
  judged: 'judged.json',
  feedback: 'feedback.txt',
  accepted: 'accepted',
} as const;

/**
 * Reads every exercise under `root` (the course directory), sorted by `order` and then by id.
 * Throws AuthorError if an exercise.json is missing or invalid.
 */
export function readCatalog(root: string): Exercise[] {
  return listIdsWith(root, publicFiles.metadata)
    .map((id) => readExercise(root, id))
    .sort((a, b) => a.order - b.order || a.id.localeCompare(b.id, 'en'));
}

/**
 * Lists the simulations that belong to a lesson instead of an exercise. Each has a directory with
 * the lesson's id and no exercise.json.
 */
export function listLessonSimulations(root: string): SimulationOwner[] {
  return listIdsWith(root, publicFiles.simulation)
    .map((id) => ({ id, dir: join(root, 'exercises', id) }))
    .filter(({ dir }) => !existsSync(join(dir, publicFiles.metadata)));
}

/** Returns the ids (`<component>/<name>`) of the directories in exercises/ that contain `file`. */
function listIdsWith(root: string, file: string): string[] {
  const dir = join(root, 'exercises');
  return listSubdirectories(dir).flatMap((component) =>
    listSubdirectories(join(dir, component))
      .filter((name) => existsSync(join(dir, component, name, file)))
      .map((name) => `${component}/${name}`),
  );
}

function readExercise(root: string, id: string): Exercise {
  const dir = join(root, 'exercises', id);
  const path = join(dir, publicFiles.metadata);
  const metadata = parseExerciseMetadata(readFileSync(path, 'utf8'), path, id);
  const simulation = existsSync(join(dir, publicFiles.simulation)) ? id : metadata.simulation;
  const answerKey = join(root, 'grader', 'answer-keys', id);
  const hasScene = existsSync(join(dir, publicFiles.scene));
  const heart = metadata.heart || coursePath.core.some(({ exercises }) => exercises.includes(id));
  return { ...metadata, heart, dir, answerKey, file: `${id}.ts`, simulation, hasScene };
}

function listSubdirectories(dir: string): string[] {
  return readdirSync(dir, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map((entry) => entry.name);
}
