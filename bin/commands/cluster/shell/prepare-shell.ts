import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { formatExports, prependPath, type Variables } from '../environment.ts';
import { formatPin } from './pin-tools.ts';

/** What a shell needs once the user's startup files have finished. */
export interface ShellSetup {
  /** A temporary directory for the generated files. */
  readonly folder: string;
  readonly variables: Variables;
  /** The directories that stay first on the PATH. */
  readonly path: string;
  /** The file that the user's startup files get as their standard input. */
  readonly input: string;
  /** Code that runs last, and only if the shell is connected. */
  readonly onConnected: string;
  /** Only bash and sh support this. */
  readonly skipsUserFiles: boolean;
}

interface ShellInvocation {
  readonly args?: readonly string[];
  readonly env?: Variables;
}

/**
 * Writes startup files that run the user's own, then connect the shell and reconnect it at each
 * prompt, after tools such as direnv. Returns undefined if we can't do that in this shell.
 */
export function prepareShell(program: string, setup: ShellSetup): ShellInvocation | undefined {
  const name = basename(program);
  if (name === 'zsh') return prepareZsh(setup);
  if (name === 'fish') return prepareFish(setup);
  if (!/^(ba|da|a|m?k)?sh$/.test(name)) return undefined;
  const file = join(setup.folder, 'rc');
  const fallback = name.endsWith('ksh') ? `$HOME/.${name}rc` : '';
  const userFile = name === 'bash' ? '~/.bashrc' : `"\${ENV:-${fallback}}"`;
  const load = `[ ! -f ${userFile} ] || . ${userFile} <${quoteShellArg(setup.input)}`;
  const lines = [
    restoreVariable('ENV'),
    terminalFunctions,
    // Ctrl+C would otherwise skip the rest of our file too.
    "trap 'return 2>/dev/null' INT",
    // With its default limits, the shell would truncate the user's history file.
    setup.skipsUserFiles ? 'HISTSIZE= HISTFILESIZE=' : load,
    'trap - INT',
    formatConnect(setup, name === 'bash' ? bashHook : ''),
  ];
  writeFileSync(file, lines.join('\n'));
  // With piped commands, bash reads BASH_ENV instead of our file.
  return { args: name === 'bash' ? ['--rcfile', file] : [], env: { ENV: file, BASH_ENV: '' } };
}

/** Startup files often call these two, which expect the terminal on their standard input. */
const terminalFunctions =
  'stty() { command stty "$@" </dev/tty; }; tty() { command tty "$@" <&2; }';

/** PROMPT_COMMAND can be an array in newer versions of bash, and is a string in older ones. */
const bashHook = `if [ -n "\${PROMPT_COMMAND[1]+set}" ]; then PROMPT_COMMAND+=(__course_keep)
else PROMPT_COMMAND="\${PROMPT_COMMAND:-:}"$'\\n'__course_keep; fi`;

/** As in bash, a pasted command may have a comment, or brackets that match no file. */
const zshHook = `setopt interactive_comments no_nomatch
precmd_functions+=(__course_keep); chpwd_functions+=(__course_keep); preexec_functions+=(__course_keep)`;

/** Returns code that connects any shell but fish, or exits it if a variable is read-only. */
function formatConnect({ variables, path, onConnected }: ShellSetup, hook: string): string {
  const exports = [...formatExports(variables), prependPath(path)].join(' && ');
  return `(${exports}) || exit
${exports}
__course_keep() {
  local code=$?
  ${formatPin(variables)}
  case $PATH in ${quoteShellArg(path)}:*) ;; *) ${prependPath(path)}; esac
  return $code
}
unalias kubectl helm etcdctl 2>/dev/null || :
unset -f kubectl helm etcdctl stty tty 2>/dev/null || :
case $({ alias k || typeset -f k; } 2>/dev/null) in *kube*) alias k=kubectl; esac
${hook}
${onConnected}
`;
}

/**
 * ZDOTDIR is restored at once, because other files derive paths such as HISTFILE from it. `sched`
 * runs just before the first prompt, and unlike a hook, it can't be overwritten by accident.
 */
function prepareZsh(setup: ShellSetup): ShellInvocation {
  const script = `${restoreVariable('ZDOTDIR')}
__course_connect() {
exec <&$__course_stdin {__course_stdin}<&-
${formatConnect(setup, zshHook)}
}
${terminalFunctions}
exec {__course_stdin}<&0 <${quoteShellArg(setup.input)}
[ ! -f "\${ZDOTDIR:-$HOME}/.zshenv" ] || . "\${ZDOTDIR:-$HOME}/.zshenv"
if [[ -o interactive ]]; then sched +0 __course_connect; else __course_connect; fi`;
  writeFileSync(join(setup.folder, '.zshenv'), script);
  return { env: { ZDOTDIR: setup.folder } };
}

/** fish gets a directory of its own, because `--no-config` would also disable its history. */
function prepareFish({ folder, variables, path, input, onConnected }: ShellSetup): ShellInvocation {
  const userDir = join(process.env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'fish');
  mkdirSync(join(folder, 'fish'));
  for (const name of ['fish_variables', 'functions', 'completions'])
    symlinkSync(join(userDir, name), join(folder, 'fish', name));
  const script = `${restoreVariable('XDG_CONFIG_HOME', 'set -eg')}
set -g __fish_config_dir ${quoteShellArg(userDir)}
command mkdir -p $__fish_config_dir 2>/dev/null
function stty; command stty $argv </dev/tty; end
# The event is for when Ctrl+C skips the rest of this file.
function __course_connect --on-event fish_prompt
functions -e __course_connect
function __course_keep --on-event fish_prompt --on-event fish_preexec --on-variable PWD
  ${formatPin(variables, 'fish')}
  string match -q ${quoteShellArg(`${path}:*`)} "$PATH" || ${prependPath(path)}
end
export KUBECONFIG=; __course_keep
for name in kubectl helm etcdctl stty; functions -q $name && functions -e $name; end
functions k | string match -q '*kube*' && alias k=kubectl
${onConnected}
end
for file in $__fish_config_dir/conf.d/*.fish $__fish_config_dir/config.fish
  [ -f $file ] && source $file <${quoteShellArg(input)}
end
__course_connect`;
  writeFileSync(join(folder, 'fish', 'config.fish'), script);
  return { env: { XDG_CONFIG_HOME: folder } };
}

function restoreVariable(name: string, unset = 'unset'): string {
  const value = process.env[name];
  return value === undefined ? `${unset} ${name}` : `export ${name}=${quoteShellArg(value)}`;
}
