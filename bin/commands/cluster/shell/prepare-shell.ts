import { spawnSync } from 'node:child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, join } from 'node:path';
import { quoteShellArg } from '../../../../platform/index.ts';
import { formatExports, prependPath, type Variables } from '../environment.ts';
import { formatPin, pinnedTools } from './pin-tools.ts';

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

export interface ShellInvocation {
  readonly args?: readonly string[];
  readonly env?: Variables;
}

/**
 * Writes startup files that run the user's own, then connect the shell and reconnect it at each
 * prompt, after tools such as direnv. Returns undefined if we can't do that in this shell.
 */
export function prepareShell(program: string, setup: ShellSetup): ShellInvocation | undefined {
  const name = basename(program);
  if (name === 'zsh') return prepareZsh(program, setup);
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

/**
 * Returns code that connects any shell but fish, or exits it if a variable is read-only. The tools
 * are functions, because `source ~/.bashrc` can remove our hook and reorder the PATH.
 */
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
${pinnedTools.map((tool) => `${tool}() { PATH=${quoteShellArg(path)}:$PATH command ${tool} "$@"; }`).join('\n')}
case $({ alias k || typeset -f k; } 2>/dev/null) in *kube*) alias k=kubectl; esac
${hook}
${onConnected}
`;
}

/**
 * ZDOTDIR is restored at once, because other files derive paths such as HISTFILE from it. `sched`
 * runs just before the first prompt, and unlike a hook, it can't be overwritten by accident.
 */
function prepareZsh(program: string, setup: ShellSetup): ShellInvocation | undefined {
  const { folder } = setup;
  const home = join(folder, 'home');
  // The system's zshenv runs first. If it sets ZDOTDIR, it usually derives that from one of these.
  const redirected = { ZDOTDIR: folder, HOME: home, XDG_CONFIG_HOME: join(home, '.config') };
  const isOverridden = readZdotdir(program, { ZDOTDIR: folder }) !== folder;
  const env = isOverridden ? redirected : { ZDOTDIR: folder };
  const dir = isOverridden ? readZdotdir(program, env) : folder;
  if (!dir.startsWith(folder)) return undefined;
  const restoreHome = `() {
  local name ours=${quoteShellArg(home)} theirs=${quoteShellArg(homedir())}
  for name in \${(k)parameters[(R)scalar*export*]}; do
    [[ \${(P)name} != *$ours* ]] || export $name="\${\${(P)name}//$ours/$theirs}"
  done
}
${process.env.XDG_CONFIG_HOME ? restoreVariable('XDG_CONFIG_HOME') : ''}`;
  const userDir = readZdotdir(program, {});
  const script = `${isOverridden ? restoreHome : ''}
${userDir ? `export ZDOTDIR=${quoteShellArg(userDir)}` : 'unset ZDOTDIR'}
__course_connect() {
exec <&$__course_stdin {__course_stdin}<&-
${formatConnect(setup, zshHook)}
}
${terminalFunctions}
exec {__course_stdin}<&0 <${quoteShellArg(setup.input)}
[ ! -f "\${ZDOTDIR:-$HOME}/.zshenv" ] || . "\${ZDOTDIR:-$HOME}/.zshenv"
if [[ -o interactive ]]; then sched +0 __course_connect; else __course_connect; fi`;
  mkdirSync(dir, { recursive: true });
  writeFileSync(join(dir, '.zshenv'), script);
  return { env };
}

/** Returns where zsh would look for the user's files. Only the system's zshenv runs. */
function readZdotdir(program: string, variables: Variables): string {
  const options = { env: { ...process.env, ...variables }, encoding: 'utf8' } as const;
  const { stdout } = spawnSync(program, ['-fc', 'printf "\\n%s" "$ZDOTDIR"'], options);
  return stdout?.split('\n').at(-1) ?? '';
}

/**
 * fish gets a directory of its own, because `--no-config` would also disable its history. From 4.8
 * on, `__fish_config_dir` is read-only, so that directory turns into a link to the user's.
 */
function prepareFish(setup: ShellSetup): ShellInvocation {
  const userDir = join(process.env.XDG_CONFIG_HOME || join(homedir(), '.config'), 'fish');
  const ownDir = join(setup.folder, 'fish');
  mkdirSync(ownDir);
  for (const name of ['fish_variables', 'functions', 'completions'])
    symlinkSync(join(userDir, name), join(ownDir, name));
  const [user, own] = [userDir, ownDir].map(quoteShellArg);
  const script = `${restoreVariable('XDG_CONFIG_HOME', 'set -eg')}
command mkdir -p ${user} 2>/dev/null
command mv ${own} ${own}.done; command ln -s ${user} ${own}
set -g __fish_config_dir ${user} 2>/dev/null
function stty; command stty $argv </dev/tty; end
# The event is for when Ctrl+C skips the rest of this file.
function __course_connect --on-event fish_prompt
functions -e __course_connect
${formatFishConnect(setup)}
end
for file in ${user}/conf.d/*.fish ${user}/config.fish
  [ -f $file ] && source $file <${quoteShellArg(setup.input)}
end
__course_connect`;
  writeFileSync(join(ownDir, 'config.fish'), script);
  return { env: { XDG_CONFIG_HOME: setup.folder } };
}

export function formatFishConnect({ variables, path, onConnected }: ShellSetup): string {
  return `function __course_keep --on-event fish_prompt --on-event fish_preexec --on-variable PWD
  ${formatPin(variables, 'fish')}
  string match -q ${quoteShellArg(`${path}:*`)} "$PATH" || ${prependPath(path)}
end
export KUBECONFIG=; __course_keep
for name in ${pinnedTools.join(' ')} stty; functions -q $name && functions -e $name; end
functions k | string match -q '*kube*' && alias k=kubectl
${onConnected}`;
}

function restoreVariable(name: string, unset = 'unset'): string {
  const value = process.env[name];
  return value === undefined ? `${unset} ${name}` : `export ${name}=${quoteShellArg(value)}`;
}
