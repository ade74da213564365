import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { minTerminalSize } from '../../tui/components/layout.ts';
import type { Size } from '../../tui/session/screen-context.ts';

/** A shell with fewer rows shows too little of what kubectl says. */
const fewestRows = 6;

/** Runs a command in a new pane beside `pane`, which has this size. Rejects with what tmux says. */
export async function openTmuxPane(
  pane: string,
  size: Size,
  command: readonly string[],
): Promise<void> {
  const args = [...splitArguments(size), '-t', pane, '-c', process.cwd(), ...command];
  await promisify(execFile)('tmux', args).catch((error: Error & { stderr?: string }) => {
    throw new Error(`tmux couldn't open a pane: ${error.stderr?.trim() || error.message}`, {
      cause: error,
    });
  });
}

/** Beside the screen or below it, but never so that the screen gets too small. */
export function splitArguments({ columns, rows }: Size): string[] {
  if (columns > 2 * minTerminalSize.columns) return ['split-window', '-h'];
  const room = Math.min(rows - minTerminalSize.rows - 1, Math.floor(rows / 2));
  if (room < fewestRows)
    throw new Error('This pane is too small to split. Press s to open a shell here.');
  return ['split-window', '-v', '-l', String(room)];
}
