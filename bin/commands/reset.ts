import { resetExercise } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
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
  const { workspace, catalog } = await openSession(flag);
  const exercise = findExercise(catalog, id);
  if (!yes && !(await confirmReset(exercise.file))) {
    printText('Nothing was changed.\n');
    return;
  }
  const backup = resetExercise(workspace, exercise);
  if (!backup) printText(`${exercise.file} is already identical to the stub.\n`);
  else if (backup.backupPath)
    printText(
      `Reset ${exercise.file} to the stub. Your version is backed up; run "npx course undo" to restore it.\n  ${backup.backupPath}\n`,
    );
  else printText(`${exercise.file} was missing, so it was recreated from the stub.\n`);
}

async function confirmReset(file: string): Promise<boolean> {
  if (!process.stdin.isTTY)
    throw new UsageError(
      `Resetting ${file} needs your confirmation, but there's no terminal to prompt in.`,
      'Add --yes to confirm.',
    );
  return confirm(`Reset ${file} to the stub? Your version will be backed up.`);
}
