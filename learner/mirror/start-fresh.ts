import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { withStateLock } from '../disk/state-lock.ts';
import { openProgress } from '../progress/progress.ts';
import { sharedProgressFolder } from '../progress/shared-progress.ts';
import { isStarted, readCurrentStub } from '../saved-stub.ts';
import { storeFolder } from '../versions/object-store.ts';
import { planReset, replaceFiles } from '../versions/replace-files.ts';
import type { ExerciseRef } from '../versions/versions.ts';
import { statePath, type Workspace } from '../workspace.ts';
import { retireMirror } from './mirror-store.ts';
import { detachMirror, syncMirror } from './sync-mirror.ts';

/** What belongs to the learner in `.course/`, including the formats of earlier releases. */
const learnerState = [
  'progress.json',
  'progress.json.bak',
  'verdicts',
  storeFolder,
  'history',
  'backups',
];

/**
 * Turns a workspace, such as a fork of someone else's, into a new one with stubs and no progress.
 * What it held becomes an earlier workspace at the same path, which `restoreWorkspace` can bring
 * back. Returns the files that were reset. Throws UsageError if that copy can't be made.
 */
export function startFresh(workspace: Workspace, exercises: readonly ExerciseRef[]): string[] {
  const { dir } = workspace;
  return withStateLock(dir, () => {
    // Reading the progress takes in what came with git.
    openProgress(workspace).read();
    requireMirror(dir);
    const started = exercises.filter((exercise) => isStarted(workspace, exercise));
    for (const exercise of started) {
      const stub = new Map([[exercise.file, Buffer.from(readCurrentStub(exercise)!)]]);
      replaceFiles(workspace, planReset(workspace, exercise, stub));
    }
    retireMirror(requireMirror(dir));
    const paths = learnerState.map((name) => statePath(dir, name));
    for (const path of [join(dir, sharedProgressFolder), ...paths])
      rmSync(path, { recursive: true, force: true });
    detachMirror(dir);
    return started.map(({ file }) => file);
  });
}

/** Returns the mirror once it has everything. */
function requireMirror(dir: string): string {
  const { mirror, error } = syncMirror(dir, { verify: true });
  if (mirror !== undefined && !error) return mirror;
  throw new UsageError(
    t("Can't start fresh, because there's nowhere to keep a copy of the work in {dir}.", { dir }),
    t('Run `npx course doctor` to see why.'),
  );
}
