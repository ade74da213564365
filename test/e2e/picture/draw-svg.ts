import { type Run, readLine } from './read-screen.ts';

const [cellWidth, lineHeight, margin] = [8.4, 17, 14];
const [paper, ink] = ['#1e1f22', '#d6d6d6'];
const steps = [0, 95, 135, 175, 215, 255];

/** A terminal's screen as a picture that every browser draws. */
export function drawSvg(screen: string, columns: number, title: string): string {
  const lines = screen.replace(/\n+$/, '').split('\n');
  const [width, height] = [
    columns * cellWidth + 2 * margin,
    lines.length * lineHeight + 2 * margin,
  ];
  let style = {};
  const rows = lines.map((line, row) => {
    const read = readLine(line, style);
    style = read.style;
    return drawRow(read.runs, margin + row * lineHeight);
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}" role="img" font-family="ui-monospace, Menlo, Consolas, 'DejaVu Sans Mono', monospace" font-size="14" fill="${ink}">
<title>${escapeXml(title)}</title>
<rect width="100%" height="100%" rx="8" fill="${paper}"/>
${rows.filter(Boolean).join('\n')}
</svg>
`;
}

function drawRow(runs: readonly Run[], top: number): string {
  let column = 0;
  return runs
    .map((run) => {
      const [x, length] = [margin + column * cellWidth, run.text.length];
      column += length;
      return drawBackground(run, x, top, length) + drawText(run, x, top, length);
    })
    .join('');
}

function drawBackground({ background }: Run, x: number, top: number, length: number): string {
  if (background === undefined) return '';
  return `<rect x="${round(x)}" y="${top}" width="${round(length * cellWidth)}" height="${lineHeight}" fill="${colorOf(background)}"/>`;
}

/** Each text is given its width, so that columns stand below each other in every font. */
function drawText(run: Run, x: number, top: number, length: number): string {
  if (run.text.trim() === '') return '';
  const look = [
    run.color === undefined ? '' : ` fill="${colorOf(run.color)}"`,
    run.bold ? ' font-weight="bold"' : '',
    run.italic ? ' font-style="italic"' : '',
    run.underline ? ' text-decoration="underline"' : '',
  ].join('');
  return `<text x="${round(x)}" y="${top + 13}" textLength="${round(length * cellWidth)}" xml:space="preserve"${look}>${escapeXml(run.text)}</text>`;
}

/** A color of the palette's cube or of its grays. The terminal UI uses no other ones. */
function colorOf(palette: number): string {
  const place = palette - 16;
  const gray = 8 + 10 * (palette - 232);
  const parts =
    palette >= 232
      ? [gray, gray, gray]
      : [Math.floor(place / 36), Math.floor(place / 6) % 6, place % 6].map((step) => steps[step]!);
  return `#${parts.map((part) => part.toString(16).padStart(2, '0')).join('')}`;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
