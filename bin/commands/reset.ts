import type { Exercise } from '../../exercises/index.ts';
import {
  resetExercise,
  restoreVersion,
  type VersionSelector,
  type Workspace,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { findExercise } from '../../presenter/index.ts';
import { t } from '../../text/messages.ts';
import { activateLanguage, getCurrentLanguage } from '../choose-language.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { confirm } from './confirm.ts';

interface ResetOptions {
  readonly to?: string;
  readonly yes?: boolean;
  readonly workspace?: string;
}

/** Backs up the learner's file, and restores an earlier version or, once confirmed, the stub. */
export async function reset(id: string, { to, yes, workspace: flag }: ResetOptions): Promise<void> {
  activateLanguage(getCurrentLanguage(flag));
  const { workspace, catalog } = await openSession(flag);
  const exercise = findExercise(catalog, id, workspace);
  if (to !== undefined) {
    printText(`${resetToVersion(workspace, exercise, parseVersion(to))}\n`);
    return;
  }
  if (!yes && !(await confirmReset(exercise.file))) {
    printText(`${t('Nothing was changed.')}\n`);
    return;
  }
  printText(`${describeReset(exercise.file, resetExercise(workspace, exercise))}\n`);
}

function parseVersion(value: string): VersionSelector {
  if (value === 'passing' || value === 'graded') return value;
  if (/^[1-9]\d*$/.test(value)) return Number(value);
  throw new UsageError(
    t('"{value}" is not a valid version for --to.', { value }),
    t('Use "passing", "graded", or the number of graded versions to go back, such as 2.'),
  );
}

function resetToVersion(
  workspace: Workspace,
  exercise: Exercise,
  version: VersionSelector,
): string {
  const { file } = exercise;
  const changed = restoreVersion(workspace, exercise, version);
  if (!changed)
    throw new UsageError(
      t('No earlier version of {file} matches --to {version}.', { file, version }),
      t(
        'The history only has recent versions that were graded on this computer. If you use git, look there too.',
      ),
    );
  if (changed.length === 0) return t('{file} is already your last passing version.', { file });
  const lines = changed.map((backup) => t('Restored {file}.', { file: backup.file }));
  if (changed.some(({ backupPath }) => backupPath))
    lines.push(t('To reverse this, run "npx course undo".'));
  return lines.join('\n');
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
