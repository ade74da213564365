import { writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { prependPath } from '../environment.ts';

/** The arguments and environment for starting a shell. */
export interface ShellInvocation {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

/**
 * Prepares a shell in which these variables override both the user's rc files and tools such as
 * direnv that set variables at each prompt. Many users set KUBECONFIG that way, and their commands
 * would otherwise hit another cluster, possibly a shared one. The generated rc files go in
 * `folder`, and `binDir` is put first on the PATH.
 */
export function prepareShell(
  shell: string,
  variables: Readonly<Record<string, string>>,
  folder: string,
  binDir?: string,
): ShellInvocation {
  const exports = Object.entries(variables).map(
    ([name, value]) => `export ${name}=${quoteShellArg(value)}`,
  );
  const restoreFunction = `__course_keep() { local code=$?; ${exports.join('; ')}; return $code; }`;
  const path = binDir ? prependPath(binDir) : '';
  const name = basename(shell);
  if (name === 'bash') {
    const file = join(folder, 'bashrc');
    writeFileSync(
      file,
      ['[ -f ~/.bashrc ] && . ~/.bashrc', path, restoreFunction, bashHook, ''].join('\n'),
    );
    return { args: ['--rcfile', file], env: variables };
  }
  if (name === 'zsh') {
    writeFileSync(join(folder, '.zshenv'), sourceUserZshFile('.zshenv', folder));
    writeFileSync(
      join(folder, '.zshrc'),
      [
        sourceUserZshFile('.zshrc'),
        'unset COURSE_ZDOTDIR',
        path,
        restoreFunction,
        zshHook,
        '',
      ].join('\n'),
    );
    const userZdotdir = process.env.ZDOTDIR;
    return {
      args: [],
      env: { ...variables, ZDOTDIR: folder, ...(userZdotdir && { COURSE_ZDOTDIR: userZdotdir }) },
    };
  }
  if (name === 'fish') {
    const events = '--on-event fish_prompt --on-event fish_preexec --on-variable PWD';
    const fishInit = `function __course_keep ${events}; ${exports.join('; ')}; end; __course_keep; ${path}`;
    return { args: ['-C', fishInit], env: variables };
  }
  return {
    args: [],
    env: { ...variables, ...(binDir && { PATH: `${binDir}:${process.env.PATH}` }) },
  };
}

/**
 * Runs the hook after all other prompt commands. PROMPT_COMMAND can be an array in newer versions
 * of bash, and is a string in older ones.
 */
const bashHook = `if [ "\${#PROMPT_COMMAND[@]}" -gt 1 ]; then PROMPT_COMMAND+=(__course_keep)
else PROMPT_COMMAND="\${PROMPT_COMMAND:-:}"$'\\n'__course_keep; fi
__course_keep`;

/** In zsh, the hook also runs on directory changes and before each command. */
const zshHook = `precmd_functions+=(__course_keep); chpwd_functions+=(__course_keep); preexec_functions+=(__course_keep)
__course_keep`;

/**
 * Returns zsh code that sources the user's own startup file, then continues with the files in
 * `next`, if given.
 */
function sourceUserZshFile(file: string, next?: string): string {
  return [
    'ZDOTDIR="$COURSE_ZDOTDIR"; [ -n "$ZDOTDIR" ] || ZDOTDIR="$HOME"',
    `[ -f "$ZDOTDIR/${file}" ] && . "$ZDOTDIR/${file}"`,
    ...(next ? [`COURSE_ZDOTDIR="$ZDOTDIR"; ZDOTDIR=${quoteShellArg(next)}`] : []),
    '',
  ].join('\n');
}
