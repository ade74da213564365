import { fitLine, type Line, lineWidth, span, truncateLine } from '../../../text/index.ts';

export interface PanelProps {
  readonly title: Line;
  /** Shown at the right end of the top border. */
  readonly note?: Line;
  readonly lines: readonly Line[];
  /** Shown at the right end of the bottom border. */
  readonly below?: Line;
  readonly width: number;
  readonly height: number;
  /** Whether the panel has keyboard focus. */
  readonly focused?: boolean;
  /** In screen reader mode, the title and lines are rendered without a border. */
  readonly screenReader: boolean;
}

/** The columns and rows that the border takes up. */
export const panelBorder = { columns: 4, rows: 2 } as const;

/**
 * Wraps lines in a rounded border with a title. Panels are built as plain lines so that their
 * widths are exact.
 */
export function panel(props: PanelProps): Line[] {
  const { title, note = [], lines, below = [], width, height, focused } = props;
  if (props.screenReader)
    return [[...title, span('  '), ...note], ...lines, ...(below.length > 0 ? [below] : [])];
  const style = focused ? 'focus' : 'border';
  const innerWidth = width - panelBorder.columns;
  const body = Array.from({ length: Math.max(0, height - panelBorder.rows) }, (_, row) => [
    span('│ ', style),
    ...fitLine(lines[row] ?? [], innerWidth),
    span(' │', style),
  ]);
  return [topBorder(title, note, width, style), ...body, bottomBorder(below, width, style)];
}

function bottomBorder(below: Line, width: number, style: 'focus' | 'border'): Line {
  if (below.length === 0) return [span(`╰${'─'.repeat(width - 2)}╯`, style)];
  const label = truncateLine(below, width - 6);
  const line = '─'.repeat(width - 5 - lineWidth(label));
  return [span(`╰${line} `, style), ...label, span(' ─╯', style)];
}

function topBorder(title: Line, note: Line, width: number, style: 'focus' | 'border'): Line {
  const left = truncateLine(title, Math.max(0, width - 6));
  const available = width - 6 - lineWidth(left);
  const label = available >= 12 ? truncateLine(note, available - 3) : [];
  const right = lineWidth(label) > 0 ? [span(' '), ...label, span(' ')] : [];
  const line = '─'.repeat(Math.max(0, available - lineWidth(right)));
  return [span('╭─ ', style), ...left, span(` ${line}`, style), ...right, span('─╮', style)];
}

/** Joins blocks of lines horizontally. All lines in a block must have the same width. */
export function joinHorizontally(...blocks: readonly (readonly Line[])[]): Line[] {
  const height = Math.max(...blocks.map((lines) => lines.length));
  return Array.from({ length: height }, (_, row) => blocks.flatMap((lines) => lines[row] ?? []));
}
