import { realpathSync, statSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import {
  archiveFormats,
  ClassInputError,
  type ExportFormat,
  exportFormats,
  isXlsx,
  preparePrivateFile,
  readInputBytes,
} from '../../../classroom/index.ts';
import { writeAtomically } from '../../../platform/atomic-write.ts';
import { UsageError } from '../../../platform/index.ts';

/**
 * The options of `class export` and `class term` that control how grades are written. `into` is the
 * teacher's existing spreadsheet to fill in, and `to` is the file to write instead of standard
 * output.
 */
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

interface OptionRule {
  readonly option: keyof OutputOptions;
  readonly flag: string;
  readonly formats: readonly ExportFormat[];
  readonly needsInto?: boolean;
}

/** The formats that each option applies to. `--into` without `--format` implies `csv`. */
const optionRules: readonly OptionRule[] = [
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

/**
 * Throws UsageError for an option that would have no effect. `supported` lists the command's
 * formats.
 */
export function rejectUnusedOptions(
  options: OutputOptions,
  supported: readonly ExportFormat[],
): void {
  const { format, into } = options;
  for (const { option, flag, formats, needsInto } of optionRules) {
    if (options[option] === undefined) continue;
    if (needsInto && into === undefined)
      throw new UsageError(
        `${flag} has no effect without --into.`,
        `Add --into FILE with the spreadsheet to fill in, or remove ${flag}.`,
      );
    if (formats.includes(resolveExportFormat(options)!)) continue;
    const context = format ? `with --format ${format}` : into ? 'with --into' : 'without --format';
    const validFormats = formats.filter((one) => supported.includes(one)).join(', ');
    throw new UsageError(
      `${flag} has no effect ${context}.`,
      `Remove it, or use it with one of these formats: ${validFormats}.`,
    );
  }
}

/** Returns the requested format, or the one that `--into` implies. */
export function resolveExportFormat<Format>({
  format,
  into,
}: {
  format?: Format;
  into?: string | undefined;
}) {
  return format ?? (into === undefined ? undefined : ('csv' as const));
}

/**
 * Reads the `--into` file, if any. Throws UsageError if the output would be unusable at its
 * destination.
 */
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
  // A corrupt workbook gets its own error message when it's parsed.
  const isCorrupt = !isWorkbook && /\.xlsx$/i.test(path ?? '');
  if (to !== path && !isCorrupt && (isWorkbook ? /\.(?:csv|tsv|txt)$/i : /\.xlsx$/i).test(to ?? ''))
    throw new UsageError(
      `${to} wouldn't open, because the export is ${isWorkbook ? 'a' : 'not a'} workbook.`,
      isWorkbook
        ? 'Use --to with a name ending in .xlsx.'
        : 'Use --to with a different extension, such as .csv.',
    );
  const [sourceExtension, targetExtension] = [path, to].map((name) =>
    /\.xl[st][xm]$/i.exec(name ?? '')?.[0].toLowerCase(),
  );
  if (isWorkbook && sourceExtension && targetExtension && sourceExtension !== targetExtension)
    throw new UsageError(
      `Excel wouldn't open ${to}, because ${path} is an ${sourceExtension} file.`,
      `Use --to with a name ending in ${sourceExtension}.`,
    );
  return into;
}

/**
 * Prints an export, or writes it to `--to`. When that overwrites the teacher's own spreadsheet, the
 * write is atomic, so that a full disk can't destroy it.
 */
export function writeOutput({ to, into }: OutputOptions, data: string | Uint8Array): void {
  if (to === undefined && process.stdout instanceof Socket) return void process.stdout.write(data);
  // When it's redirected to a file, `process.stdout` silently drops what doesn't fit on the disk.
  if (to === undefined) return void writeFileSync(process.stdout.fd, data);
  try {
    const exists = statSync(to, { throwIfNoEntry: false })?.isFile();
    const overwritesInput = exists && into !== undefined && realpathSync(to) === realpathSync(into);
    const mode = preparePrivateFile(to);
    if (overwritesInput) writeAtomically(to, data);
    else writeFileSync(to, data, { mode });
  } catch (error) {
    const { code, syscall } = error as NodeJS.ErrnoException;
    if (syscall === 'write' || code === 'ENOSPC') throw Object.assign(error as Error, { path: to });
    throw new ClassInputError(
      `Can't write ${to} (${code}).`,
      'Set --to to a file in an existing, writable folder. If the file is open in a spreadsheet program, close it.',
    );
  }
}

function isArchive(format: ExportFormat | undefined): boolean {
  return archiveFormats.some((one) => one === format);
}
