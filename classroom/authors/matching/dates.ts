import type { Word } from '../../inputs/assignment/find-mentions.ts';

const year = '(?:20)?[2-4]\\d';
const month = '(?:0[1-9]|1[0-2])';
const day = '(?:0[1-9]|[12]\\d|3[01])';
const calendarDay = new RegExp(
  `^(?:${year}${month}${day}|(?:${day}${month}|${month}${day})20[2-4]\\d)$`,
);

/** Matches a year, or a date in any common order with an optional time. */
const anyDate =
  /^(?:(?:19|20)\d\d(?:\D?[01]\d\D?[0-3]\d.*)?|(?:[0-3]\d\D?){2}20\d\d|\d\d[01]\d[0-3]\d)$/;

/** Checks whether a number is shaped like a date. Many student numbers are. */
export function looksLikeDate(text: string): boolean {
  return anyDate.test(text);
}

/** Checks whether a number is a plausible submission date, such as `20261219` or `19122026`. */
export function isCalendarDay(text: string): boolean {
  return calendarDay.test(text);
}

/** Checks whether a word is the year in a date such as `2026-12-19` or `Dec 19, 2026`. */
export function isYearOfDate(word: Word, words: readonly Word[]): boolean {
  const index = words.indexOf(word);
  const isNextToDay = [words[index - 1], words[index + 1]].some((one) =>
    /^\d\d?$/.test(one?.text ?? ''),
  );
  return /^20[2-4]\d$/.test(word.text) && isNextToDay;
}
