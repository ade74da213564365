import { normalizeId } from '../matching/normalize.ts';
import { kindOfColumn } from './column-kinds.ts';

/** A title in two parts, such as `Week 5: Where a Pod fits`. */
interface SplitTitle {
  /** The numbered part: `week 5`. */
  readonly label: string;
  readonly topic: string;
}

/** What follows a label in the name of a column that holds no grades, such as `Week 5 - Comments`. */
const detailWords =
  /^(?:(?:max(?:imum)?|possible) points|comments?|feedback|notes|remarks|status|late(?:ness)?|days late|due|deadline|submission)(?: date| time| \(.*)?$/;
/** Other work that is often graded in the same week. */
const otherWork =
  /\b(?:quiz|exam|attendance|participation|discussion|reading|survey|reflection|bonus|extra credit|resubmission)\b/;

/** Whether two names differ only in case, punctuation and leading zeros. `Week 1.1` is not `Week 11`. */
export function isSameTitle(a: string, b: string): boolean {
  const normalize = (text: string) =>
    normalizeId(text)
      .match(/\p{L}|\d+/gu)
      ?.map((token) => (/\d/.test(token) ? `${Number(token)} ` : token))
      .join('');
  return normalize(a) !== undefined && normalize(a) === normalize(b);
}

/** Undefined if the first part has no number, or if the second continues the numbering, as in `Week 5 - 6`. */
function splitTitle(title: string): SplitTitle | undefined {
  const [, label, topic] =
    /^([^:]*?\d[^\s:]*?)(?: ?[:–—] ?| [-|·] |[.,] | ?\()(\P{N}.*?)\)?$/u.exec(normalizeId(title)) ??
    [];
  if (!label || !topic || /^ ?\d/.test(topic)) return undefined;
  const letters = (text: string) => text.replace(/\P{L}/gu, '');
  return letters(label) === letters(topic) ? undefined : { label, topic };
}

/** Whether a column is named after one part of the title: `Week 5` or `Where a Pod fits`. */
export function isPartOfTitle(column: string, title: string): boolean {
  const { label = '', topic = '' } = splitTitle(title) ?? {};
  return isSameTitle(column, label) || (isSameTitle(column, topic) && !kindOfColumn(column));
}

/** Whether a column adds a topic to the title, as `Week 5: Where a Pod fits` does to `Week 5`. */
export function addsTopic(column: string, title: string): boolean {
  const { label = '', topic = '' } = splitTitle(column) ?? {};
  return isSameTitle(label, title) && !kindOfColumn(topic) && !detailWords.test(topic);
}

/** Whether a column such as `Week 5: Quiz` is probably for other work than this title. It takes `--column` to choose it. */
export function isOtherWork(column: string, title: string): boolean {
  return otherWork.test(normalizeId(column)) && !otherWork.test(normalizeId(title));
}
