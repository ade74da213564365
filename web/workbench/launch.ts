import { LearnerContext, runTerminalUi } from '../../bin/index.ts';
import { courseRoot } from '../../grader/index.ts';
import { courseOutline } from '../../learner/index.ts';
import { CrashMarker } from '../storage/crash-marker.ts';
import { followAddress, readAddress } from './address-bar.ts';
import { surroundScreens } from './around-screens.ts';
import { Editor } from './editor.ts';
import { connectPanes } from './frame.ts';
import { pagePorts } from './ports.ts';
import { darkScheme, openTerminal, waitForEnter } from './terminal.ts';
import { words } from './wording.ts';

/** Opens the terminal UI beside the editor, and again whenever it is left. */
export async function launch(): Promise<never> {
  const note = new CrashMarker();
  const desk = new LearnerContext(
    await courseOutline(courseRoot, document.documentElement.lang),
    undefined,
  );
  // A browser has one place for it, so there is nothing to ask.
  if (!desk.hasWorkspace) desk.create();
  const editor = new Editor(
    () => terminal.focus(),
    (draft) => note.saveDraft(draft),
  );
  const terminal = openTerminal((path) => editor.open(path, null));
  const ports = await pagePorts(desk, editor, note);
  connectPanes(terminal, editor);
  // The screens choose their colors when they open.
  darkScheme.addEventListener('change', () => process.emit('SIGTERM', 'SIGTERM'));
  for (;;) {
    process.env.COURSE_THEME = darkScheme.matches ? 'dark' : 'light';
    const sitting = new AbortController();
    const { reason } = await runTerminalUi(ports, {
      start: readAddress(desk.course),
      onSessionStart(session) {
        followAddress(session, sitting.signal);
        surroundScreens(session, () => terminal.focus(), sitting.signal);
      },
    });
    sitting.abort();
    if (reason === 'quit') await waitForEnter(terminal, words.left);
    else if ('crash' in reason) await waitForEnter(terminal, words.crashed(reason.crash.message));
  }
}
