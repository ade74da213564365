// Shows a new stage's task and its first status in real shells, without a cluster.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isInstalled } from '../../../bin/commands/cluster/installed-programs.ts';
import { GoalNotices } from '../../../bin/commands/cluster/shell/goal-notices.ts';
import { formatNoticeHook } from '../../../bin/commands/cluster/shell/notice-hook.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { reportSkipped } from '../../support/report-skipped.ts';
import { hasTmux, openTerminal } from '../../support/tmux.ts';

function has(program: string): boolean {
  if (!isInstalled(program)) reportSkipped(`${program} is not installed`);
  return isInstalled(program);
}

describe.runIf(hasTmux()).each(['bash', 'zsh', 'fish'].filter(has))('%s', (shell) => {
  it("keeps a stage's task on screen when its first status arrives", async () => {
    const home = createTempDir('stage-notices-');
    writeFileSync(join(home, '.zshrc'), '');
    writeFileSync(join(home, 'hook'), `${formatNoticeHook(shell, home)}\necho hooked`);
    // Without this directory, fish parses every man page on the machine when it first starts.
    mkdirSync(join(home, '.local/share/fish/generated_completions'), { recursive: true });
    const terminal = openTerminal(80, 24, home, `env -u XDG_DATA_HOME HOME=${home} ${shell}`);
    onTestFinished(terminal.close);
    terminal.send('source ./hook', 'Enter');
    await terminal.waitFor('hooked');
    await expect.poll(() => existsSync(join(home, 'prompted'))).toBe(true);
    const notices = new GoalNotices();
    notices.attach(home, () => process.kill(terminal.children()[0]!, 'SIGWINCH'));

    notices.announceStage('Open the shop.');
    await terminal.waitFor('Open the shop.');
    const reportAndRead = (): string => {
      notices.report('The door is locked.');
      return terminal.screen();
    };
    await expect.poll(reportAndRead).toContain('The door is locked.');
    expect(terminal.screen()).toMatch(/Open the shop.*The door is locked/s);

    notices.report(undefined);
    expect(await terminal.waitFor('reached the goal')).not.toMatch(/reached the goal.*locked/s);
    // A shell writes its history as it exits, which must be before its directory is removed.
    terminal.send('exit', 'Enter');
    await terminal.waitFor('ended with');
  });
});
