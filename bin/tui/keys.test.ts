import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lineWidth, plainText } from '../../text/line.ts';
import { t } from '../../text/messages.ts';
import type { KeyBinding, Keymap } from './input/key-binding.ts';
import { footerLine, getDisabledReason, keysLabel } from './input/key-help.ts';
import { keymaps } from './keys.ts';
import type { ScreenState } from './screens/screen-state.ts';
import { screens } from './screens.ts';

/** Creates a key context for any screen, in which every property is `value` unless overridden. */
function createKeyContext(value: unknown, overrides: object = {}): object {
  return new Proxy(overrides, { get: (_, name) => Reflect.get(overrides, name) ?? value });
}

const emptyContext = createKeyContext(undefined, { nextPane: 'log' });

/** Returns a key's description from the help. */
function getDescription(mode: string, key: string): string | undefined {
  return keymaps.get(mode)?.keys.find(({ keys }) => keys.includes(key))?.description;
}

it('no key is bound twice in the same mode', () => {
  for (const [mode, keymap] of keymaps) {
    const keys = keymap.keys.flatMap((row) => row.keys);
    expect(keys, mode).toEqual([...new Set(keys)]);
  }
});

it('screens that share a mode describe its keys identically', () => {
  const formatKeymap = ({ title, keys }: Keymap<ScreenState, object>) =>
    [title, ...keys.map((row) => `${row.keys} ${row.description}`)].join('\n');
  for (const { kind, modes } of screens) {
    for (const [mode, keymap] of Object.entries(modes))
      expect(formatKeymap(keymap), `${mode} of ${kind}`).toBe(formatKeymap(keymaps.get(mode)!));
  }
});

it("Ctrl+C quits everywhere, and q quits wherever there's no text input", () => {
  for (const [mode, { onTextInput }] of keymaps) {
    expect(getDescription(mode, 'ctrl+c'), mode).toMatch(/^Quit/);
    if (!onTextInput) expect(getDescription(mode, 'q'), mode).toMatch(/^Quit/);
  }
});

it('Esc goes back from every mode except the first run', () => {
  for (const mode of keymaps.keys()) {
    if (!['first-run', 'restore', 'too-small'].includes(mode))
      expect(getDescription(mode, 'esc'), mode).toMatch(/^(Back|No)\b/);
  }
});

it('the footer always fits on one line, and drops the help and quit keys last', () => {
  for (const mode of keymaps.keys()) {
    for (const columns of [20, 40, 58, 78, 118])
      expect(lineWidth(footerLine(mode, emptyContext, columns)), mode).toBeLessThanOrEqual(columns);
  }
  expect(plainText(footerLine('lesson', emptyContext, 20))).toContain('? keys');
  expect(plainText(footerLine('lesson', emptyContext, 20))).toContain('q quit');
});

it('the footer omits disabled keys', () => {
  const footer = (solutionLock: string | null) =>
    plainText(footerLine('exercise', createKeyContext(undefined, { solutionLock }), 200));
  expect(footer('Locked.')).not.toContain('solution');
  expect(footer(null)).toContain('solution');
});

it('every reason for a disabled key is a full sentence', () => {
  const reasons = [true, false, 0, null].flatMap((value) =>
    [...keymaps.values()].flatMap(({ keys }) =>
      keys.map((key) =>
        getDisabledReason(key, createKeyContext(value, { solutionLock: 'Locked.' })),
      ),
    ),
  );
  expect(new Set(reasons).size).toBeGreaterThan(20);
  for (const reason of reasons) {
    if (reason) expect(reason).toMatch(/^[A-Z].*\.$/);
  }
});

/** A key that does the same thing on this many screens is listed once, as a shared key. */
const minScreensToShare = 4;

/** Where learners spend their time. The other screens are left to their footers and `?`. */
const mainModes = ['home', 'lesson', 'simulation', 'exercise', 'goal'];

const manualIntro = `# Keys

This page is for [learners](learning.md) who want to look up a key on one of the main screens. In the course itself, \`?\` shows all keys for the current screen. The page is generated from the keymaps by \`bin/tui/keys.test.ts\`.
`;

function formatManual(): string {
  const allRows = [...keymaps.values()].flatMap(({ keys }) => keys.map(formatRow));
  const countScreens = (row: string) => allRows.filter((other) => other === row).length;
  const sharedRows = [...new Set(allRows)]
    .filter((row) => countScreens(row) >= minScreensToShare)
    .sort((a, b) => countScreens(b) - countScreens(a));
  const screenSections = mainModes.map((mode) => {
    const { title, keys } = keymaps.get(mode)!;
    const ownRows = keys.map(formatRow).filter((row) => !sharedRows.includes(row));
    return formatSection(t(title), ownRows);
  });
  return [manualIntro, formatSection('On many screens', sharedRows), ...screenSections].join('\n');
}

function formatSection(title: string, rows: readonly string[]): string {
  return [`## ${title}`, '', '| Key | Action |', '|---|---|', ...rows, ''].join('\n');
}

function formatRow(binding: KeyBinding<ScreenState, object>): string {
  const labels = keysLabel(binding).replace(/\S+/g, '`$&`');
  return `| ${labels} | ${t(binding.description)} |`;
}

it('docs/keys.md matches the keymaps (RECORD=1 regenerates it)', () => {
  const path = join(import.meta.dirname, '../../docs/keys.md');
  const manual = formatManual();
  if (process.env.RECORD === '1') writeFileSync(path, manual);
  expect(manual).toBe(readFileSync(path, 'utf8'));
});
