import { paletteToHex } from '../e2e/picture/draw-svg.ts';
import { parseAnsiLine } from '../e2e/picture/parse-ansi-line.ts';

/**
 * Returns the lowest WCAG contrast of the colored words in 256-color output, on a background such
 * as `#1e1e1e`. It shares no code with the theme.
 */
export function measureContrast(output: string, terminalBackground: string): number {
  const ratios = parseAnsiLine(output).runs.flatMap(({ text, color, background }) => {
    if (color === undefined || !/\w/.test(text)) return [];
    const behind = background === undefined ? terminalBackground : paletteToHex(background);
    const pair = [paletteToHex(color), behind].map((hex) => getLuminance(hex) + 0.05);
    return Math.max(...pair) / Math.min(...pair);
  });
  if (ratios.length === 0) throw new Error(`No colored words in ${JSON.stringify(output)}`);
  return Math.min(...ratios);
}

export function hexToRgb(hex: string): number[] {
  return [...Buffer.from(hex.slice(1), 'hex')];
}

function getLuminance(hex: string): number {
  const weights = [0.2126, 0.7152, 0.0722];
  return hexToRgb(hex)
    .map((value) => (value < 11 ? value / 255 / 12.92 : ((value / 255 + 0.055) / 1.055) ** 2.4))
    .reduce((total, value, i) => total + value * weights[i]!, 0);
}
