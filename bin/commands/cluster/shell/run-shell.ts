import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  atExit,
  createTempFolder,
  quoteShellArg,
  removeTempFolder,
} from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { handOverTerminal } from '../../../interrupt.ts';
import { formatColored, printText } from '../../../terminal.ts';
import type { Variables } from '../environment.ts';
import { isInstalled } from '../installed-programs.ts';
import type { GoalNotices } from './goal-notices.ts';
import { formatNoticeHook } from './notice-hook.ts';
import { pinTools } from './pin-tools.ts';
import { prepareShell } from './prepare-shell.ts';

export interface ShellOptions {
  readonly variables: Variables;
  /** Variables that the user's files may override. */
  readonly defaults?: Variables;
  /** Returns a directory for the front of the PATH. It may write to the temporary `folder`. */
  readonly wrapTools: (folder: string) => string | undefined;
  /** The shell prints this itself, once it's connected. */
  readonly greeting: string;
  readonly cwd?: string;
  readonly notices?: GoalNotices;
}

/** After this long, a startup file may have opened the terminal itself to show another prompt. */
const startupTimeMs = 3000;

export function getUserShell(): string {
  return process.env.SHELL || '/bin/sh';
}

/**
 * Runs a shell that's connected to the cluster, until it exits. The user's startup files don't get
 * the terminal as their input, so another shell or tmux that they start exits at once. If ours ends
 * with it, as after `exec zsh`, we try that shell, and then one without their files.
 */
export async function runShell(program: string, options: ShellOptions): Promise<void> {
  // If a startup file takes over the terminal, this is the last line before its prompt.
  if (process.stdin.isTTY) printText(`${t('Not connected yet: loading your startup files …')}\n`);
  let failure = await tryShell(program, options);
  if (failure?.successor) failure = await tryShell(failure.successor, options);
  if (!failure) return;
  const shell = isInstalled('bash') ? 'bash' : 'sh';
  const note = t('Your startup files kept your shell from connecting, so this is plain {shell}.', {
    shell,
  });
  const greeting = options.greeting + formatColored(`${note}\n`);
  await tryShell(shell, { ...options, greeting }, true);
}

/** Returns a failure if the shell exited before it was connected. */
async function tryShell(
  program: string,
  { variables, defaults, wrapTools, greeting, cwd, notices }: ShellOptions,
  skipsUserFiles = false,
): Promise<{ readonly successor: string | undefined } | undefined> {
  const folder = createTempFolder('course-shell-');
  const [input, versionsFile] = [join(folder, 'input'), join(folder, 'versions')];
  const greetingFile = join(folder, 'greeting');
  let timer: NodeJS.Timeout | undefined;
  try {
    // A shell that reads this identifies itself. A question in a startup file only gets the `#`.
    const versions = 'bash=$BASH_VERSION zsh=$ZSH_VERSION fish=$FISH_VERSION';
    const hideFromHistory = `export HISTFILE=${quoteShellArg(join(folder, 'history'))}`;
    const identify = `echo "${versions}" >>${quoteShellArg(versionsFile)}`;
    writeFileSync(input, `#\n${hideFromHistory}; ${identify}\n`);
    writeFileSync(versionsFile, '');
    writeFileSync(greetingFile, greeting);
    const path = [pinTools(variables, folder), wrapTools(folder)].filter(Boolean).join(':');
    const onConnected = `${notices ? formatNoticeHook(basename(program), folder) : ''}
command cat ${quoteShellArg(greetingFile)}; command rm -f ${quoteShellArg(greetingFile)}`;
    const setup = { folder, variables, path, input, onConnected, skipsUserFiles };
    const invocation = prepareShell(program, setup);
    if (!invocation) warnAboutUnknownShell(program);
    const isStarting = () => invocation && process.stdin.isTTY && existsSync(greetingFile);
    timer = setTimeout(() => isStarting() && warnAboutSlowStartup(), startupTimeMs);
    const pins = { ...variables, COURSE_SHELL: folder, PATH: `${path}:${process.env.PATH}` };
    const env = { ...process.env, ...defaults, ...pins, ...invocation?.env };
    // With its standard error redirected, bash would skip our file and show no prompt.
    const stdio = process.stdin.isTTY && process.stdout.isTTY ? [0, 1, 1] : 'inherit';
    const child = spawn(program, invocation?.args ?? [], { cwd, stdio, env });
    notices?.attach(folder, () => child.kill('SIGWINCH'));
    // Otherwise, it would fight the user's own shell for the terminal.
    const removeExitHook = atExit(() => void child.kill('SIGHUP'));
    const [, signal] = await handOverTerminal(() => once(child, 'exit')).finally(removeExitHook);
    if (signal || !isStarting()) return undefined;
    return {
      successor: readFileSync(versionsFile, 'utf8')
        .match(/\w+(?==\d)/g)
        ?.find(isInstalled),
    };
  } finally {
    clearTimeout(timer);
    notices?.detach();
    removeTempFolder(folder);
  }
}

function warnAboutUnknownShell(program: string): void {
  printText(
    `${t('Warning: the startup files of {shell} may point kubectl at another cluster.\nTo be sure, run `exit`, then: env SHELL=bash npx course cluster shell', { shell: basename(program) })}\n`,
  );
}

function warnAboutSlowStartup(): void {
  printText(
    `\n${t('Warning: until your startup files finish, kubectl may use another cluster.')}\n`,
  );
}
