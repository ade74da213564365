import { formatTime } from 'course/kit';

/** Parts of a time in RFC 3339, as Go names them in its errors. */
const parts: readonly (readonly [layout: string, pattern: RegExp])[] = [
  ['2006', /^\d{4}/],
  ['-', /^-/],
  ['01', /^\d\d/],
  ['-', /^-/],
  ['02', /^\d\d/],
  ['T', /^T/],
  ['15', /^\d\d/],
  [':', /^:/],
  ['04', /^\d\d/],
  [':', /^:/],
  ['05', /^\d\d(\.\d+)?/],
  ['Z07:00', /^(Z|[-+]\d\d:\d\d)/],
];
const layout = parts.map(([part]) => part).join('');
const whole = new RegExp(`^${parts.map(([, { source }]) => source.slice(1)).join('')}$`);

/** A time as it is stored: in UTC, a Time without fractions of a second. Throws Error with the text of Go's time.Parse. */
export function parseGoTime(text: string, type: 'Time' | 'MicroTime'): string {
  const refuse = (why: string) => new Error(`parsing time ${JSON.stringify(text)}${why}`);
  if (!whole.test(text)) throw refuse(explainForm(text));
  const ms = Date.parse(text);
  if (Number.isNaN(ms)) throw refuse(': day out of range');
  if (type === 'Time') return formatTime(ms);
  const [, fraction = ''] = /\.(\d+)/.exec(text) ?? [];
  return `${new Date(ms).toISOString().slice(0, 20)}${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}

function explainForm(text: string): string {
  let rest = text;
  for (const [part, pattern] of parts) {
    const [found] = pattern.exec(rest) ?? [];
    if (found === undefined)
      return ` as "${layout}": cannot parse ${JSON.stringify(rest)} as "${part}"`;
    rest = rest.slice(found.length);
  }
  return `: extra text: ${JSON.stringify(rest)}`;
}
