import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { splitWindowsArgs, withExecutableExtensions, withoutNpmDefaultEditor } from './programs.ts';
import { withRenameRetries } from './retry-rename.ts';
import { isDeviceName, quoteWindowsArg, toUrlPath } from './windows.ts';

function createFailingRename(code: string, times: number) {
  const rename = vi.fn(() => {
    if (rename.mock.calls.length <= times) throw Object.assign(new Error(code), { code });
  });
  return rename;
}

it('retries a rename while the file is briefly locked', () => {
  const rename = createFailingRename('EBUSY', 3);
  withRenameRetries(rename, () => {})('a', 'b');
  expect(rename).toHaveBeenCalledTimes(4);
});

it.each([
  ['a file that stays locked', 'EPERM', 'b', 9],
  ['a missing file', 'ENOENT', 'b', 1],
  ['a target that is a directory', 'EPERM', tmpdir(), 1],
])('gives up renaming for %s', (_, code, to, attempts) => {
  const rename = createFailingRename(code, 100);
  expect(() => withRenameRetries(rename, () => {})('a', to)).toThrow(code);
  expect(rename).toHaveBeenCalledTimes(attempts);
});

it('parses and resolves editor commands the Windows way', () => {
  expect(splitWindowsArgs('"C:\\My Tools\\ed.exe" C:\\x -n')).toEqual([
    'C:\\My Tools\\ed.exe',
    'C:\\x',
    '-n',
  ]);
  expect(withExecutableExtensions('code', { PATHEXT: '.EXE;.CMD' })).toEqual([
    'code',
    'code.EXE',
    'code.CMD',
  ]);
});

it('ignores the Notepad that npm sets as the default editor', () => {
  const npm = { npm_command: 'exec', SystemRoot: 'C:\\Windows', Path: 'C:\\bin' };
  expect(withoutNpmDefaultEditor({ ...npm, EDITOR: 'C:\\Windows\\notepad.exe' })).toMatchObject({
    EDITOR: undefined,
    PATH: 'C:\\bin',
  });
  expect(withoutNpmDefaultEditor({ ...npm, EDITOR: 'code' }).EDITOR).toBe('code');
});

it('formats paths for command lines and URLs', () => {
  expect(['C:\\a', 'C:\\a b'].map(quoteWindowsArg)).toEqual(['C:\\a', '"C:\\a b"']);
  expect(toUrlPath('C:\\a\\b.ts')).toBe('/C:/a/b.ts');
});

it('recognizes reserved device names', () => {
  expect(['Con', 'nul.x', 'com1', 'conny'].map(isDeviceName)).toEqual([true, true, true, false]);
});
