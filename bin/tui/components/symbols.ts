import type { TextStyle } from '../../../text/index.ts';
import { type Line, type Span, span } from '../../../text/index.ts';
import { msg, t } from '../../../text/messages.ts';
import type { ItemStatus } from '../session/screen-context.ts';

interface SymbolInfo {
  readonly symbol: string;
  readonly style: TextStyle;
  readonly description: string;
}

const statusLabels: Readonly<Record<ItemStatus, string>> = {
  open: msg('status::to do'),
  started: msg('status::started'),
  done: msg('status::done'),
};

/** Returns a status as text, for the legend and for screen readers. */
export function statusLabel(status: ItemStatus): string {
  return t(statusLabels[status]);
}

/**
 * The symbol for each status of a lesson, exercise or goal. They're distinguishable without color.
 */
const symbolsByStatus: Readonly<Record<ItemStatus, SymbolInfo>> = {
  open: {
    symbol: '○',
    style: 'muted',
    description: msg('not started; test group not implemented yet'),
  },
  started: {
    symbol: '◐',
    style: 'partial',
    description: msg('in progress; exercise with partial credit'),
  },
  done: {
    symbol: '●',
    style: 'pass',
    description: msg('lesson read, exercise passed, goal reached'),
  },
};

export function statusSymbol(status: ItemStatus): Span {
  const { symbol, style } = symbolsByStatus[status];
  return span(symbol, style);
}

/** A one-line legend for the item status symbols. */
export function statusLegend(): Line {
  return Object.entries(symbolsByStatus).flatMap(([status, { symbol, style }], index) => [
    span(index > 0 ? '  ' : ''),
    span(symbol, style),
    span(` ${statusLabel(status as ItemStatus)}`, 'muted'),
  ]);
}

/** Marks items on the core path. */
export const corePathSymbol: SymbolInfo = {
  symbol: '★',
  style: 'accent',
  description: msg("on the core path, which builds a cluster's main components"),
};

/** All symbols that indicate a status. No two of them may look alike. */
export const statusSymbols: readonly SymbolInfo[] = [
  ...Object.values(symbolsByStatus),
  {
    symbol: '✓',
    style: 'pass',
    description: msg('test, group or component passed; lesson read; correct answer'),
  },
  {
    symbol: '✗',
    style: 'fail',
    description: msg('test or group failed; wrong answer; failed request'),
  },
  { symbol: '◷', style: 'fail', description: msg('test timed out') },
];

/** Every symbol and its meaning, for the help screen. */
export const allSymbols: readonly SymbolInfo[] = [
  ...statusSymbols,
  corePathSymbol,
  {
    symbol: '▸',
    style: 'accent',
    description: msg('selected item; current step; collapsed (Enter to expand)'),
  },
  { symbol: '▾', style: 'muted', description: msg('expanded (Enter to collapse)') },
  {
    symbol: '┃',
    style: 'focus',
    description: msg('marks the selection in a verdict, and quiz questions'),
  },
  { symbol: '▶', style: 'accent', description: msg('simulation (press p to play)') },
  { symbol: '≡', style: 'term', description: msg('glossary term') },
  { symbol: '↪', style: 'muted', description: msg('continued from the previous line') },
  { symbol: '▲', style: 'muted', description: msg('more lines above') },
  { symbol: '▼', style: 'muted', description: msg('more lines below') },
  { symbol: '…', style: 'muted', description: msg('text truncated to fit') },
];
