import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { quoteWord } from '../../../../platform/index.ts';
import { prependPath } from '../environment.ts';

/** How a shell is started. */
export interface ShellStart {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Starts a shell in which these variables hold even where the person's own settings say otherwise, or a program that sets variables
 * at each prompt, such as direnv. Many people set KUBECONFIG so, and their commands would reach another cluster, perhaps one that
 * others need. `folder` is for files of the shell. `programs` is a folder that comes first in its PATH.
 */
export function startShell(
  shell: string,
  variables: Readonly<Record<string, string>>,
  folder: string,
  programs?: string,
): ShellStart {
  const exports = Object.entries(variables).map(
    ([name, value]) => `export ${name}=${quoteWord(value)}`,
  );
  const keep = `__course_keep() { local code=$?; ${exports.join('; ')}; return $code; }`;
  const path = programs ? prependPath(programs) : '';
  const name = basename(shell);
  if (name === 'bash') {
    const file = join(folder, 'bashrc');
    writeFileSync(file, ['[ -f ~/.bashrc ] && . ~/.bashrc', path, keep, lastInBash, ''].join('\n'));
    return { args: ['--rcfile', file], env: variables };
  }
  if (name === 'zsh') {
    writeFileSync(join(folder, '.zshenv'), takeOver('.zshenv', folder));
    writeFileSync(
      join(folder, '.zshrc'),
      [takeOver('.zshrc'), 'unset COURSE_ZDOTDIR', path, keep, lastInZsh, ''].join('\n'),
    );
    const home = process.env.ZDOTDIR;
    return {
      args: [],
      env: { ...variables, ZDOTDIR: folder, ...(home && { COURSE_ZDOTDIR: home }) },
    };
  }
  if (name === 'fish') {
    const events = '--on-event fish_prompt --on-event fish_preexec --on-variable PWD';
    const keepInFish = `function __course_keep ${events}; ${exports.join('; ')}; end; __course_keep; ${path}`;
    return { args: ['-C', keepInFish], env: variables };
  }
  return {
    args: [],
    env: { ...variables, ...(programs && { PATH: `${programs}:${process.env.PATH}` }) },
  };
}

/** Behind all that happens at a prompt. Newer versions of bash have a list of commands for it, others one text. */
const lastInBash = `if [ "\${#PROMPT_COMMAND[@]}" -gt 1 ]; then PROMPT_COMMAND+=(__course_keep)
else PROMPT_COMMAND="\${PROMPT_COMMAND:-:}"$'\\n'__course_keep; fi
__course_keep`;

/** Also when a folder is entered, and before each command. */
const lastInZsh = `precmd_functions+=(__course_keep); chpwd_functions+=(__course_keep); preexec_functions+=(__course_keep)
__course_keep`;

/** Reads the person's own file of zsh, and then goes on with those in `next`, if there are more. */
function takeOver(file: string, next?: string): string {
  return [
    'ZDOTDIR="$COURSE_ZDOTDIR"; [ -n "$ZDOTDIR" ] || ZDOTDIR="$HOME"',
    `[ -f "$ZDOTDIR/${file}" ] && . "$ZDOTDIR/${file}"`,
    ...(next ? [`COURSE_ZDOTDIR="$ZDOTDIR"; ZDOTDIR=${quoteWord(next)}`] : []),
    '',
  ].join('\n');
}
