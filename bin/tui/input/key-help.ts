import { clickable, type Line, lineWidth, span } from '../../../text/index.ts';
import { t } from '../../../text/messages.ts';
import { keymaps } from '../keys.ts';
import type { ScreenState } from '../screens/screen-state.ts';
import type { FooterHint, KeyBinding } from './key-binding.ts';
import type { Mode } from './key-context.ts';

type AnyBinding = KeyBinding<ScreenState, object>;

const displayNames: Readonly<Record<string, string>> = {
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

/** Formats a key name for display, such as `Enter`, `Ctrl+C` or `j`. */
export function keyLabel(key: string): string {
  if (key.startsWith('ctrl+')) return `Ctrl+${key.slice(5).toUpperCase()}`;
  return displayNames[key] ?? key;
}

/** Formats all keys of a binding. Digits are shown as a range. */
export function keysLabel({ keys }: AnyBinding): string {
  if (keys.every((key) => /\d/.test(key))) {
    const digits = keys.toSorted();
    return `${digits[0]}-${digits.at(-1)}`;
  }
  return keys.map(keyLabel).join(' ');
}

/** Returns the reason why a binding is disabled, or null if it's enabled. */
export function getDisabledReason<State, KeyContext>(
  key: KeyBinding<State, KeyContext>,
  keyContext: KeyContext,
): string | null {
  const reason = key.disabledReason?.(keyContext);
  return reason ? t(reason) : null;
}

/** Renders the footer, which lists the currently enabled keys. */
export function footerLine(mode: Mode, keyContext: object, columns: number): Line {
  return renderFooter(footerBindings(mode, keyContext, columns));
}

/** A binding in the footer, with its label. */
interface FooterEntry {
  readonly binding: AnyBinding;
  readonly footer: FooterHint & { readonly keys: string };
}

/**
 * Returns the enabled bindings for the footer, dropping the least important ones until they fit.
 */
export function footerBindings(mode: Mode, keyContext: object, columns: number): FooterEntry[] {
  let entries = keymaps.get(mode)!.keys.flatMap((key) => toFooterEntries(key, keyContext));
  while (entries.length > 1 && lineWidth(renderFooter(entries)) > columns) {
    const lowestPriorityRank = Math.max(...entries.map(({ footer }) => footer.rank));
    entries = entries.filter(
      (entry) => entry !== entries.findLast(({ footer }) => footer.rank === lowestPriorityRank),
    );
  }
  return entries;
}

/**
 * Returns the binding's footer entry, if any. A pair of keys is shown as long as either one is
 * enabled.
 */
function toFooterEntries(binding: AnyBinding, keyContext: object): FooterEntry[] {
  const { footer, pairedWith } = binding;
  const bindings = pairedWith ? [pairedWith, binding] : [binding];
  if (bindings.every((key) => getDisabledReason(key, keyContext))) return [];
  const hint = typeof footer === 'function' ? footer(keyContext) : footer;
  const keys = footerKeys(binding).map(keyLabel).join('');
  return hint ? [{ binding, footer: { ...hint, label: t(hint.label), keys } }] : [];
}

/** Returns the keys that the footer shows for a binding. */
function footerKeys({ pairedWith, keys }: AnyBinding): string[] {
  return pairedWith ? [pairedWith.keys[0]!, keys[0]!] : [keys[0]!];
}

function renderFooter(entries: readonly FooterEntry[]): Line {
  return entries.flatMap((entry, index) => [span(index > 0 ? '  ' : ''), ...renderEntry(entry)]);
}

function renderEntry({ binding, footer }: FooterEntry): Line {
  const label = span(` ${footer.label}`, 'muted');
  if (footer.range) return [span(footer.range, 'key'), label];
  return [
    ...footerKeys(binding).flatMap((key) => clickable([span(keyLabel(key), 'key')], { key })),
    ...clickable([label], { key: binding.keys[0] }),
  ];
}
