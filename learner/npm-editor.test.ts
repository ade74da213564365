import { expect, it } from 'vitest';
import { restoreEditor } from './npm-editor.ts';

const processes: Record<number, { env: Record<string, string>; parent: number }> = {
  3: { env: { npm_command: 'exec', EDITOR: 'vi' }, parent: 2 },
  2: { env: { EDITOR: 'nano' }, parent: 1 },
  5: { env: {}, parent: 1 },
};
const readProcess = (id: number) => {
  const found = processes[id];
  if (!found) throw new Error('no such process');
  return found;
};
const editorOf = (env: Record<string, string>, parent: number) =>
  restoreEditor(env, parent, readProcess).EDITOR;

it("replaces npm's default vi with the parent shell's EDITOR, or unsets it if there is none", () => {
  const fromNpm = { npm_command: 'exec', EDITOR: 'vi' };
  expect(editorOf(fromNpm, 3)).toBe('nano');
  expect(editorOf(fromNpm, 5)).toBeUndefined();
  expect(editorOf(fromNpm, 9)).toBeUndefined();
});

it('keeps an editor that the user chose', () => {
  expect(editorOf({ EDITOR: 'vi' }, 3)).toBe('vi');
  expect(editorOf({ npm_command: 'exec', EDITOR: 'hx' }, 3)).toBe('hx');
});
