import { exportFormats } from '../../../classroom/index.ts';
import { UsageError } from '../../../platform/index.ts';
import { escapeControlChars } from '../../../text/index.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';
import {
  type OutputOptions,
  prepareOutput,
  rejectUnusedOptions,
  resolveExportFormat,
  writeOutput,
} from './export-options.ts';
import { logStatus } from './log-status.ts';

/** The options of `course class export`. */
export interface ClassExportOptions extends OutputOptions {
  readonly out: string;
}

/**
 * Exports the class's results for another system. The exit code is 1 if any submitted work has no
 * grade or no feedback in the export, if the platform would reject a grade, or if the grades are
 * out of date.
 */
export async function classExport(options: ClassExportOptions): Promise<ExitCode> {
  const format = resolveExportFormat(options);
  if (format === undefined)
    throw new UsageError(
      'class export needs --into or --format.',
      `Use --into FILE to fill in a spreadsheet, or choose a --format: ${exportFormats.join(', ')}.`,
    );
  rejectUnusedOptions(options, exportFormats);
  const into = prepareOutput(options);
  return readClass(options.out, async (course) => {
    const exported = await course.exportAs(format, { ...options, into });
    writeOutput(options, exported.data);
    for (const remark of exported.remarks)
      printText(`${escapeControlChars(remark)}\n`, process.stderr);
    // A command that was killed may have saved new points, but not the pages that show them.
    if (!course.store.isOlder) await (await course.snapshotPages()).catchUp(logStatus);
    return exported.complete ? exitCode.success : exitCode.notPassed;
  });
}
