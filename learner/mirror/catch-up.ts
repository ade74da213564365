import { joinSentences, t } from '../../text/messages.ts';
import { openProgress } from '../progress/progress.ts';
import { describeLostFiles, planRestore } from '../versions/lost-files.ts';
import type { ExerciseRef } from '../versions/versions.ts';
import { describeEarlierWorkspace, type Workspace } from '../workspace.ts';
import { syncMirror } from './sync-mirror.ts';

/**
 * Merges a workspace's state with its mirror, as every command does first. Returns what the learner
 * in the directory `from` should know about it, or null. The notice starts with any command to run,
 * because the UI may cut it off.
 */
export function catchUpWithMirror(
  workspace: Workspace,
  readExercises: () => readonly ExerciseRef[],
  { from, isClone = false }: { readonly from: string; readonly isClone?: boolean },
): string | null {
  const { mirror = '', isNewlyAttached, hasNewWork, error } = syncMirror(workspace.dir);
  const lostFiles = hasNewWork
    ? planRestore(workspace, readExercises()).flatMap(({ files }) => [...files.keys()])
    : [];
  const notices = [
    describeLostFiles(workspace, lostFiles, from),
    error &&
      t("Couldn't update the copy of your work outside this workspace. Run npx course doctor."),
    hasNewWork && t('Restored your progress from the copy in {path}.', { path: mirror }),
    ...(isNewlyAttached && !hasNewWork ? describeEarlierWorkspace(workspace, from) : []),
    isClone && !hasNewWork && describeClonedProgress(workspace),
  ];
  return joinSentences(notices.map((notice) => notice || '')) || null;
}

function describeClonedProgress(workspace: Workspace): string {
  return openProgress(workspace).read().sharedFiles
    ? t('Your progress came along with git. Not yours? Run npx course init --fresh.')
    : t('To bring your lessons and goals, commit .course-progress/ where you worked before.');
}
