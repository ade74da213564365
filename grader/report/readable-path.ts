import { t } from '../../text/messages.ts';
import type { Difference } from '../verdict/record.ts';

/** Rewrites a difference's path in words: `[2].name` becomes `name in item 3 of the array`. */
export function withReadablePath(difference: Difference): Difference {
  return { ...difference, at: describePath(difference.at) };
}

function describePath(at: string): string {
  const [, index, rest] = /^\[(\d+)\](?:\.(.+))?$/.exec(at) ?? [];
  const number = Number(index) + 1;
  if (rest) return t('{path} in item {number} of the array', { path: rest, number });
  if (index) return t('item {number} of the array', { number });
  if (/^\["[^"]*"\]$/.test(at)) return t('the entry {key}', { key: at.slice(1, -1) });
  if (at.startsWith('[')) return `value${at}`;
  return /^[\w$]+($|[.[])/.test(at) && !at.startsWith('JSON.parse(')
    ? t('the field {path}', { path: at })
    : at;
}
