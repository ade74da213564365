import { accessSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import writeFileAtomic from 'write-file-atomic';
import { type ResultRecord, withCurrentGroups } from '../../grader/index.ts';
import { unlessMissing, withDiskErrors } from '../disk/disk-errors.ts';
import { ensureOwnedDir, getOwnerForNewFile } from '../disk/owner.ts';
import { statePath, type Workspace } from '../workspace.ts';

/**
 * Saves an exercise's latest result record, so that its screen can show it when the learner
 * returns.
 */
export function saveVerdict(workspace: Workspace, record: ResultRecord): void {
  const path = verdictPath(workspace, record.exercise);
  withDiskErrors(workspace.dir, () => {
    accessSync(statePath(workspace.dir));
    ensureOwnedDir(dirname(path));
    writeFileAtomic.sync(path, `${JSON.stringify(record, null, 2)}\n`, {
      chown: getOwnerForNewFile(path),
    });
  });
}

/** Returns an exercise's latest result record, or null if it's missing or unreadable. */
export function readLastVerdict(workspace: Workspace, exercise: string): ResultRecord | null {
  const text = unlessMissing(() => readFileSync(verdictPath(workspace, exercise), 'utf8'), '');
  try {
    const record = JSON.parse(text) as ResultRecord;
    const isUsable = record.format === 'course/result/v1' && record.exercise === exercise;
    return isUsable ? withCurrentGroups(record) : null;
  } catch {
    return null;
  }
}

function verdictPath(workspace: Workspace, exercise: string): string {
  return statePath(workspace.dir, 'verdicts', ...`${exercise}.json`.split('/'));
}
