import {
  ClassInputError,
  type CourseClass,
  createMerge,
  type MergeReport,
  withCopy,
} from '../../../classroom/index.ts';
import { readCatalog } from '../../../exercises/index.ts';
import { courseRoot } from '../../../grader/index.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { pluralize } from '../../../text/words.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { printText } from '../../terminal.ts';
import { changeClass } from './change-class.ts';
import type { ClassGradeOptions } from './class-grade.ts';
import { gradeAdditions } from './grade-additions.ts';
import { printQuestions, printSection } from './print-findings.ts';
import { printGradeChanges } from './print-grade-changes.ts';

/** The options of `course class merge`. */
export interface ClassMergeOptions extends Pick<ClassGradeOptions, 'out' | 'sandbox'> {
  readonly keep?: readonly string[];
}

/** Merges the marking in a colleague's copy of the class, and lists any conflicts. */
export async function classMerge(path: string, options: ClassMergeOptions): Promise<ExitCode> {
  const { out, sandbox, keep = [] } = options;
  validateKeep(keep);
  const { report, code } = await changeClass(out, (course) =>
    withCopy({ path, out }, readCatalog(courseRoot), (copy) => mergeCopy(course, copy, options)),
  );
  const args = [path, '--out', out, ...(sandbox === 'auto' ? ['--sandbox', sandbox] : [])];
  printReport(report, out, `npx course class merge ${args.map(quoteShellArg).join(' ')}`);
  return report.conflicts.length + report.questions.length > 0 ? exitCode.notPassed : code;
}

async function mergeCopy(
  course: CourseClass,
  copy: CourseClass,
  { sandbox, keep }: ClassMergeOptions,
): Promise<{ readonly report: MergeReport; readonly code: ExitCode }> {
  const merge = await createMerge(course, copy, keep);
  let plan = await merge.plan();
  let code: ExitCode = exitCode.success;
  if (plan.needsEnrollment) {
    code = await gradeAdditions(course, { sandbox }, () => merge.apply(), copy);
    // If the colleague chose added work as the attempt that counts, it only has a number now.
    plan = await merge.plan();
  }
  if (!plan.isEmpty) {
    await merge.apply();
    await printGradeChanges(course, false);
  }
  return { report: await merge.report(), code };
}

function validateKeep(keep: readonly string[]): void {
  const fix = 'Use --keep mine, --keep theirs, or the codes in the list of conflicts.';
  const invalid = keep.find((value) => !/^(?:mine|theirs|[\da-f]{6})$/.test(value));
  if (invalid !== undefined)
    throw new ClassInputError(`${JSON.stringify(invalid)} isn't a valid value for --keep.`, fix);
  if (keep.includes('mine') && keep.includes('theirs'))
    throw new ClassInputError("--keep can't be both mine and theirs.", fix);
}

function printReport(report: MergeReport, out: string, command: string): void {
  printText(`\n${formatSummary(report)} The feedback pages are up to date.\n`);
  printSection('Merged, but check these', report.warnings, 'To change them, use `class mark`.');
  printSection(
    'Not merged',
    report.skipped,
    'If these should count, grade with the roster or download that has them, and merge again.',
  );
  printQuestions(report.questions, out);
  printSection(
    `${pluralize(report.conflicts.length, 'conflict')}, where your value counts until you choose`,
    report.conflicts.flatMap(({ subject, mine, theirs }) => [
      `${subject}:`,
      `  [${mine.code}] mine:   ${mine.text}`,
      `  [${theirs.code}] theirs: ${theirs.text}`,
    ]),
    `To settle them all, run one of these:\n  ${command} --keep mine\n  ${command} --keep theirs\nTo choose one by one, pass each value's code instead, as in --keep ${report.conflicts[0]?.theirs.code}.`,
  );
}

function formatSummary({ isShared, mergedCount, authors, settledCount }: MergeReport): string {
  if (isShared) return "Both folders use the same database, so there's nothing to merge.";
  const sentences = [
    mergedCount > 0 && `Merged ${pluralize(mergedCount, 'change')} by ${authors.join(', ')}.`,
    settledCount > 0 && `Settled ${pluralize(settledCount, 'conflict')}.`,
  ];
  return sentences.filter(Boolean).join(' ') || 'Nothing new was merged.';
}
