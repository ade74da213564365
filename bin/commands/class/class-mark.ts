import { openMarking } from '../../../classroom/index.ts';
import { waitForAbort, withInterrupt } from '../../interrupt.ts';
import { printText } from '../../terminal.ts';
import { rethrowPortError } from '../debugger-messages.ts';
import { withClass } from './change-class.ts';
import { logStatus } from './log-status.ts';
import { openBrowser } from './open-browser.ts';

interface MarkOptions {
  readonly out: string;
  readonly port: number;
  readonly browser: boolean;
}

/** Serves the class's marking UI in the browser until the user stops the command. */
export async function classMark({ out, port, browser }: MarkOptions): Promise<void> {
  return withClass(out, async (course) => {
    for (const remark of (await course.checkStaleness()).remarks) logStatus(remark);
    const marking = await openMarking(course, port, logStatus).catch(rethrowPortError(port));
    const { address } = marking;
    const interrupted = withInterrupt(waitForAbort);
    printText(
      `Open this link to mark the class, and don't share it:\n\n  ${address}\n\nComments are saved immediately. Press Ctrl+C to stop.\n`,
    );
    const closeBrowserPage = browser ? openBrowser(address) : () => {};
    await interrupted;
    closeBrowserPage();
    await marking.close();
    printText('\nThe class report and feedback pages now include your changes.\n');
  });
}
