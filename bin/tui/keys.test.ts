import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lineWidth, plainText } from '../../text/line.ts';
import type { Keymap } from './input/key-binding.ts';
import { footerLine, getDisabledReason, keysAsMarkdown } from './input/key-help.ts';
import { keyTables } from './keys.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { screens } from './screens.ts';

/** Facts of any screen: each is `value`, but for those that are given. */
function factsWith(value: unknown, given: object = {}): object {
  return new Proxy(given, { get: (_, name) => Reflect.get(given, name) ?? value });
}

const noFacts = factsWith(undefined);

/** What a key does, as the help says it. */
function doesOf(mode: string, key: string): string | undefined {
  return keyTables.get(mode)?.keys.find(({ keys }) => keys.includes(key))?.description;
}

it('a key means one thing in each mode', () => {
  for (const [mode, table] of keyTables) {
    const keys = table.keys.flatMap((row) => row.keys);
    expect(keys, mode).toEqual([...new Set(keys)]);
  }
});

it('screens with a mode of the same name say the same about its keys', () => {
  const textOf = ({ title, keys }: Keymap<ScreenState, object>) =>
    [title, ...keys.map((row) => `${row.keys} ${row.description}`)].join('\n');
  for (const { kind, modes } of screens)
    for (const [mode, table] of Object.entries(modes))
      expect(textOf(table), `${mode} of ${kind}`).toBe(textOf(keyTables.get(mode)!));
});

it('Ctrl+C quits everywhere, and q wherever no letters are typed', () => {
  for (const [mode, { onTextInput }] of keyTables) {
    expect(doesOf(mode, 'ctrl+c'), mode).toMatch(/^Quit/);
    if (!onTextInput) expect(doesOf(mode, 'q'), mode).toMatch(/^Quit/);
  }
});

it('Esc leaves every state but the first start', () => {
  for (const mode of keyTables.keys())
    if (mode !== 'first-run' && mode !== 'too-small')
      expect(doesOf(mode, 'esc'), mode).toMatch(/^(Back|No)\b/);
});

it('the footer never grows over its line, and keeps the way out longest', () => {
  for (const mode of keyTables.keys())
    for (const columns of [20, 40, 58, 78, 118])
      expect(lineWidth(footerLine(mode, noFacts, columns)), mode).toBeLessThanOrEqual(columns);
  expect(plainText(footerLine('lesson', noFacts, 20))).toContain('? keys');
  expect(plainText(footerLine('lesson', noFacts, 20))).toContain('q quit');
});

it('a key that cannot work is not in the footer', () => {
  const footer = (passed: boolean) =>
    plainText(footerLine('exercise', factsWith(undefined, { passed }), 200));
  expect(footer(false)).not.toContain('solution');
  expect(footer(true)).toContain('solution');
});

it('every reason is a sentence', () => {
  const reasons = [true, false, 0, null].flatMap((value) =>
    [...keyTables.values()].flatMap(({ keys }) =>
      keys.map((key) => getDisabledReason(key, factsWith(value))),
    ),
  );
  expect(new Set(reasons).size).toBeGreaterThan(20);
  for (const reason of reasons) if (reason) expect(reason).toMatch(/^[A-Z].*\.$/);
});

it('the docs are made from the same tables, and are current (RECORD=1 writes them)', () => {
  const path = join(import.meta.dirname, '../../docs/keys.md');
  const docs = `# Keys\n\nIn the terminal UI, \`?\` shows the keys of the screen. This page is generated from \`bin/tui/keys.ts\`.\n\n${keysAsMarkdown()}`;
  if (process.env.RECORD === '1') writeFileSync(path, docs);
  expect(docs).toBe(readFileSync(path, 'utf8'));
});
