// To a class, the final project is one more exercise, with a group of tests for each stage.
import { dirname, join, resolve } from 'node:path';
import { type Exercise, finalProject, publicFiles, secretFiles } from '../../../exercises/index.ts';
import { courseRoot, projectDir, projectEntry, projectGrading } from '../../../grader/index.ts';

const goalDir = join(courseRoot, 'cluster', 'goals', finalProject.goal);
const { points } = projectGrading;

/** It isn't in the catalog, so it only counts in an assignment that lists it. */
export const projectExercise: Exercise = {
  id: finalProject.goal,
  component: 'controllers',
  title: 'Final project',
  lesson: finalProject.lesson,
  order: Number.MAX_SAFE_INTEGER,
  difficulty: 'hard',
  minutes: 240,
  heart: false,
  needs: [],
  points,
  // Students can run every trial at home, so there's nothing to hide.
  shown: Object.fromEntries(Object.keys(points).map((stage) => [stage, 'values'])),
  timeLimitMs: 0,
  dir: join(goalDir, 'folder'),
  answerKey: join(goalDir, 'solution'),
  file: projectEntry,
  simulation: null,
  hasScene: false,
};

/** The project in an assignment, with the directory in which the teacher installs its packages. */
export interface AssignedProject extends Exercise {
  readonly packagesDir: string;
}

export function assignProject(assignmentPath: string): AssignedProject {
  return { ...projectExercise, packagesDir: resolve(dirname(assignmentPath), projectDir) };
}

export function isAssignedProject(exercise: Exercise): exercise is AssignedProject {
  return 'packagesDir' in exercise;
}

export function isProject({ id }: Pick<Exercise, 'id'>): boolean {
  return id === projectExercise.id;
}

/** Lists everything that an assignment can grade. */
export function listAssignable(catalog: readonly Exercise[]): Exercise[] {
  return [...catalog, projectExercise];
}

/** Returns the path of the file that students start from. */
export function getStubPath({ dir }: Pick<Exercise, 'dir'>): string {
  return join(dir, dir === projectExercise.dir ? 'run' : publicFiles.stub);
}

/** Returns the path of the course's own solution. */
export function getReferencePath(exercise: Pick<Exercise, 'id' | 'answerKey'>): string {
  return join(exercise.answerKey, isProject(exercise) ? 'controller.ts' : secretFiles.reference);
}
