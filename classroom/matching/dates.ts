import type { Word } from './find-mentions.ts';

const [year, month, day] = ['(?:20)?[2-4]\\d', '(?:0[1-9]|1[0-2])', '(?:0[1-9]|[12]\\d|3[01])'];
const calendarDay = new RegExp(
  `^(?:${year}${month}${day}|(?:${day}${month}|${month}${day})20[2-4]\\d)$`,
);

/** A year, or a day in one of the usual orders, with or without a time. */
const anyDate =
  /^(?:(?:19|20)\d\d(?:\D?[01]\d\D?[0-3]\d.*)?|(?:[0-3]\d\D?){2}20\d\d|\d\d[01]\d[0-3]\d)$/;

/** Whether a number has the shape of a date. Many student numbers do. */
export function looksLikeDate(text: string): boolean {
  return anyDate.test(text);
}

/** Whether a number is a real day on which work can be handed in: `20261219`, `19122026`. */
export function isCalendarDay(text: string): boolean {
  return calendarDay.test(text);
}

/** Whether a word is the year of `2026-12-19` or `Dec 19, 2026`. */
export function isYearOfDate(word: Word, words: readonly Word[]): boolean {
  const at = words.indexOf(word);
  const isBesideDay = [words[at - 1], words[at + 1]].some((one) => /^\d\d?$/.test(one?.text ?? ''));
  return /^20[2-4]\d$/.test(word.text) && isBesideDay;
}
