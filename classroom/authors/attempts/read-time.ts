// Reads the date or duration in a value that may also say who it's about and what it's for, as in
// "Cora has an extension until 16 December". Any other word could change the time, so no answer
// may apply it.
import { isDeepStrictEqual } from 'node:util';
import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { type FoundDuration, findDuration } from '../../inputs/assignment/duration.ts';
import type { RosterLearner } from '../../inputs/assignment/roster-learner.ts';
import { readTypedDate } from '../../inputs/assignment/typed-date.ts';
import { mentions } from '../../inputs/assignment/vocabulary.ts';
import { findDate, type WrittenDate } from '../../inputs/assignment/written-date.ts';
import { isGenericWord } from '../../inputs/common/name-words.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';

/** The student that a value is about, and their assignment. */
export interface TimeContext {
  readonly person?: RosterLearner | undefined;
  readonly assignment: Pick<Assignment, 'title' | 'dueMs'> & {
    readonly exercises: readonly { readonly exercise: { readonly id: string } }[];
  };
}

/** The words that introduce a time: "Extension for Ada until", "Ada gets", "Doctor's note:". */
const leadIn = /^\D*(?::|\b(?:until|till|bis|gets?|has|(?:moved|extended|postponed) to)\b)/i;
const fileExtension = /\.(?:tar\.gz|tgz|tar|zip|ts|txt)$/i;
const word = /[\p{L}\p{M}\d]+/gu;

/** A value that is just a date is read as in a command. Digits alone, like 8/10, may be a score. */
export function readDate(text: string, context: TimeContext): WrittenDate | null {
  const { dueMs } = context.assignment;
  if (dueMs === null || !/\d/.test(text)) return null;
  const typed = /\p{L}{2}/u.test(text) ? readTypedDate(text, dueMs) : null;
  if (typed?.unknownWords.length === 0) return typed;
  const found = findDate(text, dueMs);
  if (!found?.unknownWords.length) return found;
  const phrase = cutAtName(text, dueMs, context).replace(leadIn, '').replace(fileExtension, '');
  const date = readTypedDate(phrase, dueMs);
  return date && isExplained(date, context) ? { ...date, unknownWords: [] } : found;
}

/** Checks that the duration found in `text` is all that the text says about time. */
export function isWholeDuration(text: string, found: FoundDuration, context: TimeContext): boolean {
  if (found.unknownWords.length === 0) return true;
  const phrase = findDuration(text.replace(leadIn, '').trim());
  return isDeepStrictEqual(phrase?.length, found.length) && isExplained(phrase!, context);
}

/** Checks that the other words only name the student, the assignment or the time's purpose. */
function isExplained(time: WrittenDate | FoundDuration, context: TimeContext): boolean {
  const { title, exercises } = context.assignment;
  const names = listNameWords(context.person);
  const titleWords = splitWords([title, ...exercises.map(({ exercise }) => exercise.id)].join(' '));
  // File names have timestamps. Next to a mere day, "week" may mean "the week of 5 Dec".
  const isTimestamp = 'timeMs' in time && time.timeMs !== null;
  const isAboutFile = (text: string) =>
    titleWords.includes(text) || (isGenericWord(text.replace(/\d+$/, '')) && !/^[ap]m/.test(text));
  return time.unknownWords
    .map(normalizeId)
    .every(
      (text) =>
        names.includes(text) ||
        mentions(text, 'extension', 'deadline', 'submitted', 'late', 'approval') ||
        (isTimestamp && isAboutFile(text)),
    );
}

/** In a line of a log, the time ends where the student's name starts. */
function cutAtName(text: string, dueMs: number, { person }: TimeContext): string {
  const names = listNameWords(person);
  const name = [...text.matchAll(word)].find(
    (match) =>
      names.includes(normalizeId(match[0])) &&
      findDate(text.slice(0, match.index), dueMs)?.timeMs != null,
  );
  return text.slice(0, name?.index);
}

function listNameWords(person: RosterLearner | undefined): string[] {
  if (!person) return [];
  const { id, name, email, logins = [] } = person;
  return splitWords([id, name, email, ...logins].join(' '));
}

/** Leaves out short numbers, which could be an hour or a part of an offset. */
function splitWords(text: string): string[] {
  return (text.match(word) ?? []).map(normalizeId).filter((one) => !/^\d\d?$/.test(one));
}
