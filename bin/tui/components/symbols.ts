import type { TextStyle } from '../../../text/index.ts';
import { type Line, type Span, span } from '../../../text/index.ts';
import type { ItemStatus } from '../session/screen-context.ts';

interface SymbolInfo {
  readonly symbol: string;
  readonly style: TextStyle;
  readonly description: string;
}

const statusLabels: Readonly<Record<ItemStatus, string>> = {
  open: 'to do',
  started: 'started',
  done: 'done',
};

/** Returns a status as text, for the legend and for screen readers. */
export function statusLabel(status: ItemStatus): string {
  return statusLabels[status];
}

/**
 * The symbol for each status of a lesson, exercise or goal. They're distinguishable without color.
 */
const symbolsByStatus: Readonly<Record<ItemStatus, SymbolInfo>> = {
  open: { symbol: '○', style: 'muted', description: 'not started; test group not implemented yet' },
  started: {
    symbol: '◐',
    style: 'partial',
    description: 'in progress; exercise with partial credit',
  },
  done: { symbol: '●', style: 'pass', description: 'lesson read, exercise passed, goal reached' },
};

export function statusSymbol(status: ItemStatus): Span {
  const { symbol, style } = symbolsByStatus[status];
  return span(symbol, style);
}

/** A one-line legend for the item status symbols. */
export const legend: Line = Object.entries(symbolsByStatus).flatMap(
  ([status, { symbol, style }], index) => [
    span(index > 0 ? '  ' : ''),
    span(symbol, style),
    span(` ${statusLabel(status as ItemStatus)}`, 'muted'),
  ],
);

/** Marks items on the core path. */
export const corePathSymbol: SymbolInfo = {
  symbol: '★',
  style: 'accent',
  description: "on the core path, which builds a cluster's main components",
};

/** All symbols that indicate a status. No two of them may look alike. */
export const statusSymbols: readonly SymbolInfo[] = [
  ...Object.values(symbolsByStatus),
  {
    symbol: '✓',
    style: 'pass',
    description: 'test, group or component passed; lesson read; correct answer',
  },
  { symbol: '✗', style: 'fail', description: 'test or group failed; wrong answer; failed request' },
  { symbol: '◷', style: 'fail', description: 'test timed out' },
];

/** Every symbol and its meaning, for the help screen. */
export const allSymbols: readonly SymbolInfo[] = [
  ...statusSymbols,
  corePathSymbol,
  {
    symbol: '▸',
    style: 'accent',
    description: 'selected item; current step; collapsed (Enter to expand)',
  },
  { symbol: '▾', style: 'muted', description: 'expanded (Enter to collapse)' },
  {
    symbol: '┃',
    style: 'focus',
    description: 'marks the selection in a verdict, and quiz questions',
  },
  { symbol: '▶', style: 'accent', description: 'simulation (press p to play)' },
  { symbol: '≡', style: 'term', description: 'glossary term' },
  { symbol: '↪', style: 'muted', description: 'continued from the previous line' },
  { symbol: '▲', style: 'muted', description: 'more lines above' },
  { symbol: '▼', style: 'muted', description: 'more lines below' },
  { symbol: '…', style: 'muted', description: 'text truncated to fit' },
];
