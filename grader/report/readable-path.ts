import { t } from '../../text/messages.ts';
import type { Difference } from '../verdict/record.ts';

/** Rewrites a difference's path in words: `[2].name` becomes `name in item [2] of the array`. */
export function withReadablePath(difference: Difference): Difference {
  return { ...difference, at: describePath(difference.at) };
}

function describePath(at: string): string {
  const [, index, rest] = /^\[(\d+)\](?:\.(.+))?$/.exec(at) ?? [];
  if (rest) return t('{path} in item [{index}] of the array', { path: rest, index: index! });
  if (index) return t('item [{index}] of the array', { index });
  if (/^\["[^"]*"\]$/.test(at)) return t('the entry {key}', { key: at.slice(1, -1) });
  if (at.startsWith('[')) return `value${at}`;
  return /^[\w$]+($|[.[])/.test(at) && !at.startsWith('JSON.parse(')
    ? t('the field {path}', { path: at })
    : at;
}
