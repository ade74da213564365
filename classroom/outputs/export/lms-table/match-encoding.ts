import { ClassInputError } from '../../../inputs/common/class-input-error.ts';
import {
  type Encoding,
  getUnicode,
  isUnicode,
  saveAsUtf8Hint,
  type TextFile,
} from '../../../inputs/tables/encoding.ts';
import { listNonAsciiWords, matchReadings } from '../../../inputs/tables/readings.ts';
import type { GradebookRow } from '../../../points/gradebook/gradebook.ts';
import { findGbkReading } from '../../../store/migration/gbk-roster.ts';

/**
 * Returns the encoding in which a table has the names of these students, or the name of its `column`.
 * Throws ClassInputError if there is none.
 */
export function matchEncoding(
  file: TextFile,
  rows: readonly Pick<GradebookRow, 'learner'>[],
  column = '',
): Encoding {
  const known = [column, ...rows.flatMap(({ learner }) => [learner.id, learner.name])];
  if (isUnicode(file.bytes)) return findGbkReading(file.bytes, known) ?? getUnicode(file.bytes);
  const { best, isConfirmed } = matchReadings(file, known);
  // Names in ASCII are the same in every code page.
  if (!isConfirmed && known.flatMap(listNonAsciiWords).length > 0)
    throw new ClassInputError(
      `${file.path} isn't UTF-8, and none of the class's names shows which encoding it's in.`,
      `Open it in the program that created it, and ${saveAsUtf8Hint}.`,
    );
  // Several code pages may fit, so only write text that they all store the same way.
  const { encoding } = best[0]!;
  const encode = (text: string): Uint8Array | null => {
    const bytes = encoding.encode(text);
    return bytes && best.every((one) => one.encoding.decode(bytes) === text) ? bytes : null;
  };
  return { ...encoding, encode };
}
