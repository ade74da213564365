import { LearnerContext, runTerminalUi } from '../../bin/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { readCourseOutline } from '../../learner/index.ts';
import { CrashMarker } from '../storage/crash-marker.ts';
import { readAddress, syncAddressBar } from './address-bar.ts';
import { Editor } from './editor.ts';
import { connectPanes } from './frame.ts';
import { createBrowserPorts } from './ports.ts';
import { syncPageWithSession } from './sync-page.ts';
import { darkScheme, openTerminal, waitForEnter } from './terminal.ts';
import { workbenchMessages } from './wording.ts';

/** Runs the terminal UI next to the editor, and reopens it whenever it exits. */
export async function launch(): Promise<never> {
  const crashMarker = new CrashMarker();
  const context = new LearnerContext(
    await readCourseOutline(courseRoot, document.documentElement.lang),
    undefined,
  );
  // There's only one possible workspace location in a browser, so don't ask.
  if (!context.hasWorkspace) context.create();
  const editor = new Editor(
    () => terminal.focus(),
    (draft) => crashMarker.saveDraft(draft),
  );
  const terminal = openTerminal((path) => editor.open(path, null));
  const ports = await createBrowserPorts(context, editor, crashMarker);
  connectPanes(terminal, editor);
  // The UI picks its colors at startup, so restart it when the color scheme changes.
  darkScheme.addEventListener('change', () => process.emit('SIGTERM', 'SIGTERM'));
  for (;;) {
    process.env.COURSE_THEME = darkScheme.matches ? 'dark' : 'light';
    const sessionController = new AbortController();
    const { reason } = await runTerminalUi(ports, {
      start: readAddress(context.course),
      onSessionStart(session) {
        syncAddressBar(session, sessionController.signal);
        syncPageWithSession(session, () => terminal.focus(), sessionController.signal);
      },
    });
    sessionController.abort();
    if (reason === 'quit') await waitForEnter(terminal, workbenchMessages.closed);
    else if ('crash' in reason)
      await waitForEnter(terminal, workbenchMessages.crashed(reason.crash.message));
  }
}
