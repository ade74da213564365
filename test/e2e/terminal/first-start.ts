import type { Terminal } from '../../support/tmux.ts';

/**
 * Creates the workspace, waits for the warm-up to open, and goes to the home screen, where the
 * warm-up stays selected.
 */
export async function goHomeAtFirstStart(terminal: Terminal): Promise<void> {
  await terminal.waitFor('Enter create');
  terminal.send('Enter');
  await terminal.waitFor('Schedule your first Pod');
  terminal.send('Escape');
  await terminal.waitFor(/0 of \d+ done/);
}
