import { realpathSync, statSync, writeFileSync } from 'node:fs';
import writeFileAtomic from 'write-file-atomic';
import {
  archiveFormats,
  ClassInputError,
  type ExportFormat,
  exportFormats,
  isXlsx,
  readInputBytes,
} from '../../../classroom/index.ts';
import { UsageError } from '../../../platform/index.ts';

/** The options of `class export` and `class term` that say what is written, and where. */
export interface OutputOptions {
  readonly format?: ExportFormat | undefined;
  readonly to?: string | undefined;
  readonly into?: string | undefined;
  readonly column?: string | undefined;
  readonly sheet?: string | undefined;
  readonly outOf?: number | undefined;
  readonly zeros?: boolean | undefined;
  readonly learner?: string | undefined;
}

interface Effect {
  readonly option: keyof OutputOptions;
  readonly flag: string;
  readonly formats: readonly ExportFormat[];
  readonly needsInto?: boolean;
}

/** With which formats an option has an effect. `--into` alone means `csv`. */
const effects: readonly Effect[] = [
  { option: 'into', flag: '--into', formats: ['csv', 'canvas', 'moodle', 'moodle-feedback'] },
  { option: 'column', flag: '--column', formats: ['csv', 'canvas'], needsInto: true },
  { option: 'sheet', flag: '--sheet', formats: ['csv'], needsInto: true },
  { option: 'outOf', flag: '--out-of', formats: ['csv'], needsInto: true },
  { option: 'to', flag: '--to', formats: exportFormats },
  { option: 'zeros', flag: '--zeros', formats: exportFormats.filter((one) => !isArchive(one)) },
  {
    option: 'learner',
    flag: '--learner',
    formats: ['gradescope', 'junit', 'github', ...archiveFormats],
  },
];

/** Throws UsageError for an option that would change nothing. `offered` are the formats of the command. */
export function refuseIdleOptions(options: OutputOptions, offered: readonly ExportFormat[]): void {
  const { format, into } = options;
  for (const { option, flag, formats, needsInto } of effects) {
    if (options[option] === undefined) continue;
    if (needsInto && into === undefined)
      throw new UsageError(
        `${flag} has no effect without --into.`,
        `Add --into FILE with the spreadsheet to fill in, or remove ${flag}.`,
      );
    if (formats.includes(formatOf(options)!)) continue;
    const given = format ? `with --format ${format}` : into ? 'with --into' : 'without --format';
    const others = formats.filter((one) => offered.includes(one)).join(', ');
    throw new UsageError(
      `${flag} has no effect ${given}.`,
      `Remove it, or use it with one of these formats: ${others}.`,
    );
  }
}

/** The format that was named, or else the one that `--into` means. */
export function formatOf<Format>({ format, into }: { format?: Format; into?: string | undefined }) {
  return format ?? (into === undefined ? undefined : ('csv' as const));
}

/** The file of `--into`. Throws an error with a remedy if the output could not be used where it is to go. */
export function prepareOutput({ format, into: path, to }: OutputOptions) {
  const into = path === undefined ? undefined : { bytes: readInputBytes(path, 'table'), path };
  const isWorkbook = into !== undefined && isXlsx(into.bytes);
  if (into?.bytes.length === 0)
    throw new UsageError(
      `${path} is empty.`,
      `If you used > ${path}, your shell emptied the file. Get a fresh copy and use --to instead.`,
    );
  if (isWorkbook && (format ?? 'csv') !== 'csv')
    throw new UsageError(
      `${path} is a workbook, but --format ${format} needs that platform's CSV export.`,
      'To fill in the workbook, remove --format.',
    );
  if (to === undefined && process.stdout.isTTY && (isWorkbook || isArchive(format)))
    throw new UsageError(
      `${isWorkbook ? `${path} is a workbook` : `The ${format} format is a zip archive`}, which can't be printed to a terminal.`,
      `Write it to a file instead: --to ${isWorkbook ? 'filled.xlsx' : 'feedback.zip'}`,
    );
  // A damaged workbook gets its own message when it is read.
  const isDamaged = !isWorkbook && /\.xlsx$/i.test(path ?? '');
  if (to !== path && !isDamaged && (isWorkbook ? /\.(?:csv|tsv|txt)$/i : /\.xlsx$/i).test(to ?? ''))
    throw new UsageError(
      `${to} wouldn't open, because the export is ${isWorkbook ? 'a' : 'not a'} workbook.`,
      isWorkbook
        ? 'Use --to with a name ending in .xlsx.'
        : 'Use --to with a different extension, such as .csv.',
    );
  const [from, target] = [path, to].map((name) =>
    /\.xl[st][xm]$/i.exec(name ?? '')?.[0].toLowerCase(),
  );
  if (isWorkbook && from && target && from !== target)
    throw new UsageError(
      `Excel wouldn't open ${to}, because ${path} is an ${from} file.`,
      `Use --to with a name ending in ${from}.`,
    );
  return into;
}

/** Prints an export, or writes it to `--to`. The teacher's own table is replaced in one step, so that a full disk cannot destroy it. */
export function writeOutput({ to, into }: OutputOptions, data: string | Uint8Array): void {
  if (to === undefined) return void process.stdout.write(data);
  try {
    const exists = statSync(to, { throwIfNoEntry: false })?.isFile();
    const isOwn = exists && into !== undefined && realpathSync(to) === realpathSync(into);
    (isOwn ? writeFileAtomic.sync : writeFileSync)(to, data);
  } catch (error) {
    throw new ClassInputError(
      `Can't write ${to} (${(error as NodeJS.ErrnoException).code}).`,
      'Set --to to a file in an existing folder. If the file is open in a spreadsheet program, close it.',
    );
  }
}

function isArchive(format: ExportFormat | undefined): boolean {
  return archiveFormats.some((one) => one === format);
}
