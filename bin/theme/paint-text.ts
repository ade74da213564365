import type { TextStyle } from '../../text/index.ts';
import { paletteToRgb, toReadableColor } from './contrast.ts';
import type { Color, Style } from './styles.ts';
import type { Theme } from './theme.ts';

/** Wraps text in the ANSI escape codes for its styles. All of the course's colors come from here. */
export function paintText(text: string, meanings: readonly TextStyle[], theme: Theme): string {
  const style = resolveStyle(meanings, theme);
  const codes = [
    style.bold ? '1' : '',
    style.italic ? '3' : '',
    style.underline ? '4' : '',
    style.inverse ? '7' : '',
    style.color ? colorCode(style.color, theme.depth, 38) : '',
    style.background ? colorCode(style.background, theme.depth, 48) : '',
  ].filter(Boolean);
  return text && codes.length > 0 ? `\u001b[${codes.join(';')}m${text}\u001b[0m` : text;
}

function resolveStyle(meanings: readonly TextStyle[], theme: Theme): Style {
  // Apply the selection first, so that it doesn't replace the other styles' colors.
  const base = meanings.includes('selected') ? theme.styles.selected : undefined;
  const others = meanings.filter((each) => each !== 'selected').map((each) => theme.styles[each]);
  const style: Style = Object.assign({}, base, ...others);
  const { color, background, ...attributes } = style;
  // No basic color is a safe background for all the others.
  const inverts = background && background === base?.background;
  if (theme.depth === 16) return inverts ? { ...attributes, inverse: true } : style;
  const behind = background ? paletteToRgb(background[0]) : theme.background;
  if (!color || !behind || meanings.at(-1) === 'border') return style;
  return { ...style, color: [toReadableColor(color[0], behind)] };
}

/** `layer` is 38 for the foreground and 48 for the background. */
function colorCode([palette, basic]: Color, depth: 16 | 256, layer: 38 | 48): string {
  if (depth === 256) return `${layer};5;${palette}`;
  if (basic === undefined) return '';
  const base = layer === 38 ? 30 : 40;
  return String(basic < 8 ? base + basic : base + 60 + basic - 8);
}
