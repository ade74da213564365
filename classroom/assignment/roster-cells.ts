import { ClassInputError } from './class-input-error.ts';
import { findDuration } from './duration.ts';
import type { Extension } from './late.ts';
import { parseWhen } from './when.ts';

/** An id as it was before a spreadsheet changed it. Throws ClassInputError where digits are lost. */
export function readId(text: string, where: string): string {
  if (/^\d(?:[.,]\d+)?e\+?\d+$/i.test(text))
    throw new ClassInputError(
      `${where}: the id "${text}" is a number that a spreadsheet has rounded, so its last digits are lost.`,
      'In the spreadsheet, format the column as Text, re-enter the ids, and save.',
    );
  return (
    text
      // Brightspace writes "#" before ids, so that spreadsheets leave them alone.
      .replace(/^#(?=[\p{L}\p{N}])/u, '')
      .replace(/^="(.*)"$/, '$1')
      .replace(/^'(?=[\d=+@-])/, '')
      .replace(/^(\d+)[.,]0$/, '$1')
  );
}

/** The string `hiddenuser` of mod_assign in Moodle's language packs. */
const participant =
  /^(?:participant|teilnehmer\/?in|participante|partecipante|deelnemer|deltagare|partaidea|dalyvis|katılımcı|συμμετέχων|участник|учасник|参加者|参与人|참가자) ?(\d+)$/i;

const sums =
  /^(?:sum|sums|total|totals|count|average|median|summe|gesamt|insgesamt|anzahl|somme|nombre|suma|totale|somma|totaal|aantal|antal|soma|итого|всего|合計|总计)\s*[:=]?\s*\d*$/i;

/** Whether a row only counts those above it. */
export function isSum(cells: readonly string[]): boolean {
  const filled = cells.filter(Boolean);
  return sums.test(filled[0] ?? '') && filled.slice(1).every((cell) => /^[\d.,]+$/.test(cell));
}

/** Whether a cell is a caption rather than an id or a name: "Signature:", "Printed on 22 Dec 2026", "共 30 人". */
export function isCaption(text: string): boolean {
  const words = text.split(' ').length;
  const isDated = words > 2 && /\d/.test(text) && /\p{L}/u.test(text);
  const isSentence = words > 3 && /(?: \p{Ll}+|\p{L}{3}[.!?])$/u.test(text);
  return isDated || isSentence || /[:：。]|^共.*人$/.test(text);
}

const labels =
  /^(?:(?:due )?date|due|(?:max(?:imum|\.)? |total )?(?:points|score|marks)|out of|weight|category|(?:class )?(?:average|mean|median)|datum|(?:max\. )?punkte|durchschnitt|mittelwert|moyenne|barème|fecha|puntos|promedio|日期|满分|平均分)\s*:?$/i;

/** Whether a row tells of the gradebook's columns, as "Date" and "Points" do. `personal` are its cells for ids and names. */
export function isAboutColumns(cells: readonly string[], personal: readonly string[]): boolean {
  const [label = '', ...values] = cells.filter(Boolean);
  // A learner can be called Date, but then has an id too.
  return (
    labels.test(label) && values.length > 0 && personal.every((cell) => !cell || cell === label)
  );
}

/** Moodle's worksheets call a learner `Participant 4711`; its folders of submissions have the number alone. */
export function readIdentifier(text: string): string {
  return readParticipant(text) ?? text;
}

/** The number in `Participant 4711`; undefined where Moodle did not write the text. */
export function readParticipant(text: string): string | undefined {
  return participant.exec(text)?.[1];
}

/** `48h`, `2 days`, or a moment; null for an empty cell. */
export function readExtension(
  text: string,
  where: string,
  timeZone: string | null,
): Extension | null {
  if (isNothing(text)) return null;
  const duration = findDuration(text);
  if (duration?.isWhole) return duration.length;
  return { untilMs: parseWhen(text, `${where}: extension`, timeZone) };
}

/** Whether a cell is empty or says so: `-`, `n/a`, `no`, `0`. */
export function isNothing(text: string): boolean {
  return (
    no.test(text) ||
    /^(?:[-–—_./?]+|0[0.,:]*|#?n\/?a|none|null|nan|keine?|нет|无|否|なし|없음)$/i.test(text)
  );
}

/** Whether a cell says that a learner is in no group. One letter can be a group's name. */
export function isNoGroup(text: string): boolean {
  return (
    (isNothing(text) && !/^\p{sc=Latin}$/u.test(text)) ||
    /^[([]?(?:(?:no|not|keine?|ohne|sans|aucune?|sin|sem|nessun|geen|ingen|без|нет)\b\D*(?:gr[ou]+p|groep|team|[eé]quip|assigned)\D*|none|unassigned|ungrouped|individual|alone|solo|tb[ad]|einzeln?|allein|未分组)[)\]]?$/i.test(
      text,
    )
  );
}

const yes = /^(?:x|y|yes|true|1|ja|j|oui|o|si|sí|s|sim|wahr|vrai|verdadero|vero|✓|✔)$/i;
const no = /^(?:|n|no|false|0|nein|non|não|nee|nej|falsch|faux|falso|-|–)$/i;

/** Whether a cell says yes: `x`, `true`, `ja`. */
export function isYes(text: string): boolean {
  return yes.test(text);
}

/** Whether a learner is excused. Throws ClassInputError for a word that is neither yes nor no. */
export function readExcused(text: string, where: string): boolean {
  if (isYes(text) || /^ex(?:cused)?$/i.test(text)) return true;
  if (no.test(text)) return false;
  throw new ClassInputError(
    `${where}: excused is ${JSON.stringify(text)}, which is neither yes nor no.`,
    'Enter yes, or leave the cell empty.',
  );
}
