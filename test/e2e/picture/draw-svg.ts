import { parseAnsiLine, type Run } from './parse-ansi-line.ts';

const cellWidth = 8.4;
const lineHeight = 17;
const margin = 14;
const backgroundColor = '#1e1f22';
const textColor = '#d6d6d6';
const cubeLevels = [0, 95, 135, 175, 215, 255];

/** Renders a terminal screen as an SVG image. */
export function drawSvg(screen: string, columns: number, title: string): string {
  const lines = screen.replace(/\n+$/, '').split('\n');
  const width = columns * cellWidth + 2 * margin;
  const height = lines.length * lineHeight + 2 * margin;
  let style = {};
  const rows = lines.map((line, row) => {
    const parsed = parseAnsiLine(line, style);
    style = parsed.style;
    return drawRow(parsed.runs, margin + row * lineHeight);
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" role="img" font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="14" fill="${textColor}">
<title>${escapeXml(title)}</title>
<rect width="100%" height="100%" rx="8" fill="${backgroundColor}"/>
${rows.filter(Boolean).join('\n')}
</svg>
`;
}

function drawRow(runs: readonly Run[], top: number): string {
  let column = 0;
  return runs
    .map((run) => {
      const x = margin + column * cellWidth;
      const length = run.text.length;
      column += length;
      return drawBackground(run, x, top, length) + drawText(run, x, top, length);
    })
    .join('');
}

function drawBackground({ background }: Run, x: number, top: number, length: number): string {
  if (background === undefined) return '';
  return `<rect x="${round(x)}" y="${top}" width="${round(length * cellWidth)}" height="${lineHeight}" fill="${paletteToHex(background)}"/>`;
}

/** Sets an explicit `textLength` so that columns line up in any font. */
function drawText(run: Run, x: number, top: number, length: number): string {
  if (run.text.trim() === '') return '';
  const attributes = [
    run.color === undefined ? '' : ` fill="${paletteToHex(run.color)}"`,
    run.bold ? ' font-weight="bold"' : '',
    run.italic ? ' font-style="italic"' : '',
    run.underline ? ' text-decoration="underline"' : '',
  ].join('');
  return `<text x="${round(x)}" y="${top + 13}" textLength="${round(length * cellWidth)}" xml:space="preserve"${attributes}>${escapeXml(run.text)}</text>`;
}

/**
 * Converts an index in the 256-color palette's color cube or grayscale ramp to hex. The terminal UI
 * uses no other colors.
 */
export function paletteToHex(palette: number): string {
  const cubeIndex = palette - 16;
  const gray = 8 + 10 * (palette - 232);
  const channels =
    palette >= 232
      ? [gray, gray, gray]
      : [Math.floor(cubeIndex / 36), Math.floor(cubeIndex / 6) % 6, cubeIndex % 6].map(
          (step) => cubeLevels[step]!,
        );
  return `#${channels.map((channel) => channel.toString(16).padStart(2, '0')).join('')}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
