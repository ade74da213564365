import { basename } from 'node:path';
import { decodeText } from '../../../text/index.ts';
import {
  Answers,
  abbreviate,
  type Choices,
  formatAnswerInstructions,
  type StoredAnswers,
} from '../../inputs/assignment/answers.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { type Encoding, isUnicode, saveAsUtf8Hint } from '../../inputs/tables/encoding.ts';
import { isXlsx } from '../../inputs/tables/file-format.ts';
import {
  listDistinctReadings,
  listNonAsciiWords,
  matchReadings,
  type Reading,
} from '../../inputs/tables/readings.ts';
import { findGbkReading } from '../../store/migration/gbk-roster.ts';
import type { WeekInputs } from './graded-inputs.ts';
import { hashOriginal, type InputFile, readSavedCopy } from './input-files.ts';

type Week = Pick<WeekInputs, 'setup' | 'knownTexts'>;

/** The answers of a `class grade` command: those on its command line, and all that it will store. */
export interface RunAnswers {
  readonly given: StoredAnswers | undefined;
  readonly all?: Answers;
}

/**
 * Adds the encoding to a roster or an assignment that isn't Unicode. It comes from the teacher's
 * answer, or else from the first of the `weeks` that knows it. Otherwise, this throws a
 * ClassInputError that asks the teacher.
 */
export function addEncoding<File extends InputFile>(
  file: File,
  weeks: readonly Week[],
  answers?: RunAnswers,
): File {
  const subject = getSubject(file);
  const answer = new Answers(answers?.given).getText(subject);
  if (answer !== undefined) answers?.all?.tryParse(subject, () => requireQuestion(file));
  if (file.trimmed || isXlsx(file.bytes)) return file;
  if (isUnicode(file.bytes)) {
    const week = weeks.find((one) => wasGradedWith(one, file));
    return { ...file, encoding: week && findGbkReading(file.bytes, week.knownTexts) };
  }
  const recalled = weeks.map((week) => recallEncoding(file, week)).find(Boolean);
  if (recalled && answer === undefined) return { ...file, encoding: recalled };
  const { all } = matchReadings(file, weeks[0]?.knownTexts ?? []);
  const chosen = all.find(({ encoding }) => encoding.name.toLowerCase() === answer?.toLowerCase());
  if (chosen) return { ...file, encoding: chosen.encoding };
  const problem = answer === undefined ? "isn't UTF-8" : `can't be read as "${answer}"`;
  throw new ClassInputError(
    `${file.path} ${problem}. Which of the spellings below is right?`,
    `${formatAnswerInstructions(subject, listChoices(all))}\nOr ${saveAsUtf8Hint}.`,
  );
}

/** Returns the class's copy of its assignment file, if it has one. */
export function readSavedAssignment(week: Week): InputFile | undefined {
  const { assignment } = week.setup;
  return assignment ? addEncoding(readSavedCopy(assignment), [week]) : undefined;
}

/** Leaves out the folder, because commands are run from different ones. */
function getSubject({ path }: InputFile): string {
  return `encoding of ${abbreviate(basename(path))}`;
}

/** Throws ClassInputError if a file needs no answer. One that the teacher has declined may have. */
function requireQuestion(file: InputFile): true {
  if (file.declined || file.trimmed || !(isUnicode(file.bytes) || isXlsx(file.bytes))) return true;
  throw new ClassInputError(
    `The answer for "${getSubject(file)}" has no effect, because that file is already Unicode.`,
    'Remove this --answer.',
  );
}

/**
 * The file may have been saved again in another encoding, or replaced. So the week's answer only
 * counts as long as it spells the week's names.
 */
function recallEncoding(file: InputFile, week: Week): Encoding | undefined {
  const cells = listSavedCells(week);
  const { best, isConfirmed } = matchReadings(file, [...week.knownTexts, ...cells]);
  const answer = new Answers(week.setup.answers).getText(getSubject(file))?.toLowerCase();
  const answered = best.find(({ encoding }) => encoding.name.toLowerCase() === answer);
  if (wasGradedWith(week, file)) return (answered ?? best[0]!).encoding;
  // If the week's roster only has ASCII names, there's nothing to check its answer against.
  if (!isConfirmed)
    return cells.flatMap(listNonAsciiWords).length === 0 ? answered?.encoding : undefined;
  const [only, other] = listDistinctReadings(best);
  return answered?.encoding ?? (other ? undefined : only!.encoding);
}

function listSavedCells({ setup: { roster } }: Week): string[] {
  if (!roster?.trimmed) return [];
  return [decodeText(readSavedCopy(roster).bytes), JSON.stringify(roster.trimmed.extras)];
}

function wasGradedWith({ setup }: Week, file: InputFile): boolean {
  return [setup.roster, setup.previousRoster, setup.assignment].some(
    (saved) => saved && hashOriginal(readSavedCopy(saved)) === hashOriginal(file),
  );
}

function listChoices(readings: readonly Reading[]): Choices {
  const distinct = listDistinctReadings(readings);
  const shown = chooseSamples(distinct);
  return Object.fromEntries(
    distinct.map((one) => [
      one.encoding.name,
      `${quote(one, shown)} (${one.encoding.description})`,
    ]),
  );
}

/** Returns the indexes of as few cells as it takes to tell the readings apart. */
function chooseSamples(readings: readonly Reading[]): number[] {
  const countSpellings = (indexes: readonly number[]): number =>
    new Set(readings.map((one) => quote(one, indexes))).size;
  const { cells } = readings[0]!;
  let shown: number[] = [];
  // Start at the end, because the first cells may be headers.
  for (const index of [...cells.keys()].filter((one) => cells[one]).reverse()) {
    const count = countSpellings([...shown, index]);
    if (shown.length > 0 && count === countSpellings(shown)) continue;
    shown = countSpellings([index]) === count ? [index] : [...shown, index];
    if (count === readings.length) break;
  }
  return shown;
}

function quote({ cells }: Reading, indexes: readonly number[]): string {
  return indexes.map((index) => abbreviate(cells[index] ?? '')).join(', ');
}
