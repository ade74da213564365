import { formatTime } from 'course/kit';

/** The components of an RFC 3339 time, with the layout strings that Go's errors use for them. */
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
const timePattern = new RegExp(`^${parts.map(([, { source }]) => source.slice(1)).join('')}$`);

/**
 * Normalizes a timestamp to UTC, in whole seconds for a Time and microseconds for a MicroTime.
 * Throws the same message as Go's time.Parse.
 */
export function parseGoTime(text: string, type: 'Time' | 'MicroTime'): string {
  const parseError = (detail: string) => new Error(`parsing time ${JSON.stringify(text)}${detail}`);
  if (!timePattern.test(text)) throw parseError(describeMismatch(text));
  const ms = Date.parse(text);
  if (Number.isNaN(ms)) throw parseError(': day out of range');
  if (type === 'Time') return formatTime(ms);
  const [, fraction = ''] = /\.(\d+)/.exec(text) ?? [];
  return `${new Date(ms).toISOString().slice(0, 20)}${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}

function describeMismatch(text: string): string {
  let rest = text;
  for (const [part, pattern] of parts) {
    const [match] = pattern.exec(rest) ?? [];
    if (match === undefined)
      return ` as "${layout}": cannot parse ${JSON.stringify(rest)} as "${part}"`;
    rest = rest.slice(match.length);
  }
  return `: extra text: ${JSON.stringify(rest)}`;
}
