import { parse } from 'csv-parse/sync';

/** The localized strings that Moodle's import looks for. */
export interface MoodleStrings {
  readonly identifier: string;
  readonly participant: string;
  readonly grade: string;
  readonly graded: string;
  readonly comments: string;
  readonly decimalSign: string;
}

/** The grade and comment that Moodle would store for a participant. */
export interface MoodleGrade {
  readonly grade: number | null;
  readonly comment: string;
}

/**
 * Simulates Moodle's worksheet import and returns the grades by participant number. Throws if
 * Moodle would reject the file.
 * Upstream: mod/assign/feedback/offline.
 */
export function importIntoMoodle(
  data: string | Uint8Array,
  strings: MoodleStrings,
  maximum: number,
  /** The participants whose grade is locked or overridden in the gradebook. */
  locked: readonly string[] = [],
): Readonly<Record<string, MoodleGrade>> {
  const [header, ...lines] = parse(Buffer.from(data), { bom: true }) as [string[], ...string[][]];
  const [id, grade, graded] = [strings.identifier, strings.grade, strings.graded].map((name) =>
    header.indexOf(name),
  );
  if (Math.min(id!, grade!, graded!) < 0) throw new Error('invalidgradeimport');
  const comments = header.indexOf(strings.comments);
  return Object.fromEntries(
    lines.map((line) => {
      const points = unformat(line[grade!]!, strings.decimalSign);
      const participant = line[id!]!.slice(strings.participant.length);
      const isValid =
        !locked.includes(participant) && points !== null && points >= 0 && points <= maximum;
      const comment = comments < 0 ? '' : line[comments]!;
      return [participant, { grade: isValid ? points : null, comment }];
    }),
  );
}

/** Parses a number like PHP's `(float)` cast, which stops at the first non-numeric character. */
function unformat(text: string, decimalSign: string): number | null {
  const normalized = text.replaceAll(' ', '').replace(decimalSign, '.');
  return normalized === '' ? null : Number.parseFloat(normalized) || 0;
}
