import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { chooseEditor, getEditorCommand } from '../../../learner/editor.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { createTempDir } from '../../support/create-temp-dir.ts';
import { nightly } from '../../support/nightly.ts';
import { hasPrograms } from '../../support/test-images.ts';
import { hasTmux, openTerminal } from '../../support/tmux.ts';

const viKeys = ['i', '@', 'Escape', ':w', 'Enter'];
const atColumn = 'thi@rd';
const atLineStart = '@third';

/** The keys that type an @ and save, and what the third line then says. */
const editors: [program: string, keys: string[], line: string][] = [
  ['nano', ['@', 'C-o', 'Enter'], atColumn],
  ['vim', viKeys, atColumn],
  ['vim.tiny', viKeys, atLineStart],
  ['nvim', viKeys, atColumn],
  ['emacs', ['@', 'C-x', 'C-s'], atColumn],
  ['micro', ['@', 'C-s'], atColumn],
  ['hx', viKeys, atColumn],
  ['kak', viKeys, atColumn],
  ['joe', ['@', 'C-k', 'x'], atLineStart],
  ['mcedit', ['@', 'F2', 'Enter'], atLineStart],
];

for (const [program, keys, line] of editors) {
  it(`opens ${program} with the cursor at a position`, nightly, async ({ skip }) => {
    if (!hasTmux() || !hasPrograms(program)) skip();
    const home = createTempDir('my editor-');
    const path = join(home, 'warm-up.ts');
    writeFileSync(path, 'first\nsecond\nthird\nfourth\n');
    const env = { PATH: process.env.PATH, EDITOR: program };
    const command = getEditorCommand(chooseEditor(env), env, path, { line: 3, column: 4 });
    const terminal = openTerminal(
      100,
      30,
      home,
      ['env', `HOME=${home}`, ...command].map(quoteShellArg).join(' '),
    );
    onTestFinished(() => terminal.close());
    await terminal.waitFor('fourth');
    for (const key of keys) terminal.send(key);
    await expect.poll(() => readFileSync(path, 'utf8')).toBe(`first\nsecond\n${line}\nfourth\n`);
  });
}
