import { accessSync, constants, statSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import {
  isWindows,
  splitWindowsArgs,
  UsageError,
  windowsAdvice,
  withExecutableExtensions,
} from '../platform/index.ts';
import { t } from '../text/messages.ts';
import { type EditorPosition, lookUpEditor } from './known-editors.ts';
import { enclosingWorkspace } from './workspace.ts';

/** The editor that opens the learner's files. */
export interface Editor {
  /** The display name, such as `Vim` or `VS Code`. */
  readonly name: string;
  /** The executable and its fixed arguments, such as `code` and `--wait`. */
  readonly command: string;
  readonly args: readonly string[];
  /** Why this editor was chosen, such as `from $EDITOR`. */
  readonly reason: string;
  /** Whether it takes over the terminal while it runs. */
  readonly inTerminal: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Fallback editors, in order of preference. nano comes first because it shows how to exit. */
const fallbackEditors = ['nano', 'vim', 'vi', 'nvim', 'micro', 'hx', 'emacs'];

/**
 * Chooses an editor: $VISUAL, $EDITOR, VS Code if we're in its terminal, or else a common one on
 * PATH. Throws UsageError if there is none. The message includes `path` so that the user can open
 * it manually.
 */
export function chooseEditor(
  env: Environment,
  path?: string,
  canRun = createPathLookup(env),
): Editor {
  for (const variable of ['VISUAL', 'EDITOR'] as const) {
    if (env[variable]?.trim())
      return detectGuiEmacs(parseEditorCommand(env[variable], `from $${variable}`, canRun), env);
  }
  const hostEditor = isInVsCode(env) && getHostEditorCommands(env).find(canRun);
  if (hostEditor) return editor(hostEditor, [], 'this is its integrated terminal');
  // VS Code comes last here, because having it installed doesn't mean that the user works in it.
  const fallback = [...fallbackEditors, 'code', ...(isWindows ? ['notepad'] : [])].find(canRun);
  if (fallback) return editor(fallback, [], 'found on PATH');
  throw new UsageError(
    path ? t("Couldn't find an editor to open {path}.", { path }) : t("Couldn't find an editor."),
    isWindows
      ? windowsAdvice.editor
      : t(
          'Set your editor with export EDITOR=nano (or vim, "code --wait", ...), or open the file yourself.',
        ),
  );
}

/**
 * VS Code sets both variables in its integrated terminal, and the second one on remote hosts too.
 */
function isInVsCode(env: Environment): boolean {
  return env.TERM_PROGRAM === 'vscode' || Boolean(env.VSCODE_IPC_HOOK_CLI);
}

/**
 * Returns the commands to try for the editor that hosts this terminal. Cursor and Windsurf are VS
 * Code forks, distinguishable only by the path in this variable.
 */
function getHostEditorCommands({ VSCODE_GIT_ASKPASS_NODE: node = '' }: Environment): string[] {
  const forks = ['cursor', 'windsurf'].filter((name) => node.toLowerCase().includes(name));
  return [...forks, 'code'];
}

/** On a desktop, Emacs opens its own window unless a flag keeps it in the terminal. */
function detectGuiEmacs(chosen: Editor, env: Environment): Editor {
  const hasDesktop = Boolean(env.DISPLAY || env.WAYLAND_DISPLAY);
  const forcesTerminal = chosen.args.some((arg) =>
    /^(?:-nw|-t|-tty|--no-window-system)$/.test(arg),
  );
  const isGui = /(?:^|\/)emacs$/.test(chosen.command) && hasDesktop && !forcesTerminal;
  return isGui ? { ...chosen, inTerminal: false } : chosen;
}

/**
 * Opens a file. Resolves when a terminal editor exits, or as soon as a GUI editor has spawned.
 * Throws UsageError if the editor can't be started.
 */
export async function openInEditor(
  editor: Editor,
  path: string,
  position?: EditorPosition,
): Promise<void> {
  const args = getArguments(editor, path, position);
  const { execa } = await import('execa');
  const options = editor.inTerminal
    ? ({ stdio: 'inherit', reject: false } as const)
    : ({ stdio: 'ignore', detached: true, cleanup: false, reject: false } as const);
  const subprocess = execa(editor.command, args, options);
  if (editor.inTerminal) return assertStarted(await subprocess, editor, path);
  const child = subprocess.nodeChildProcess;
  const started = new Promise<void>((resolve) => child.once('spawn', () => resolve()));
  await Promise.race([started, subprocess.then((result) => assertStarted(result, editor, path))]);
  child.unref();
}

/**
 * Returns the command that opens a file, for another program to run. Throws UsageError if the editor
 * isn't installed, because a tmux pane would just close again without a message.
 */
export function getEditorCommand(
  editor: Editor,
  env: Environment,
  path: string,
  position?: EditorPosition,
): string[] {
  if (!createPathLookup(env)(editor.command)) assertStarted({ code: 'ENOENT' }, editor, path);
  return [editor.command, ...getArguments(editor, path, position)];
}

function getArguments(editor: Editor, path: string, position?: EditorPosition): string[] {
  const { needsDirectory, open } = lookUpEditor(editor.command);
  const workspace = needsDirectory && enclosingWorkspace(dirname(path));
  return [...editor.args, ...(workspace ? [workspace] : []), ...open(path, position)];
}

/**
 * Throws only if the editor failed to spawn. Exit codes are ignored, because how the user quits
 * isn't an error.
 */
function assertStarted(
  result: { readonly code?: string | undefined },
  editor: Editor,
  path: string,
): void {
  if (result.code === undefined) return;
  throw new UsageError(
    t("Couldn't start {editor} ({command}, {reason}): {code}.", {
      editor: editor.name,
      command: editor.command,
      reason: editor.reason,
      code: result.code,
    }),
    t('Set $EDITOR to your editor, or open {path} yourself.', { path }),
  );
}

/**
 * Parses a command such as `code --wait` or `"/opt/My Editor/run" -n`. An unquoted path with spaces
 * works if it's an executable.
 */
function parseEditorCommand(
  text: string,
  reason: string,
  canRun: (program: string) => boolean,
): Editor {
  if (canRun(text.trim())) return editor(text.trim(), [], reason);
  const [command = '', ...args] = isWindows ? splitWindowsArgs(text) : splitShellWords(text);
  return editor(command, args, reason);
}

function editor(command: string, args: readonly string[], reason: string): Editor {
  const { name, inTerminal } = lookUpEditor(command);
  return { name, command, args, reason, inTerminal };
}

/** Splits text into words like a shell, handling only quotes and backslashes. */
function splitShellWords(text: string): string[] {
  const words = text.match(/(?:"(?:\\.|[^"])*"|'[^']*'|\\.|[^\s"'\\])+/g) ?? [];
  return words.map((word) =>
    word.replace(/"((?:\\.|[^"])*)"|'([^']*)'|\\(.)/g, (_, double, single, escaped) =>
      double !== undefined ? double.replace(/\\(["\\$`])/g, '$1') : (single ?? escaped),
    ),
  );
}

/**
 * Returns a function that checks whether a command is executable, searching PATH unless it's a
 * path.
 */
function createPathLookup(env: Environment): (program: string) => boolean {
  const folders = (env.PATH ?? '').split(delimiter).filter(Boolean);
  const canRun = (path: string) =>
    (isWindows ? withExecutableExtensions(path, env) : [path]).some(isExecutable);
  return (program) =>
    basename(program) === program
      ? folders.some((dir) => canRun(join(dir, program)))
      : canRun(program);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
