import type { Difference } from '../verdict/record.ts';

/** Rewrites a difference's path in words: `[2].name` becomes `name in item 3 of the array`. */
export function withReadablePath(difference: Difference): Difference {
  return { ...difference, at: describePath(difference.at) };
}

function describePath(at: string): string {
  const [, index, rest] = /^\[(\d+)\](?:\.(.+))?$/.exec(at) ?? [];
  if (index) return `${rest ? `${rest} in ` : ''}item ${Number(index) + 1} of the array`;
  if (/^\["[^"]*"\]$/.test(at)) return `the entry ${at.slice(1, -1)}`;
  if (at.startsWith('[')) return `value${at}`;
  return /^[\w$]+($|[.[])/.test(at) && !at.startsWith('JSON.parse(') ? `the field ${at}` : at;
}
