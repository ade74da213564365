import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readSources } from '../../grader/index.ts';
import { planReset, type ReplacedFile, replaceFiles } from '../versions/replace-files.ts';
import { planRedo, planUndo } from '../versions/undo.ts';
import { listVersions, readVersion, saveVersion } from '../versions/versions.ts';
import type { Workspace } from '../workspace.ts';

const exercise = { id: 'etcd/mvcc-store', file: 'etcd/mvcc-store.ts' };

/** Reads the learner's file for the test exercise. */
export function readExerciseFile({ dir }: Workspace): string {
  return readFileSync(join(dir, exercise.file), 'utf8');
}

/** Returns the contents of the learner's file and all of its versions. */
export function readAllVersions(workspace: Workspace): string[] {
  const texts = listVersions(workspace, exercise).map((version) =>
    String(readVersion(workspace, exercise, version)?.get(exercise.file)),
  );
  return [readExerciseFile(workspace), ...texts];
}

/** Returns a step that overwrites the learner's file with `text`. */
export function edit(text: string): (workspace: Workspace) => void {
  return ({ dir }) => writeFileSync(join(dir, exercise.file), text);
}

/** Resets an exercise, by default the test exercise, to its stub. */
export function reset(workspace: Workspace, target = exercise): ReplacedFile | undefined {
  return replaceFiles(workspace, planReset(workspace, target))[0];
}

/** Undoes the last replacement without asking. Returns null if there is none. */
export function undo(workspace: Workspace, id?: string): ReplacedFile | null {
  const replacement = planUndo(workspace, id);
  return replacement && replaceFiles(workspace, replacement)[0]!;
}

/** Redoes the last undo without asking. Returns null if there is none. */
export function redo(workspace: Workspace): ReplacedFile | null {
  const replacement = planRedo(workspace);
  return replacement && replaceFiles(workspace, replacement)[0]!;
}

/** Saves an exercise's files as if they had just been graded, out of 100 points. */
export function saveAsGraded(workspace: Workspace, target = exercise, points = 100): void {
  saveVersion(workspace, target, readSources(workspace.dir, target.file), {
    event: 'graded',
    score: { passed: points === 100, points, maxPoints: 100 },
  });
}
