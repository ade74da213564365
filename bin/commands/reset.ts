import { resetExercise } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { findExercise } from '../find-exercise.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { confirm } from './confirm.ts';

interface ResetOptions {
  readonly yes?: boolean;
  readonly workspace?: string;
}

/** Asks for confirmation, backs up the learner's file and restores the stub. */
export async function reset(id: string, { yes, workspace: flag }: ResetOptions): Promise<void> {
  activateLanguage(getCurrentLanguage(flag));
  const { workspace, catalog } = await openSession(flag);
  const exercise = findExercise(catalog, id);
  if (!yes && !(await confirmReset(exercise.file))) {
    printText(`${t('Nothing was changed.')}\n`);
    return;
  }
  printText(`${describeReset(exercise.file, resetExercise(workspace, exercise))}\n`);
}

function describeReset(file: string, backup: ReturnType<typeof resetExercise>): string {
  if (!backup) return t('{file} is already identical to the stub.', { file });
  if (!backup.backupPath)
    return t('{file} was missing, so it was recreated from the stub.', { file });
  const summary = t(
    'Reset {file} to the stub. Your version is backed up; run "npx course undo" to restore it.',
    { file },
  );
  return `${summary}\n  ${backup.backupPath}`;
}

async function confirmReset(file: string): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(
      `Resetting ${file} needs your confirmation, but there's no terminal to prompt in.`,
      'Add --yes to confirm.',
    );
  return confirm(t('Reset {file} to the stub? Your version will be backed up.', { file }));
}
