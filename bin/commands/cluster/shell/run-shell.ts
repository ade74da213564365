import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { atExit, createTempFolder, removeTempFolder } from '../../../../platform/index.ts';
import { t } from '../../../../text/messages.ts';
import { handOverTerminal } from '../../../interrupt.ts';
import { formatColored, printText } from '../../../terminal.ts';
import type { Variables } from '../environment.ts';
import { isInstalled } from '../installed-programs.ts';
import type { GoalNotices } from './goal-notices.ts';
import { formatNoticeHook } from './notice-hook.ts';
import { pinTools } from './pin-tools.ts';
import { prepareShell, type ShellInvocation, type ShellSetup } from './prepare-shell.ts';
import { StartupProbe } from './startup-probe.ts';
import { wrapShells } from './wrap-shells.ts';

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
  let outcome = await tryShell(program, options);
  if (outcome.successor) outcome = await tryShell(outcome.successor, options);
  if (!outcome.exitedEarly) return;
  const shell = isInstalled('bash') ? 'bash' : 'sh';
  const note = t('Your startup files kept your shell from connecting, so this is plain {shell}.', {
    shell,
  });
  const greeting = options.greeting + formatColored(`${note}\n`);
  await tryShell(shell, { ...options, greeting }, true);
}

interface Outcome {
  /** True if the shell exited before it was connected. */
  readonly exitedEarly: boolean;
  /** The shell that the user's startup files tried to start instead. */
  readonly successor?: string | undefined;
}

async function tryShell(
  program: string,
  options: ShellOptions,
  skipsUserFiles = false,
): Promise<Outcome> {
  const { variables, wrapTools, notices } = options;
  const folder = createTempFolder('course-shell-');
  let timer: NodeJS.Timeout | undefined;
  try {
    const probe = new StartupProbe(folder, options.greeting);
    const binDir = pinTools(variables, folder);
    const path = [binDir, wrapTools(folder)].filter(Boolean).join(':');
    const getHook = (shell: string): string => (notices ? formatNoticeHook(shell, folder) : '');
    const onConnected = `${getHook(basename(program))}\n${probe.formatGreeting()}`;
    const setup = { folder, variables, path, input: probe.input, onConnected, skipsUserFiles };
    const invocation = prepareShell(program, setup);
    if (!invocation) warnAboutUnknownShell(program);
    if (process.stdin.isTTY) wrapShells(binDir, setup, getHook);
    const isStarting = () => invocation && process.stdin.isTTY && !probe.isConnected();
    timer = setTimeout(() => isStarting() && warnAboutSlowStartup(), startupTimeMs);
    const signal = await spawnShell(program, invocation ?? {}, setup, options);
    if (signal || !isStarting()) return { exitedEarly: false };
    return { exitedEarly: true, successor: probe.findSuccessor() };
  } finally {
    clearTimeout(timer);
    notices?.detach();
    removeTempFolder(folder);
  }
}

/** Hands the terminal to a shell until it exits, and returns the signal that ended it, if any. */
async function spawnShell(
  program: string,
  invocation: ShellInvocation,
  { folder, variables, path }: ShellSetup,
  { defaults, cwd, notices }: ShellOptions,
): Promise<NodeJS.Signals | null> {
  const pins = { ...variables, COURSE_SHELL: folder, PATH: `${path}:${process.env.PATH}` };
  const env = { ...process.env, ...defaults, ...pins, ...invocation.env };
  // With its standard error redirected, bash would skip our file and show no prompt.
  const stdio = process.stdin.isTTY && process.stdout.isTTY ? [0, 1, 1] : 'inherit';
  const child = spawn(findProgram(program), invocation.args ?? [], { cwd, stdio, env });
  notices?.attach(folder, () => child.kill('SIGWINCH'));
  // Otherwise, it would fight the user's own shell for the terminal.
  const removeExitHook = atExit(() => void child.kill('SIGHUP'));
  const [, signal] = await handOverTerminal(() => once(child, 'exit')).finally(removeExitHook);
  return signal;
}

/** A bare name would find our own wrapper of that shell. */
function findProgram(program: string): string {
  if (program.includes('/')) return program;
  const candidates = (process.env.PATH ?? '').split(':').map((dir) => join(dir, program));
  return candidates.find((path) => existsSync(path) && !path.includes('/course-shell-')) ?? program;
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
