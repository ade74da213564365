import { printText } from '../../terminal.ts';
import { withClass } from './change-class.ts';

/** Writes the class's page and the learners' feedback anew from what is stored. */
export async function classReport({ out }: { readonly out: string }): Promise<void> {
  printText(`Class report: ${await withClass(out, (course) => course.report())}\n`);
}
