import type { Terminal } from '../../support/tmux.ts';

/** Makes the workspace, sees the warm-up open, and goes home from it. The warm-up stays selected there. */
export async function goHomeAtFirstStart(terminal: Terminal): Promise<void> {
  await terminal.waitFor('Enter create');
  terminal.send('Enter');
  await terminal.waitFor('Schedule your first Pod');
  terminal.send('Escape');
  await terminal.waitFor(/0 of \d+ done/);
}
