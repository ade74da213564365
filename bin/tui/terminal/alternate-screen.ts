/**
 * Enables button and wheel reports (1000) in SGR encoding (1006), which works for any column, and
 * focus reports (1004), to recognize a click that only focused the window.
 */
const mouseModes = [1000, 1006, 1004];
const pasteMode = 2004;

/** Turns off mouse, focus and paste reports, so that the terminal only sends keys. */
export const disableReports = setModes([...mouseModes, pasteMode], 'l');

const enterSequence = '\u001b[?1049h\u001b[?25l\u001b[H';
// Clears the screen first, because after a resize tmux would copy some of its rows to the main
// screen.
const leaveSequence = '\u001b[2J\u001b[H\u001b[?25h\u001b[0m\u001b[?1049l';

/** The terminal's alternate screen buffer. Leaving it restores the main screen's content. */
export class AlternateScreen {
  private entered = false;
  private readonly leaveAtExit = () => this.leave();

  constructor(
    private readonly write: (text: string) => void,
    private readonly mouse: boolean,
  ) {}

  enter(): void {
    if (this.entered) return;
    this.entered = true;
    process.on('exit', this.leaveAtExit);
    this.write(enterSequence + setModes([pasteMode, ...(this.mouse ? mouseModes : [])], 'h'));
  }

  /**
   * Restores the cursor, the mouse and the main screen. Safe to call repeatedly, and while the
   * process is exiting.
   */
  leave(): void {
    if (!this.entered) return;
    this.entered = false;
    process.off('exit', this.leaveAtExit);
    this.write(disableReports + leaveSequence);
  }
}

function setModes(modes: readonly number[], to: 'h' | 'l'): string {
  return modes.map((mode) => `\u001b[?${mode}${to}`).join('');
}
