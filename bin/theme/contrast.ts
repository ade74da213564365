/** Red, green and blue, each from 0 to 255. */
export type Rgb = readonly number[];

/** What WCAG 2 requires of text at level AA. */
const minContrast = 4.5;

const cubeLevels = [0, 95, 135, 175, 215, 255];
const cubeMidpoints = [48, 115, 155, 195, 235];

/** Returns the color at an index of the 256-color palette, from 16 up. Users choose the first 16. */
export function paletteToRgb(index: number): Rgb {
  if (index >= 232) return Array(3).fill(8 + 10 * (index - 232));
  return [36, 6, 1].map((step) => cubeLevels[Math.floor((index - 16) / step) % 6]!);
}

/** Returns whether black text is easier to read on this background than white text. */
export function isLight(background: Rgb): boolean {
  return getContrast([0, 0, 0], background) > getContrast([255, 255, 255], background);
}

const readableColors = new Map<string, number>();

/** Lightens or darkens a palette color until it's readable on the background. */
export function toReadableColor(index: number, background: Rgb): number {
  const key = `${index} on ${background}`;
  if (!readableColors.has(key)) readableColors.set(key, findReadableColor(index, background));
  return readableColors.get(key)!;
}

function findReadableColor(index: number, background: Rgb): number {
  // The loop ends, because either black or white is readable on any background.
  const target = isLight(background) ? 0 : 255;
  let result = index;
  for (let share = 0.05; getContrast(paletteToRgb(result), background) < minContrast; share += 0.05)
    result = rgbToPalette(paletteToRgb(index).map((value) => value + (target - value) * share));
  return result;
}

function rgbToPalette(color: Rgb): number {
  const gray = Math.round((color[0]! - 8) / 10);
  if (new Set(color).size === 1 && gray >= 0 && gray < 24) return 232 + gray;
  const toLevel = (value: number): number => cubeMidpoints.filter((mid) => value >= mid).length;
  return 16 + color.reduce((index, value) => 6 * index + toLevel(value), 0);
}

/** The formulas for contrast and relative luminance come from WCAG 2. */
function getContrast(a: Rgb, b: Rgb): number {
  const ratio = (getLuminance(a) + 0.05) / (getLuminance(b) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

function getLuminance(color: Rgb): number {
  const [red, green, blue] = color
    .map((value) => value / 255)
    .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}
