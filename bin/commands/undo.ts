import { planRedo, planUndo } from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { type ExitCode, exitCode } from '../exit-code.ts';
import { openSession } from '../session.ts';
import { printText } from '../terminal.ts';
import { applyReplacement, describeApplied } from './apply-replacement.ts';
import { addWorkspaceFlag } from './workspace-flag.ts';

interface UndoOptions {
  readonly redo?: boolean;
  readonly yes?: boolean;
  readonly workspace?: string;
}

/**
 * Restores the files that the latest reset or update replaced. Running it again restores the ones
 * before that.
 */
export async function undo(options: UndoOptions): Promise<ExitCode> {
  const session = await openSession(options.workspace);
  const { workspace } = session;
  const replacement = options.redo ? planRedo(workspace) : planUndo(workspace);
  if (!replacement)
    throw new UsageError(
      options.redo
        ? t('Nothing to redo in {dir}.', { dir: workspace.dir })
        : t('Nothing to undo in {dir}.', { dir: workspace.dir }),
      t(
        'This command reverses a reset or update. To get back a file that was deleted or overwritten, run `npx course reset EXERCISE --to graded`, or use `--to passing` for your last passing version.',
      ),
    );
  const applied = await applyReplacement(session, replacement, options);
  const lines = describeApplied(applied, `npx course undo${options.redo ? ' --redo' : ''} --yes`);
  if (applied.replaced.length > 0)
    lines.push(
      options.redo
        ? t('To reverse this, run "npx course undo".')
        : t('To reverse this, run "npx course undo --redo".'),
    );
  printText(addWorkspaceFlag(`${lines.join('\n')}\n`, options));
  return applied.replaced.length > 0 || applied.wasAsked ? exitCode.success : exitCode.usage;
}
