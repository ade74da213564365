// How a workspace's `.course/` and a mirror exchange state. Either may be the older one, so neither
// ever replaces the other: versions merge as a union, and progress as it does between two computers.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { writeAtomically } from '../../platform/atomic-write.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { readIfExists } from '../disk/try-read.ts';
import { mergeProgress } from '../progress/merge-progress.ts';
import { parseProgress, serializeProgress } from '../progress/progress-format.ts';
import { hasChanges } from '../progress/shared-progress.ts';
import { statePath } from '../state-path.ts';
import { importLegacy } from '../versions/import-legacy.ts';
import { listLogs, ObjectStore } from '../versions/object-store.ts';

/** The name that `hand-in` remembers. */
const nameFile = 'hand-in-from.txt';
const progressFile = 'progress.json';

export interface MergeOptions {
  /** Merges only these logs, besides the progress. */
  readonly logs?: readonly string[] | undefined;
  /** Also reads every object in the copy, and repairs it. */
  readonly verify?: boolean | undefined;
}

/** Adds what a mirror has to the workspace in `dir`. Returns whether any of it was new. */
export function pullState(mirror: string, dir: string, options: MergeOptions = {}): boolean {
  const state = statePath(dir);
  if (!existsSync(join(state, nameFile))) copyText(nameFile, mirror, state);
  return [
    copyObjects(mirror, state, options) > 0,
    !options.logs && importLegacy(mirror, dir),
    pullProgress(mirror, state),
  ].includes(true);
}

/** Adds what the workspace has to its mirror. Pull first, so that its progress is a superset. */
export function pushState(dir: string, mirror: string, options: MergeOptions): void {
  const state = statePath(dir);
  copyObjects(state, mirror, options);
  copyText(nameFile, state, mirror);
  copyText(progressFile, state, mirror, (text) => !('broken' in parseProgress(text, state)));
}

function copyObjects(from: string, to: string, { logs, verify }: MergeOptions): number {
  return (logs ?? listLogs(from)).reduce(
    (count, log) => count + new ObjectStore(to, log).copyFrom(new ObjectStore(from, log), verify),
    0,
  );
}

/** Leaves a damaged progress file alone, because reading it repairs it and tells the learner. */
function pullProgress(mirror: string, state: string): boolean {
  const from = join(mirror, progressFile);
  const to = join(state, progressFile);
  const theirText = readIfExists(from);
  const ourText = readIfExists(to);
  if (theirText === null || theirText === ourText) return false;
  const theirs = parseProgress(theirText, from);
  if ('broken' in theirs) return false;
  if (ourText === null) {
    replaceManagedFile(to, theirText);
    return true;
  }
  const ours = parseProgress(ourText, to);
  if ('broken' in ours || !hasChanges(ours, theirs)) return false;
  // Without this list, the next read shares what was added through `.course-progress/`.
  const { sharedFiles: _, ...merged } = mergeProgress(ours, theirs);
  replaceManagedFile(to, serializeProgress(merged));
  return true;
}

function copyText(
  name: string,
  from: string,
  to: string,
  isValid: (text: string) => boolean = () => true,
): void {
  const text = readIfExists(join(from, name));
  if (text === null || text === readIfExists(join(to, name)) || !isValid(text)) return;
  writeAtomically(join(to, name), text, { fsync: false });
}
