/** A position in a file. Lines and columns are 1-based. */
export interface EditorPosition {
  readonly line: number;
  readonly column?: number;
}

/** Describes how to launch an editor. */
export interface KnownEditor {
  /** The display name. */
  readonly name: string;
  /** Whether it takes over the terminal while it runs. */
  readonly inTerminal: boolean;
  /** Whether it only applies a workspace's settings if it's given that directory too. */
  readonly needsDirectory?: true;
  /** Returns the arguments that open a file, at `position` if the editor supports that. */
  open(path: string, position?: EditorPosition): string[];
}

/**
 * Editors by executable name. The arguments come from each editor's man page or CLI documentation.
 */
const editors: Readonly<Record<string, KnownEditor>> = {
  nano: terminalEditor('nano', (path, { line, column }) => [`+${line},${column}`, path]),
  vim: terminalEditor('Vim', vimCursorArgs),
  nvim: terminalEditor('Neovim', vimCursorArgs),
  vi: terminalEditor('vi', plusLineArgs),
  // Debian's names. vim.tiny has no functions, so it can't jump to a column.
  'vim.basic': terminalEditor('Vim', vimCursorArgs),
  'vim.nox': terminalEditor('Vim', vimCursorArgs),
  'vim.gtk3': terminalEditor('Vim', vimCursorArgs),
  'vim.tiny': terminalEditor('Vim', plusLineArgs),
  editor: terminalEditor('editor', plusLineArgs),
  'sensible-editor': terminalEditor('sensible-editor', plusLineArgs),
  pico: terminalEditor('pico', plusLineArgs),
  mcedit: terminalEditor('mcedit', plusLineArgs),
  emacs: terminalEditor('Emacs', plusLineColumnArgs),
  emacsclient: terminalEditor('Emacs', plusLineColumnArgs),
  micro: terminalEditor('micro', plusLineColumnArgs),
  hx: terminalEditor('Helix', pathSuffixArgs),
  helix: terminalEditor('Helix', pathSuffixArgs),
  kak: terminalEditor('Kakoune', plusLineColumnArgs),
  joe: terminalEditor('joe', plusLineArgs),
  code: projectEditor('VS Code', gotoArgs),
  'code-insiders': projectEditor('VS Code Insiders', gotoArgs),
  codium: projectEditor('VSCodium', gotoArgs),
  cursor: projectEditor('Cursor', gotoArgs),
  windsurf: projectEditor('Windsurf', gotoArgs),
  subl: guiEditor('Sublime Text', pathSuffixArgs),
  zed: projectEditor('Zed', pathSuffixArgs),
  gvim: guiEditor('gVim', vimCursorArgs),
  mvim: guiEditor('MacVim', vimCursorArgs),
  idea: guiEditor('IntelliJ IDEA', lineFlagArgs),
  webstorm: guiEditor('WebStorm', lineFlagArgs),
  goland: guiEditor('GoLand', lineFlagArgs),
  pycharm: guiEditor('PyCharm', lineFlagArgs),
  phpstorm: guiEditor('PhpStorm', lineFlagArgs),
  rider: guiEditor('Rider', lineFlagArgs),
  clion: guiEditor('CLion', lineFlagArgs),
  kate: guiEditor('Kate', lineFlagArgs),
  gedit: guiEditor('gedit', plusLineColumnArgs),
  notepad: guiEditor('Notepad', (path) => [path]),
};

/**
 * Looks up an editor by its path or name. An unknown editor is assumed to run in the terminal and
 * is passed only the file.
 */
export function lookUpEditor(program: string): KnownEditor {
  const name = program.replace(/^.*[\\/]/, '').replace(/\.(exe|cmd)$/i, '');
  if (Object.hasOwn(editors, name)) return editors[name]!;
  return { name, inTerminal: true, open: (path) => [path] };
}

type ArgsBuilder = (path: string, position: Required<EditorPosition>) => string[];

function terminalEditor(name: string, buildArgs: ArgsBuilder): KnownEditor {
  return { name, inTerminal: true, open: createOpener(buildArgs) };
}

function guiEditor(name: string, buildArgs: ArgsBuilder): KnownEditor {
  return { name, inTerminal: false, open: createOpener(buildArgs) };
}

function projectEditor(name: string, buildArgs: ArgsBuilder): KnownEditor {
  return { ...guiEditor(name, buildArgs), needsDirectory: true };
}

function createOpener(buildArgs: ArgsBuilder): KnownEditor['open'] {
  return (path, position) => (position ? buildArgs(path, { column: 1, ...position }) : [path]);
}

function plusLineArgs(path: string, { line }: EditorPosition): string[] {
  return [`+${line}`, path];
}

function vimCursorArgs(path: string, { line, column }: Required<EditorPosition>): string[] {
  return [`+call cursor(${line},${column})`, path];
}

function plusLineColumnArgs(path: string, { line, column }: Required<EditorPosition>): string[] {
  return [`+${line}:${column}`, path];
}

function pathSuffixArgs(path: string, { line, column }: Required<EditorPosition>): string[] {
  return [`${path}:${line}:${column}`];
}

function gotoArgs(path: string, position: Required<EditorPosition>): string[] {
  return ['--goto', ...pathSuffixArgs(path, position)];
}

function lineFlagArgs(path: string, { line, column }: Required<EditorPosition>): string[] {
  return ['--line', String(line), '--column', String(column), path];
}
