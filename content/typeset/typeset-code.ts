import { type Line, line, lineWidth, span, wrapLine } from '../../text/index.ts';
import { type Setting, signsOf } from './setting.ts';

const again = span('↪ ', 'muted');

/** Code behind a bar. On a screen a line that is too long goes on below, marked. */
export function typesetCode(text: string, language: string, setting: Setting): Line[] {
  const colored = setting.highlight?.(text, language) ?? text.split('\n').map((row) => line(row));
  if (setting.spoken) return [...colored];
  const bar = span(signsOf(setting).code, 'border');
  const rows = setting.printed
    ? colored
    : colored.flatMap((row) => wrapCode(row, setting.width - bar.text.length));
  return rows.map((row) => [bar, ...row]);
}

function wrapCode(row: Line, width: number): Line[] {
  if (lineWidth(row) <= width) return [row];
  const [first, ...rest] = wrapLine(row, width);
  return [
    first!,
    ...rest.flatMap((part) => wrapLine(part, width - 2)).map((part) => [again, ...part]),
  ];
}
