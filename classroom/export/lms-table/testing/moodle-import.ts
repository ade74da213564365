import { parse } from 'csv-parse/sync';

/** The words of one of Moodle's languages that its import looks for. */
export interface MoodleWords {
  readonly identifier: string;
  readonly participant: string;
  readonly grade: string;
  readonly graded: string;
  readonly comments: string;
  readonly decimalSign: string;
}

/** What Moodle would store for a learner, by the number of the participant. */
export interface MoodleGrade {
  readonly grade: number | null;
  readonly comment: string;
}

/** Reads a worksheet by the rules of Moodle's mod/assign/feedback/offline. Throws where Moodle refuses it. */
export function importIntoMoodle(
  data: string | Uint8Array,
  words: MoodleWords,
  maximum: number,
): Readonly<Record<string, MoodleGrade>> {
  const [header, ...lines] = parse(Buffer.from(data), { bom: true }) as [string[], ...string[][]];
  const [id, grade, graded] = [words.identifier, words.grade, words.graded].map((name) =>
    header.indexOf(name),
  );
  if (Math.min(id!, grade!, graded!) < 0) throw new Error('invalidgradeimport');
  const comments = header.indexOf(words.comments);
  return Object.fromEntries(
    lines.map((line) => {
      const points = unformat(line[grade!]!, words.decimalSign);
      const counts = points !== null && points >= 0 && points <= maximum;
      const comment = comments < 0 ? '' : line[comments]!;
      return [
        line[id!]!.slice(words.participant.length),
        { grade: counts ? points : null, comment },
      ];
    }),
  );
}

/** As PHP's `(float)` reads it: up to the first character that is no number's. */
function unformat(text: string, decimalSign: string): number | null {
  const plain = text.replaceAll(' ', '').replace(decimalSign, '.');
  return plain === '' ? null : Number.parseFloat(plain) || 0;
}
