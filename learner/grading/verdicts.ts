import { createHash } from 'node:crypto';
import { accessSync, existsSync, readFileSync } from 'node:fs';
import type { Exercise } from '../../exercises/index.ts';
import {
  courseVersion,
  getSuiteHash,
  graderRevision,
  type ResultRecord,
  readSolutionFiles,
  type SolutionFiles,
} from '../../grader/index.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { replaceFile } from '../disk/replace-file.ts';
import { statePath, type Workspace } from '../workspace.ts';

/** A result record that knows what it judged. */
export interface WorkspaceRecord extends ResultRecord {
  /** See `hashInputs`. Absent if grading the same files again might have another result. */
  readonly inputHash?: string;
}

/** Hashes everything that decides a verdict: the grader, the code, the tests and their points. */
export function hashInputs({ id, points }: Exercise, { sources, problems }: SolutionFiles): string {
  const hash = createHash('sha256');
  hash.update(
    JSON.stringify([courseVersion, graderRevision, getSuiteHash(id), points, ...problems]),
  );
  for (const [file, content] of sources) hash.update(`${file} ${content.length}\n`).update(content);
  return hash.digest('hex');
}

/** Saves an exercise's verdict, replacing the previous one. */
export function saveVerdict(workspace: Workspace, record: WorkspaceRecord): void {
  const path = verdictPath(workspace, record.exercise);
  withDiskErrors(workspace.dir, () => {
    accessSync(statePath(workspace.dir));
    replaceFile(path, `${JSON.stringify(record)}\n`);
  });
}

/** Returns the verdict on an exercise's files as they are now, or null if they haven't been graded. */
export function readVerdict(
  workspace: Workspace,
  exercise: Exercise,
  files?: SolutionFiles,
): ResultRecord | null {
  const record = readSavedRecord(verdictPath(workspace, exercise.id));
  if (record?.format !== 'course/result/v1') return null;
  const inputHash = hashInputs(exercise, files ?? readSolutionFiles(workspace.dir, exercise.file));
  return record.inputHash === inputHash ? record : null;
}

/** A verdict can always be computed again, so a damaged one counts as missing. */
function readSavedRecord(path: string): WorkspaceRecord | null {
  try {
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : null;
  } catch {
    return null;
  }
}

function verdictPath(workspace: Workspace, exercise: string): string {
  return statePath(workspace.dir, 'verdicts', ...`${exercise}.json`.split('/'));
}
