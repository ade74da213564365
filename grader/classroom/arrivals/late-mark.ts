import { foldId } from '../matching/fold.ts';
import type { Seat } from '../matching/seat-learners.ts';
import type { ReadAttempt } from './arrival.ts';

/** Words are in lower case and without accents. Those of `unspaced` are from scripts that have no spaces between words. */
function anyOf(words: string, unspaced: string): RegExp {
  return new RegExp(`(?<!\\p{L})(?:${words})(?!\\p{L})|${foldId(unspaced)}`, 'u');
}

const inTime = anyOf(
  'on ?time|in time|not late|punktlich|rechtzeitig|fristgerecht|nicht verspatet|a temps|a tiempo|no prazo|in tempo|op tijd|вовремя',
  '按时|准时|準時|期限内',
);
const late = anyOf(
  [
    'late|overdue|past due|tardy|delayed|belated|after (?:the )?(?:deadline|due)',
    'verspae?tet\\p{L}*|zu spae?t|nachgereicht\\p{L}*|nachreichung\\p{L}*|ue?berfae?llig|nach (?:der )?frist',
    'retards?|tardi(?:f|ve)s?|hors delai|tarde|tardi[oa]s?|atrasad[oa]s?|(?:re|a)traso|fuera de plazo|fora do prazo|ritardo',
    'te laat|for sent|forsenad|forsinket|myohassa|spoznion\\p{L}*|po terminie|pozde|gecikmis|terlambat',
    'опоздани\\p{L}*|просроч\\p{L}*|поздно|متاخر',
  ].join('|'),
  '迟交|遲交|晚交|补交|補交|逾期|遅延|遅れ|遅刻|期限後|期限切れ|지각|늦음|늦은',
);

/** Whether the name of a folder or file calls its work late; undefined where it does not say. */
export function readLateMark(name: string): boolean | undefined {
  const words = foldId(name.replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ').replace(/[\s_-]+/g, ' '));
  if (inTime.test(words)) return false;
  return late.test(words) ? true : undefined;
}

/** Adds what the names around an attempt's files say of its time. */
export function markLate(attempt: ReadAttempt, seat: Seat): ReadAttempt {
  if (attempt.late !== undefined) return attempt;
  const { place: path, work, found, upload } = attempt;
  // An assistant can leave a note such as `LATE.txt`.
  const notes = work.notes.filter((name) => /^\p{L}+(?:\.txt)?$/u.test(name));
  const paths = [path, work.wrapper, upload, ...found.files.values(), ...notes];
  const names = paths.flatMap((one) => one.split('/'));
  const lateBy = names.find((name) => readLateMark(withoutOwnName(name, seat)));
  if (lateBy !== undefined) return { ...attempt, late: true, lateBy };
  // In an archive or a repository, the learner has chosen the names.
  const [folder = ''] =
    attempt.kind === 'folder'
      ? (work.wrapper + (upload || [...found.files.values()][0])).split('/')
      : [];
  const isInTime = [...path.split('/'), folder].some((name) => readLateMark(name) === false);
  return isInTime ? { ...attempt, late: false } : attempt;
}

/** A learner can be called Tarde. */
function withoutOwnName(name: string, { person, inRoster }: Seat): string {
  const own = inRoster
    ? foldId(`${person.name} ${person.id} ${person.group}`).split(/\P{L}+/u)
    : [];
  return name.replace(/[\p{L}\p{M}]+/gu, (word) => (own.includes(foldId(word)) ? '' : word));
}
