import { printText } from '../../terminal.ts';
import { withClass } from './change-class.ts';

/** Regenerates the class report and the learners' feedback pages from the stored results. */
export async function classReport({ out }: { readonly out: string }): Promise<void> {
  printText(`Class report: ${await withClass(out, (course) => course.report())}\n`);
}
