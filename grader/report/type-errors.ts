// A type error may or may not be why a test fails, and nothing in a record can settle that. So every
// failure comes with the file's type errors, and this only decides their order.
import { type Line, line, truncateAtWord, wrapLine } from '../../text/index.ts';
import { joinItems, joinSentences, plural, t } from '../../text/messages.ts';
import type { TypeErrors } from '../type-error-context.ts';
import type { ResultRecord } from '../verdict/record.ts';
import { type Failure, getSymptoms } from '../verdict/symptoms.ts';

const maxQuotedErrors = 3;
/** The rows that the quoted errors share on a terminal. */
const maxQuotedRows = 4;
const maxListedLines = 4;
/** The compiler's codes for "implicitly has an 'any' type", which only ask for an annotation. */
const missingAnnotationPattern = /^TS70(0[568]|1[019]|2[23]|3[14]):/;

/**
 * Splits the type errors into the few to quote with a failure, and the others. The line that threw
 * comes first, then the functions that the test called, and missing annotations come last.
 */
export function splitTypeErrors(
  { typeErrors }: ResultRecord,
  failure: Failure,
): { quoted: TypeErrors; others: TypeErrors } {
  const { at, called } = getSymptoms(failure);
  const rank = (error: TypeErrors[number]): number => {
    if (missingAnnotationPattern.test(error.message)) return 3;
    if (error.at.file === at?.file && error.at.line === at.line) return 0;
    return called.includes(error.within ?? '') ? 1 : 2;
  };
  const sorted = (typeErrors ?? []).toSorted((a, b) => rank(a) - rank(b));
  // A file without annotations has dozens of those errors, and one is enough to say so.
  const quoted = sorted.slice(0, maxQuotedErrors).filter((error, i) => i === 0 || rank(error) < 3);
  return { quoted, others: sorted.slice(quoted.length) };
}

/**
 * Renders the type errors that go with a failure: always the first, the next ones if they fit, and
 * the line numbers of the rest. `howToList` tells the reader how to see them all.
 */
export function typeErrorLines(
  record: ResultRecord,
  failure: Failure,
  width: number,
  howToList: string,
): Line[] {
  const { quoted, others } = splitTypeErrors(record, failure);
  const { file } = record.submission;
  const rows: Line[] = [];
  for (const error of quoted) {
    const wrapped = wrapLine(truncateAtWord(line(formatTypeError(error, file)), 3 * width), width);
    if (rows.length > 0 && rows.length + wrapped.length > maxQuotedRows) others.unshift(error);
    else rows.push(...wrapped);
  }
  if (others.length === 0) return rows;
  return [...rows, ...wrapLine(line(joinSentences([listLines(others, file), howToList])), width)];
}

function listLines(errors: TypeErrors, file: string): string {
  const sorted = errors.toSorted((a, b) => a.at.line - b.at.line);
  const lines = [...new Set(sorted.map(({ at }) => formatLine(at, file)))];
  const listed = lines.length > maxListedLines ? [...lines.slice(0, maxListedLines), '…'] : lines;
  return plural(
    'Another type error on line {lines}.',
    'More type errors on lines {lines}.',
    lines.length,
    {
      lines: joinItems(listed),
    },
  );
}

/** Formats a type error without its TS code, which means nothing to a learner. */
function formatTypeError({ at, message }: TypeErrors[number], file: string): string {
  return t('Type error on line {line}: {message}', {
    line: formatLine(at, file),
    message: message.replace(/^TS\d+: /, ''),
  });
}

/** Formats a line number, along with its file unless that's the exercise's own. */
function formatLine(at: TypeErrors[number]['at'], file: string): string {
  return at.file === file ? String(at.line) : `${at.line} (${at.file})`;
}
