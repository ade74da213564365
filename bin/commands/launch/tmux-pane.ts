import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { t } from '../../../text/messages.ts';
import { minTerminalSize } from '../../tui/components/layout.ts';
import type { Size } from '../../tui/session/screen-context.ts';

/** A shorter pane would show too little of kubectl's output. */
const minShellRows = 6;

/**
 * Runs a command in a new tmux pane split from `pane`, whose size is `size`. Rejects with tmux's
 * error message.
 */
export async function openTmuxPane(
  pane: string,
  size: Size,
  command: readonly string[],
): Promise<void> {
  const args = [...getSplitArguments(size), '-t', pane, '-c', process.cwd(), ...command];
  await promisify(execFile)('tmux', args).catch((error: Error & { stderr?: string }) => {
    throw new Error(
      t("tmux couldn't open a pane: {reason}", { reason: error.stderr?.trim() || error.message }),
      {
        cause: error,
      },
    );
  });
}

/**
 * Returns the arguments that split the pane to the right or below, leaving the UI at least its
 * minimum size.
 */
export function getSplitArguments({ columns, rows }: Size): string[] {
  if (columns > 2 * minTerminalSize.columns) return ['split-window', '-h'];
  const shellRows = Math.min(rows - minTerminalSize.rows - 1, Math.floor(rows / 2));
  if (shellRows < minShellRows)
    throw new Error(t('This pane is too small to split. Press s to open a shell here.'));
  return ['split-window', '-v', '-l', String(shellRows)];
}
