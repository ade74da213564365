import type { Difference } from '../verdict/record.ts';

/** The same difference, with a place that has a subject: `[2].name` is `name in item 3 of the list`. */
export function namePlace(difference: Difference): Difference {
  return { ...difference, at: tellPlace(difference.at) };
}

function tellPlace(at: string): string {
  const [, index, rest] = /^\[(\d+)\](?:\.(.+))?$/.exec(at) ?? [];
  if (index) return `${rest ? `${rest} in ` : ''}item ${Number(index) + 1} of the array`;
  if (/^\["[^"]*"\]$/.test(at)) return `the entry ${at.slice(1, -1)}`;
  if (at.startsWith('[')) return `value${at}`;
  return /^[\w$]+($|[.[])/.test(at) && !at.startsWith('JSON.parse(') ? `the field ${at}` : at;
}
