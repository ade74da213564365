import { printText } from '../../terminal.ts';
import { readClass } from './change-class.ts';
import { logStatus } from './log-status.ts';

/** Regenerates the class report and the learners' feedback pages from the stored results. */
export async function classReport({ out }: { readonly out: string }): Promise<void> {
  await readClass(out, async (course) => {
    printText(`Class report: ${await course.report()}\n`);
    for (const remark of (await course.checkStaleness()).remarks) logStatus(remark);
  });
}
