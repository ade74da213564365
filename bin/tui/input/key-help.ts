import { clickable, type Line, lineWidth, span } from '../../../text/index.ts';
import { keyTables } from '../keys.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { Footer, Key, KeyTable } from './key.ts';
import type { Mode } from './key-facts.ts';

type AnyKey = Key<ScreenState, object>;
type AnyKeyTable = KeyTable<ScreenState, object>;

const symbols: Readonly<Record<string, string>> = {
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
  pageup: 'PgUp',
  pagedown: 'PgDn',
  home: 'Home',
  end: 'End',
  enter: 'Enter',
  esc: 'Esc',
  tab: 'Tab',
  'shift+tab': 'Shift+Tab',
  space: 'Space',
};

/** A key as people write it: `Enter`, `Ctrl+C`, `j`. */
export function keyLabel(key: string): string {
  if (key.startsWith('ctrl+')) return `Ctrl+${key.slice(5).toUpperCase()}`;
  return symbols[key] ?? key;
}

/** All that do the same, digits as a range. */
export function keysLabel({ keys }: AnyKey): string {
  return labelsOf(keys).join(' ');
}

function labelsOf(keys: readonly string[]): string[] {
  if (keys.every((key) => /\d/.test(key))) return [`${keys[0]}-${keys.at(-1)}`];
  return keys.map(keyLabel);
}

/** Why the key cannot work now; null when it can. */
export function blockReason<State, Facts>(
  key: Key<State, Facts>,
  facts: Facts,
  noShell?: string,
): string | null {
  return (key.needsShell && noShell) || key.blocked?.(facts) || null;
}

/** The keys that work now, as one line. */
export function footerLine(mode: Mode, facts: object, columns: number, noShell?: string): Line {
  return footerOf(footerBindings(mode, facts, columns, noShell));
}

/** A key in the footer, and what the footer says about it. */
interface Shown {
  readonly binding: AnyKey;
  readonly footer: Footer & { readonly keys: string };
}

/** The keys in the footer: those that work now, the least important left out where the line is too short. */
export function footerBindings(
  mode: Mode,
  facts: object,
  columns: number,
  noShell?: string,
): Shown[] {
  let shown = keyTables.get(mode)!.keys.flatMap((key) => showKey(key, facts, noShell));
  while (shown.length > 1 && lineWidth(footerOf(shown)) > columns) {
    const least = Math.max(...shown.map(({ footer }) => footer.rank));
    shown = shown.filter((row) => row !== shown.findLast(({ footer }) => footer.rank === least));
  }
  return shown;
}

/** Two keys that are shown together stay as long as one of them works. */
function showKey(binding: AnyKey, facts: object, noShell?: string): Shown[] {
  const { footer, twin } = binding;
  const named = twin ? [twin, binding] : [binding];
  if (named.every((key) => blockReason(key, facts, noShell))) return [];
  const said = typeof footer === 'function' ? footer(facts) : footer;
  const keys = namesOf(binding).map(keyLabel).join('');
  return said ? [{ binding, footer: { ...said, keys } }] : [];
}

/** The keys that the footer names for a binding. */
function namesOf({ twin, keys }: AnyKey): string[] {
  return twin ? [twin.keys[0]!, keys[0]!] : [keys[0]!];
}

function footerOf(shown: readonly Shown[]): Line {
  return shown.flatMap(({ binding, footer }, index) => [
    span(index > 0 ? '  ' : ''),
    ...namesOf(binding).flatMap((key) => clickable([span(keyLabel(key), 'key')], { key })),
    ...clickable([span(` ${footer.word}`, 'muted')], { key: binding.keys[0] }),
  ]);
}

/** All tables as Markdown, for the docs. */
export function keysAsMarkdown(): string {
  return [...keyTables.values()].map(tableAsMarkdown).join('\n');
}

function tableAsMarkdown({ title, keys }: AnyKeyTable): string {
  const rows = keys.map((key) => {
    const labels = labelsOf(key.keys).map((label) => `\`${label}\``);
    return `| ${labels.join(' ')} | ${key.does} |`;
  });
  return [`## ${title}`, '', '| Key | Action |', '|---|---|', ...rows, ''].join('\n');
}
