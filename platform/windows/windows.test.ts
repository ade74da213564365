import { tmpdir } from 'node:os';
import { expect, it, vi } from 'vitest';
import { withPatience } from './patient-rename.ts';
import { splitWindowsWords, withEndings, withoutNpmsEditor } from './programs.ts';
import { isDeviceName, quoteWindowsWord, toAddressPath } from './windows.ts';

function failing(code: string, times: number) {
  const rename = vi.fn(() => {
    if (rename.mock.calls.length <= times) throw Object.assign(new Error(code), { code });
  });
  return rename;
}

it('a rename waits for a file that is held for a moment', () => {
  const rename = failing('EBUSY', 3);
  withPatience(rename, () => {})('a', 'b');
  expect(rename).toHaveBeenCalledTimes(4);
});

it.each([
  ['a file that stays held', 'EPERM', 'b', 9],
  ['a missing file', 'ENOENT', 'b', 1],
  ['a folder in the way', 'EPERM', tmpdir(), 1],
])('a rename gives up at %s', (_, code, to, tries) => {
  const rename = failing(code, 100);
  expect(() => withPatience(rename, () => {})('a', to)).toThrow(code);
  expect(rename).toHaveBeenCalledTimes(tries);
});

it('an editor is named as on Windows', () => {
  expect(splitWindowsWords('"C:\\My Tools\\ed.exe" C:\\x -n')).toEqual([
    'C:\\My Tools\\ed.exe',
    'C:\\x',
    '-n',
  ]);
  expect(withEndings('code', { PATHEXT: '.EXE;.CMD' })).toEqual(['code', 'code.EXE', 'code.CMD']);
});

it("npm's Notepad is no choice of the learner", () => {
  const npm = { npm_command: 'exec', SystemRoot: 'C:\\Windows', Path: 'C:\\bin' };
  expect(withoutNpmsEditor({ ...npm, EDITOR: 'C:\\Windows\\notepad.exe' })).toMatchObject({
    EDITOR: undefined,
    PATH: 'C:\\bin',
  });
  expect(withoutNpmsEditor({ ...npm, EDITOR: 'code' }).EDITOR).toBe('code');
});

it('paths are written for a command line and for a link', () => {
  expect(['C:\\a', 'C:\\a b'].map(quoteWindowsWord)).toEqual(['C:\\a', '"C:\\a b"']);
  expect(toAddressPath('C:\\a\\b.ts')).toBe('/C:/a/b.ts');
});

it('names of devices are known', () => {
  expect(['Con', 'nul.x', 'com1', 'conny'].map(isDeviceName)).toEqual([true, true, true, false]);
});
