import { accessSync, constants, statSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import {
  isWindows,
  splitWindowsWords,
  UsageError,
  windowsAdvice,
  withEndings,
} from '../platform/index.ts';
import { type EditorPlace, lookUpEditor } from './known-editors.ts';

/** The editor that opens the learner's files. */
export interface Editor {
  /** As a person knows it: `Vim`, `VS Code`. */
  readonly name: string;
  /** The program, then what always stands behind it: `code`, `--wait`. */
  readonly command: string;
  readonly args: readonly string[];
  /** Why this one: `from $EDITOR`. */
  readonly why: string;
  /** Does it need the terminal for itself while it runs? */
  readonly inTerminal: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** Tried in this order when nothing else says which; nano says how to leave it. */
const common = ['nano', 'vim', 'vi', 'nvim', 'micro', 'hx', 'emacs'];

/**
 * Chooses the editor: $VISUAL, $EDITOR, VS Code from a terminal inside of it, else a common one.
 * Throws UsageError when there is none; `path` is then said, so that it can be opened by hand.
 */
export function chooseEditor(env: Environment, path?: string, isThere = programOn(env)): Editor {
  for (const variable of ['VISUAL', 'EDITOR'] as const)
    if (env[variable]?.trim())
      return noticeWindow(editorFrom(env[variable], `from $${variable}`, isThere), env);
  const around = isInVsCode(env) && nameAround(env).find(isThere);
  if (around) return editor(around, [], 'this is its integrated terminal');
  // That it is installed does not say that it is used: it comes last.
  const found = [...common, 'code', ...(isWindows ? ['notepad'] : [])].find(isThere);
  if (found) return editor(found, [], 'found on PATH');
  throw new UsageError(
    path ? `Couldn't find an editor to open ${path}.` : "Couldn't find an editor.",
    isWindows
      ? windowsAdvice.editor
      : 'Set your editor with export EDITOR=nano (or vim, "code --wait", ...), or open the file yourself.',
  );
}

/** VS Code sets both for its own terminal, the second one also on a machine that it is connected to. */
function isInVsCode(env: Environment): boolean {
  return env.TERM_PROGRAM === 'vscode' || Boolean(env.VSCODE_IPC_HOOK_CLI);
}

/** Cursor and Windsurf are made from VS Code, and their terminals look like its own but for the paths in this variable. */
function nameAround({ VSCODE_GIT_ASKPASS_NODE: node = '' }: Environment): string[] {
  const own = ['cursor', 'windsurf'].filter((name) => node.toLowerCase().includes(name));
  return [...own, 'code'];
}

/** Emacs has a window of its own where there is a desktop, unless it is told to stay in the terminal. */
function noticeWindow(chosen: Editor, env: Environment): Editor {
  const hasDesktop = Boolean(env.DISPLAY || env.WAYLAND_DISPLAY);
  const staysHere = chosen.args.some((arg) => /^(?:-nw|-t|-tty|--no-window-system)$/.test(arg));
  const isWindow = /(?:^|\/)emacs$/.test(chosen.command) && hasDesktop && !staysHere;
  return isWindow ? { ...chosen, inTerminal: false } : chosen;
}

/**
 * Opens a file. Resolves when a terminal editor was left, or when a window was told to open it.
 * Throws UsageError when the editor cannot be started.
 */
export async function openInEditor(
  editor: Editor,
  path: string,
  place?: EditorPlace,
): Promise<void> {
  const args = [...editor.args, ...lookUpEditor(editor.command).open(path, place)];
  const { execa } = await import('execa');
  const options = editor.inTerminal
    ? ({ stdio: 'inherit', reject: false } as const)
    : ({ stdio: 'ignore', detached: true, cleanup: false, reject: false } as const);
  const running = execa(editor.command, args, options);
  if (editor.inTerminal) return checkStarted(await running, editor, path);
  const started = new Promise<void>((resolve) => running.once('spawn', () => resolve()));
  await Promise.race([started, running.then((result) => checkStarted(result, editor, path))]);
  running.unref();
}

/** How a person leaves an editor is no error, so exit codes do not count; that it never ran does. */
function checkStarted(
  result: { readonly code?: string | undefined },
  editor: Editor,
  path: string,
): void {
  if (result.code === undefined) return;
  throw new UsageError(
    `Couldn't start ${editor.name} (${editor.command}, ${editor.why}): ${result.code}.`,
    `Set $EDITOR to your editor, or open ${path} yourself.`,
  );
}

/** `code --wait`, `"/opt/My Editor/run" -n`; a path with blanks works without quotes when it is a program. */
function editorFrom(text: string, why: string, isThere: (program: string) => boolean): Editor {
  if (isThere(text.trim())) return editor(text.trim(), [], why);
  const [command = '', ...args] = isWindows ? splitWindowsWords(text) : wordsOf(text);
  return editor(command, args, why);
}

function editor(command: string, args: readonly string[], why: string): Editor {
  const { name, inTerminal } = lookUpEditor(command);
  return { name, command, args, why, inTerminal };
}

/** As a shell would cut it, quotes and backslashes understood, nothing else. */
function wordsOf(text: string): string[] {
  const words = text.match(/(?:"(?:\\.|[^"])*"|'[^']*'|\\.|[^\s"'\\])+/g) ?? [];
  return words.map((word) =>
    word.replace(/"((?:\\.|[^"])*)"|'([^']*)'|\\(.)/g, (_, double, single, escaped) =>
      double !== undefined ? double.replace(/\\(["\\$`])/g, '$1') : (single ?? escaped),
    ),
  );
}

/** Tells whether a program can be run, looking along PATH unless it is a path itself. */
function programOn(env: Environment): (program: string) => boolean {
  const folders = (env.PATH ?? '').split(delimiter).filter(Boolean);
  const isThere = (path: string) => (isWindows ? withEndings(path, env) : [path]).some(isProgram);
  return (program) =>
    basename(program) === program
      ? folders.some((dir) => isThere(join(dir, program)))
      : isThere(program);
}

function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
