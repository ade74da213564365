/** A run of terminal text with a single style. */
export interface Run {
  readonly text: string;
  /** Indexes into the 256-color palette. */
  readonly color?: number;
  readonly background?: number;
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly underline?: boolean;
}

type Style = Omit<Run, 'text'>;

const escapeCharacter = '\u001b';
const colorCodes = new RegExp(`${escapeCharacter}\\[([\\d;]*)m`);

/** Parses a line with the ANSI escape codes that `tmux capture-pane -e` writes. */
export function parseAnsiLine(
  line: string,
  initialStyle: Style = {},
): { runs: Run[]; style: Style } {
  // The first part is text. After that, codes and text alternate.
  const [first = '', ...parts] = line.split(colorCodes);
  const runs: Run[] = first ? [{ text: first, ...initialStyle }] : [];
  let style = initialStyle;
  for (let i = 0; i < parts.length; i += 2) {
    style = applyCodes(style, (parts[i] || '0').split(';').map(Number));
    if (parts[i + 1]) runs.push({ text: parts[i + 1]!, ...style });
  }
  return { runs, style };
}

function applyCodes(style: Style, codes: readonly number[]): Style {
  const [code = 0, , palette] = codes;
  if (codes.length === 0) return style;
  if (code === 38) return applyCodes({ ...style, color: palette }, codes.slice(3));
  if (code === 48) return applyCodes({ ...style, background: palette }, codes.slice(3));
  return applyCodes({ ...(code === 0 ? {} : style), ...stylesByCode[code] }, codes.slice(1));
}

const stylesByCode: Readonly<Record<number, Style>> = {
  1: { bold: true },
  3: { italic: true },
  4: { underline: true },
  22: { bold: false },
  23: { italic: false },
  24: { underline: false },
  39: { color: undefined },
  49: { background: undefined },
};
