import { chmodSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { UsageError } from '../platform/usage-error.ts';
import { chooseEditor, openInEditor } from './editor.ts';
import { createTempDir, createTestWorkspace, write } from './testing/temporary-course.ts';

const has =
  (...programs: string[]) =>
  (program: string) =>
    programs.includes(program);
const choose = (env: Record<string, string>, ...programs: string[]) => {
  const { command, args, reason, inTerminal } = chooseEditor(env, 'a.ts', has(...programs));
  return [[command, ...args], reason, inTerminal];
};

describe('choosing an editor', () => {
  it('prefers $VISUAL to $EDITOR', () => {
    const both = { VISUAL: 'nvim', EDITOR: 'nano' };
    expect(choose(both, 'code')).toEqual([['nvim'], 'from $VISUAL', true]);
    expect(choose({ VISUAL: ' ', EDITOR: 'nano' })).toEqual([['nano'], 'from $EDITOR', true]);
  });

  it.each([
    ['code --wait', ['code', '--wait'], false],
    ['"/opt/My Editor/run" -n', ['/opt/My Editor/run', '-n'], true],
    ["'/opt/My Editor/subl' -n", ['/opt/My Editor/subl', '-n'], false],
    ['/opt/My\\ Editor/vim', ['/opt/My Editor/vim'], true],
    ['/usr/bin/emacs -nw', ['/usr/bin/emacs', '-nw'], true],
    ['unheard-of', ['unheard-of'], true],
    ['env "A=b \\"c\\"" vim', ['env', 'A=b "c"', 'vim'], true],
  ])('parses %s', (text, command, inTerminal) => {
    expect(choose({ EDITOR: text })).toEqual([command, 'from $EDITOR', inTerminal]);
  });

  it('treats GoLand, and Emacs on a desktop, as GUI editors', () => {
    expect(choose({ EDITOR: 'goland' })[2]).toBe(false);
    const desktop = { DISPLAY: ':0' };
    expect(choose({ ...desktop, EDITOR: 'emacs' })[2]).toBe(false);
    expect(choose({ ...desktop, EDITOR: 'emacs -nw' })[2]).toBe(true);
    expect(choose({ EDITOR: 'emacs' })[2]).toBe(true);
  });

  it('picks Cursor in its terminal, even though it identifies as VS Code', () => {
    const integratedTerminal = {
      TERM_PROGRAM: 'vscode',
      VSCODE_GIT_ASKPASS_NODE: '/Applications/Cursor.app/Contents/MacOS/Cursor',
    };
    expect(choose(integratedTerminal, 'code', 'cursor')[0]).toEqual(['cursor']);
    expect(choose(integratedTerminal, 'code')[0]).toEqual(['code']);
  });

  it('accepts an unquoted path with spaces', () => {
    const path = '/opt/My Editor/run';
    expect(choose({ EDITOR: path }, path)).toEqual([[path], 'from $EDITOR', true]);
  });

  it('picks VS Code in its own terminal, and elsewhere only if no common editor is installed', () => {
    const integratedTerminal = { TERM_PROGRAM: 'vscode' };
    expect(choose(integratedTerminal, 'code', 'vim')).toEqual([
      ['code'],
      'this is its integrated terminal',
      false,
    ]);
    const remote = { VSCODE_IPC_HOOK_CLI: '/run/user/1000/vscode-ipc.sock' };
    expect(choose(remote, 'code', 'vim')[0]).toEqual(['code']);
    expect(choose({}, 'code', 'vim')).toEqual([['vim'], 'found on PATH', true]);
    expect(choose({}, 'code')).toEqual([['code'], 'found on PATH', false]);
    expect(choose(integratedTerminal, 'vi', 'vim')).toEqual([['vim'], 'found on PATH', true]);
    expect(choose({}, 'vi')).toEqual([['vi'], 'found on PATH', true]);
  });

  it("throws an error that includes the file's path if there is no editor", () => {
    const chooseWithoutEditors = () => chooseEditor({}, '/c/etcd/mvcc-store.ts', has());
    expect(chooseWithoutEditors).toThrow(
      /Couldn't find an editor to open \/c\/etcd\/mvcc-store\.ts\./,
    );
    expect(chooseWithoutEditors).toThrow(UsageError);
  });

  it('searches PATH for an executable', () => {
    const dir = createTempDir();
    write(join(dir, 'vim'), 'not a program');
    write(join(dir, 'vi'), '#!/bin/sh\n');
    chmodSync(join(dir, 'vi'), 0o755);
    expect(chooseEditor({ PATH: dir }).command).toBe('vi');
  });
});

describe('opening a file', () => {
  /** Creates a fake editor that records its arguments in a file. */
  function writeFakeEditor(name: string, extraScript = ''): { command: string; written: string } {
    const dir = createTempDir();
    const command = join(dir, name);
    const argsFile = join(dir, 'arguments');
    write(command, `#!/bin/sh\nprintf '%s|' "$@" > "${argsFile}"\n${extraScript}\n`);
    chmodSync(command, 0o755);
    return { command, written: argsFile };
  }

  const quotePath = (path: string) => `"${path}"`;

  it('opens a terminal editor at the line and waits for it to exit', async () => {
    const { command, written: argsFile } = writeFakeEditor('vim');
    const editor = chooseEditor({ EDITOR: `${quotePath(command)} -n` });
    await openInEditor(editor, '/c/a b.ts', { line: 12, column: 3 });
    expect(readFileSync(argsFile, 'utf8')).toBe('-n|+call cursor(12,3)|/c/a b.ts|');
  });

  it("ignores the editor's exit code", async () => {
    const { command } = writeFakeEditor('vim', 'exit 3');
    await openInEditor(chooseEditor({ EDITOR: quotePath(command) }), '/c/a.ts');
  });

  it('does not wait for a GUI editor to close', async () => {
    const { command, written: argsFile } = writeFakeEditor(
      'code',
      'mkfifo "$0.open" && read line < "$0.open"',
    );
    const editor = chooseEditor({ EDITOR: quotePath(command) });
    await openInEditor(editor, '/c/a.ts', { line: 5 });
    await expect.poll(() => existsSync(`${command}.open`)).toBe(true);
    expect(readFileSync(argsFile, 'utf8')).toBe('--goto|/c/a.ts:5:1|');
    writeFileSync(`${command}.open`, 'now it is closed\n');
  });

  it('gives VS Code the workspace too, because only then do its settings apply', async () => {
    const { command, written } = writeFakeEditor('code', 'touch "$0.done"');
    const { dir } = createTestWorkspace().workspace;
    await openInEditor(chooseEditor({ EDITOR: quotePath(command) }), join(dir, 'etcd/a.ts'));
    await expect.poll(() => existsSync(`${command}.done`)).toBe(true);
    expect(readFileSync(written, 'utf8')).toBe(`${dir}|${join(dir, 'etcd/a.ts')}|`);
  });

  it.each(['no-such-vim', 'code'])('throws if %s cannot be started', async (name) => {
    const editor = chooseEditor({ EDITOR: join(createTempDir(), name).replaceAll(' ', '\\ ') });
    await expect(openInEditor(editor, '/c/a.ts')).rejects.toThrow(/Couldn't start .*: ENOENT/);
  });
});
