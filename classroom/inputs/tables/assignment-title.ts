import { normalizeId } from '../common/normalize.ts';
import { getColumnKind } from './column-kinds.ts';

/** A title in two parts, such as `Week 5: Where a Pod fits`. */
interface SplitTitle {
  /** The numbered part: `week 5`. */
  readonly label: string;
  readonly topic: string;
}

/** Suffixes that mark a column as something other than grades, as in `Week 5 - Comments`. */
const detailWords =
  /^(?:(?:max(?:imum)?|possible) points|comments?|feedback|notes|remarks|status|late(?:ness)?|days late|due|deadline|submission)(?: date| time| \(.*)?$/;
/** Other kinds of work that are often graded in the same week. */
const otherWork =
  /\b(?:quiz|exam|attendance|participation|discussion|reading|survey|reflection|bonus|extra credit|resubmission)\b/;

/**
 * Checks whether two titles differ only in case, punctuation and leading zeros. `Week 1.1` is not
 * `Week 11`.
 */
export function isSameTitle(a: string, b: string): boolean {
  const normalize = (text: string) =>
    normalizeId(text)
      .match(/\p{L}|\d+/gu)
      ?.map((token) => (/\d/.test(token) ? `${Number(token)} ` : token))
      .join('');
  return normalize(a) !== undefined && normalize(a) === normalize(b);
}

/**
 * Splits a title into label and topic. Returns undefined if the first part has no number, or if the
 * second continues the numbering, as in `Week 5 - 6`.
 */
function splitTitle(title: string): SplitTitle | undefined {
  const [, label, topic] =
    /^([^:]*?\d[^\s:]*?)(?: ?[:–—] ?| [-|·] |[.,] | ?\()(\P{N}.*?)\)?$/u.exec(normalizeId(title)) ??
    [];
  if (!label || !topic || /^ ?\d/.test(topic)) return undefined;
  const letters = (text: string) => text.replace(/\P{L}/gu, '');
  return letters(label) === letters(topic) ? undefined : { label, topic };
}

/** Checks whether a column is named after one part of the title: `Week 5` or `Where a Pod fits`. */
export function isPartOfTitle(column: string, title: string): boolean {
  const { label = '', topic = '' } = splitTitle(title) ?? {};
  return isSameTitle(column, label) || (isSameTitle(column, topic) && !getColumnKind(column));
}

/**
 * Checks whether a column is the title plus a topic, such as `Week 5: Where a Pod fits` for
 * `Week 5`.
 */
export function addsTopic(column: string, title: string): boolean {
  const { label = '', topic = '' } = splitTitle(column) ?? {};
  return isSameTitle(label, title) && !getColumnKind(topic) && !detailWords.test(topic);
}

/**
 * Checks whether a column such as `Week 5: Quiz` is probably for different work. Such a column can
 * only be selected with `--column`.
 */
export function isOtherWork(column: string, title: string): boolean {
  return otherWork.test(normalizeId(column)) && !otherWork.test(normalizeId(title));
}
