/** Buttons and wheel, in the form that has room for any column; and the focus, to know the click that only gave it. */
const mouseModes = [1000, 1006, 1004];
const pasteMode = 2004;

/** After this, the terminal sends only keys again. */
export const stopReports = setModes([...mouseModes, pasteMode], 'l');

const enter = '\u001b[?1049h\u001b[?25l\u001b[H';
// Cleared first: after a resize tmux would bring rows of it back to the first screen.
const leave = '\u001b[2J\u001b[H\u001b[?25h\u001b[0m\u001b[?1049l';

/** The terminal's second screen: what stood on the first one is there again afterwards. */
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
    this.write(enter + setModes([pasteMode, ...(this.mouse ? mouseModes : [])], 'h'));
  }

  /** Gives cursor, mouse and first screen back. Can be called at any time, also twice, also while the process dies. */
  leave(): void {
    if (!this.entered) return;
    this.entered = false;
    process.off('exit', this.leaveAtExit);
    this.write(stopReports + leave);
  }
}

function setModes(modes: readonly number[], to: 'h' | 'l'): string {
  return modes.map((mode) => `\u001b[?${mode}${to}`).join('');
}
