import { expect, it } from 'vitest';
import { hexToRgb, measureContrast } from '../../test/support/measure-contrast.ts';
import type { TextStyle } from '../../text/index.ts';
import { paintText } from './paint-text.ts';
import { detectTheme, type Theme } from './theme.ts';

const xterm = { TERM: 'xterm-256color' };
const common = Object.entries({
  black: '#000000',
  white: '#ffffff',
  'Solarized Dark': '#002b36',
  'Solarized Light': '#fdf6e3',
  Ubuntu: '#300a24',
  'VS Code': '#1e1e1e',
  'One Dark': '#282c34',
});
const unusual = Object.entries({ gray: '#777777', blue: '#224fbc', sand: '#dfdbc3' });

/** Paints every text style by itself, in a selected row, and as a search match in that row. */
function paintAll(theme: Theme): string {
  return (Object.keys(theme.styles) as TextStyle[])
    .filter((style) => style !== 'border')
    .flatMap((style): TextStyle[][] => [[style], [style, 'selected'], [style, 'match', 'selected']])
    .map((styles) => paintText('word', styles, theme))
    .join('');
}

it.each([...common, ...unusual])('all text has a contrast of 4.5:1 on %s', (_, hex) => {
  for (const env of [xterm, { COLORTERM: 'truecolor' }, { ...xterm, COURSE_THEME: 'safe' }])
    expect(measureContrast(paintAll(detectTheme(env, hexToRgb(hex))), hex)).toBeGreaterThan(4.5);
});

it.each(common)('the matching COURSE_THEME has a contrast of 4.5:1 on %s', (_, hex) => {
  const theme = detectTheme({ ...xterm, COURSE_THEME: hex.startsWith('#f') ? 'light' : 'dark' });
  expect(measureContrast(paintAll(theme), hex)).toBeGreaterThan(4.5);
});

it.each(common)('the neutral colors have a contrast of 3:1 on %s', (_, hex) => {
  expect(measureContrast(paintAll(detectTheme(xterm)), hex)).toBeGreaterThan(3);
});

it.each([
  ['0;15', '#ffffff', '#000000'],
  ['15;0', '#000000', '#ffffff'],
])('COLORFGBG=%s suits %s, and is still readable on %s', (value, claimed, opposite) => {
  const output = paintAll(detectTheme({ ...xterm, COLORFGBG: value }));
  expect(measureContrast(output, claimed)).toBeGreaterThan(4.5);
  expect(measureContrast(output, opposite)).toBeGreaterThan(3);
});

it('keeps gray text gray and red text red in a selected row', () => {
  expect(paintText('x', ['muted', 'selected'], detectTheme(xterm))).toContain('38;5;248;');
  expect(paintText('x', ['fail', 'selected'], detectTheme(xterm))).toContain('38;5;210;');
});

it('shows dim text in a selected row with 16 colors', () => {
  const theme = detectTheme({ TERM: 'linux', COURSE_THEME: 'dark' });
  expect(paintText('x', ['muted', 'selected'], theme)).toBe('\u001b[7mx\u001b[0m');
});
