// Recognizes and parses the cells of a class roster. Rosters come from learning platforms and
// hand-edited spreadsheets in many languages, so they also contain totals, captions and
// placeholders.
import { ClassInputError } from '../common/class-input-error.ts';
import { isGroupPlaceholder } from './moodle-placeholders.ts';

/**
 * Parses a student id, undoing what spreadsheets do to it: a `#` or `'` prefix, an `="…"` wrapper,
 * or a trailing `.0`. Throws ClassInputError if it was rounded to scientific notation. `where`
 * names the file and line for that message.
 */
export function parseId(text: string, where: string): string {
  if (/^\d(?:[.,]\d+)?e\+?\d+$/i.test(text))
    throw new ClassInputError(
      `${where}: the id "${text}" is a number that a spreadsheet has rounded, so its last digits are lost.`,
      'In the spreadsheet, format the column as Text, re-enter the ids, and save.',
    );
  return (
    text
      // Brightspace prefixes ids with "#" so that spreadsheets leave them alone.
      .replace(/^#(?=[\p{L}\p{N}])/u, '')
      .replace(/^="(.*)"$/, '$1')
      .replace(/^'(?=[\d=+@-])/, '')
      .replace(/^(\d+)[.,]0$/, '$1')
  );
}

/** Moodle's `hiddenuser` string from mod_assign, in each language pack. */
const participantPattern =
  /^(?:participant|teilnehmer\/?in|participante|partecipante|deelnemer|deltagare|partaidea|dalyvis|katılımcı|συμμετέχων|участник|учасник|参加者|参与人|참가자) ?(\d+)$/i;

const totalsPattern =
  /^(?:sum|sums|total|totals|count|average|median|summe|gesamt|insgesamt|anzahl|somme|nombre|suma|totale|somma|totaal|aantal|antal|soma|итого|всего|合計|总计)\s*[:=]?\s*\d*$/i;

/** Returns whether a row is a total or a count of the rows above it. */
export function isTotalsRow(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  return (
    totalsPattern.test(filled[0] ?? '') && filled.slice(1).every((cell) => /^[\d.,]+$/.test(cell))
  );
}

/**
 * Returns whether a cell is a caption rather than an id or a name: "Signature:", "Printed on 22 Dec
 * 2026", "共 30 人".
 */
export function isCaption(text: string): boolean {
  const wordCount = text.split(' ').length;
  const isDated = wordCount > 2 && /\d/.test(text) && /\p{L}/u.test(text);
  const isSentence = wordCount > 3 && /(?: \p{Ll}+|\p{L}{3}[.!?])$/u.test(text);
  return isDated || isSentence || /[:：。]|^共.*人$/.test(text);
}

const metadataLabelPattern =
  /^(?:(?:due )?date|due|(?:max(?:imum|\.)? |total )?(?:points|score|marks)|out of|weight|category|(?:class )?(?:average|mean|median)|datum|(?:max\. )?punkte|durchschnitt|mittelwert|moyenne|barème|fecha|puntos|promedio|日期|满分|平均分)\s*:?$/i;

/**
 * Returns whether a row describes the gradebook's columns, like a "Date" or "Points" row.
 * `personal` has the row's id and name cells.
 */
export function isColumnMetadataRow(
  cells: readonly string[],
  personal: readonly string[],
): boolean {
  const [label = '', ...values] = cells.filter(Boolean);
  // A student could be named Date, but would also have an id.
  return (
    metadataLabelPattern.test(label) &&
    values.length > 0 &&
    personal.every((cell) => !cell || cell === label)
  );
}

/**
 * Strips the prefix from a Moodle worksheet's `Participant 4711`, because submission directories
 * use only the number.
 */
export function stripParticipantPrefix(text: string): string {
  return parseParticipantNumber(text) ?? text;
}

/**
 * Returns the number in `Participant 4711`, or undefined if the text isn't a Moodle participant
 * label.
 */
export function parseParticipantNumber(text: string): string | undefined {
  return participantPattern.exec(text)?.[1];
}

/** Returns whether a cell is empty or has a placeholder such as `-`, `n/a`, `no` or `0`. */
export function isBlankValue(text: string): boolean {
  return (
    noPattern.test(text) ||
    /^(?:[-–—_./?]+|0[0.,:]*|#?n\/?a|none|null|nan|keine?|нет|无|否|なし|없음)$/i.test(text)
  );
}

/**
 * Returns whether a cell means "no group". A single letter doesn't, because it may be a group name.
 */
export function isNoGroup(text: string): boolean {
  return (
    isGroupPlaceholder(text) ||
    (isBlankValue(text) && !/^\p{sc=Latin}$/u.test(text)) ||
    /^[([]?(?:(?:no|not|keine?|ohne|sans|aucune?|sin|sem|nessun|geen|ingen|без|нет)\b\D*(?:gr[ou]+p|groep|team|[eé]quip|assigned)\D*|none|unassigned|ungrouped|individual|alone|solo|tb[ad]|einzeln?|allein|未分组)[)\]]?$/i.test(
      text,
    )
  );
}

const yesPattern = /^(?:x|y|yes|true|1|ja|j|oui|o|si|sí|s|sim|wahr|vrai|verdadero|vero|✓|✔)$/i;
const noPattern = /^(?:|n|no|false|0|nein|non|não|nee|nej|falsch|faux|falso|-|–)$/i;

/** Returns whether a cell means yes: `x`, `true`, `ja`. */
export function isYes(text: string): boolean {
  return yesPattern.test(text);
}

/** Parses an "excused" cell. Throws ClassInputError if it means neither yes nor no. */
export function parseExcusedCell(text: string, where: string): boolean {
  if (isYes(text) || /^ex(?:cused)?$/i.test(text)) return true;
  if (noPattern.test(text)) return false;
  throw new ClassInputError(
    `${where}: excused is ${JSON.stringify(text)}, which is neither yes nor no.`,
    'Enter yes, or leave the cell empty.',
  );
}
