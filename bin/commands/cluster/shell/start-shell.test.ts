import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { quoteWord } from '../../../../platform/shell-quote.ts';
import { startShell } from './start-shell.ts';

let home: string;
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'course-shell-'));
  mkdirSync(join(home, '.config', 'fish'), { recursive: true });
  // Without this folder, fish reads all manuals of the machine at its first start.
  mkdirSync(join(home, '.local/share/fish/generated_completions'), { recursive: true });
  const settings = 'export KUBECONFIG=/home/ada/production; export FAVOURITE=green\n';
  for (const file of ['.bashrc', '.zshrc', '.config/fish/config.fish'])
    writeFileSync(join(home, file), settings);
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

/** fish asks for commands only in a terminal. */
const hasTerminals = spawnSync('script', ['-qefc', 'true', '/dev/null']).status === 0;
if (!hasTerminals) console.warn('SKIPPED: `script` of util-linux is not installed');

const settingsOf: Record<string, string> = {
  bash: '.bashrc',
  zsh: '.zshrc',
  fish: '.config/fish/config.fish',
};

/** What direnv does in a folder that has settings. */
const hooks: Record<string, string> = {
  bash: `hook() { export KUBECONFIG=/theirs; }; PROMPT_COMMAND='hook;'\n`,
  zsh: 'hook() { export KUBECONFIG=/theirs }; precmd_functions=(hook); chpwd_functions=(hook)\n',
  fish: 'function hook --on-event fish_prompt --on-variable PWD; set -gx KUBECONFIG /theirs; end\n',
};

for (const shell of ['bash', 'zsh', 'fish']) {
  const isHere = !spawnSync(shell, ['-c', 'true']).error;
  if (!isHere) console.warn(`SKIPPED: ${shell} is not installed`);
  it.runIf(isHere)(`${shell} speaks to this cluster even if its settings name another one`, () => {
    const folder = mkdtempSync(join(home, 'start-'));
    const kubeconfig = "/home/it's me/kubeconfig";
    const { args, env } = startShell(
      `/bin/${shell}`,
      { KUBECONFIG: kubeconfig },
      folder,
      '/my programs',
    );
    const { PATH = '' } = process.env;
    const { stdout } = spawnSync(
      shell,
      [...args, '-i', '-c', 'echo "$FAVOURITE $KUBECONFIG $PATH"'],
      {
        env: { PATH, HOME: home, ...env },
        encoding: 'utf8',
      },
    );
    expect(stdout.trim()).toContain(`green ${kubeconfig} /my programs:/`);
  });

  it.runIf(isHere && hasTerminals)(
    `${shell} speaks to this cluster even if something changes that at each prompt`,
    () => {
      writeFileSync(join(home, settingsOf[shell]!), hooks[shell]!);
      const folder = mkdtempSync(join(home, 'start-'));
      const { args, env } = startShell(`/bin/${shell}`, { KUBECONFIG: '/own' }, folder);
      const lines = ['echo "1=$KUBECONFIG"', 'cd /; echo "2=$KUBECONFIG"', 'exit', ''];
      const command = [shell, ...args, '-i'].map(quoteWord).join(' ');
      const { stdout } = spawnSync('script', ['-qefc', command, '/dev/null'], {
        env: { PATH: process.env.PATH, HOME: home, TERM: 'dumb', ...env },
        input: lines.join('\n'),
        encoding: 'utf8',
      });
      expect(stdout.match(/\d=\/\w+/g)).toEqual(['1=/own', '2=/own']);
    },
  );
}
