import type { Terminal } from '../../support/tmux.ts';

/** Makes the workspace, sees the warm-up open, and goes home from it. The warm-up stays selected there. */
export async function goHomeAtFirstStart(terminal: Terminal): Promise<void> {
  await terminal.waitFor('Enter create it');
  terminal.send('Enter');
  await terminal.waitFor('A node for each Pod');
  terminal.send('Escape');
  await terminal.waitFor(/0 of \d+ built/);
}
