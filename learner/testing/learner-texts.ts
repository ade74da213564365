import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { resetExercise } from '../backups/backups.ts';
import type { Workspace } from '../workspace.ts';

const exercise = { id: 'etcd/mvcc-store', file: 'etcd/mvcc-store.ts' };

/** Reads the learner's file for the test exercise. */
export function readExerciseFile({ dir }: Workspace): string {
  return readFileSync(join(dir, exercise.file), 'utf8');
}

/** Returns the contents of the learner's file and all backups. */
export function readAllVersions(workspace: Workspace): string[] {
  const backups = join(workspace.dir, '.course', 'backups');
  const backupTexts = readdirSync(backups, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts'))
    .map((name) => readFileSync(join(backups, name), 'utf8'));
  return [readExerciseFile(workspace), ...backupTexts];
}

/** Returns a step that overwrites the learner's file with `text`. */
export function edit(text: string): (workspace: Workspace) => void {
  return ({ dir }) => writeFileSync(join(dir, exercise.file), text);
}

/** Resets the test exercise to its stub. */
export function reset(workspace: Workspace): void {
  resetExercise(workspace, exercise);
}
