import { EventEmitter } from 'node:events';
import { type Instance, render } from 'ink';
import { isWindows } from '../../../platform/index.ts';
import { isInBackground, stopJob, waitForForeground } from '../../job-control.ts';
import { App, type AppSource } from '../app.tsx';
import type { FrameBuffer } from '../components/frame-buffer.ts';
import type { Size } from '../session/world.ts';
import type { Theme } from '../theme.ts';
import { AlternateScreen } from './alternate-screen.ts';
import { FrameWriter } from './frame-writer.ts';
import { joinKeys } from './join-keys.ts';
import type { LastWill } from './last-will.ts';
import { quietInput } from './quiet-input.ts';
import { SpokenWriter } from './spoken-writer.ts';

export interface StageFacts {
  readonly stdin: NodeJS.ReadStream & { readonly fd: number };
  readonly stdout: NodeJS.WriteStream;
  readonly theme: Theme;
  /** A screen reader reads: no second screen, and only what is new is written. */
  readonly spoken: boolean;
  readonly mouse: boolean;
  /** Gives the terminal back when this process cannot; null where nothing has to be given back. */
  readonly lastWill: LastWill | null;
}

/** SIGTTIN is left out: with a handler, a read from the background would be retried forever instead of stopping the job. */
const stopSignals = isWindows ? [] : (['SIGTSTP', 'SIGTTOU'] as const);

/** Where the app is played: the terminal is taken, lent, and given back as it was. */
export class Stage {
  private readonly screen: AlternateScreen;
  private readonly paper: FrameBuffer;
  private instance: Instance | null = null;
  /** Is the terminal somebody else's for a while? */
  private lent = false;
  private isClosed = false;
  /** Counts the SIGCONT signals. */
  private resumes = 0;
  private onStop = () => {};

  constructor(
    private readonly facts: StageFacts,
    private readonly failed: (error: Error) => void,
  ) {
    const write = (text: string) => void facts.stdout.write(text);
    this.screen = new AlternateScreen(write, facts.mouse);
    this.paper = facts.spoken ? new SpokenWriter(write) : new FrameWriter(write);
  }

  /** The terminal's size now. */
  size(): Size {
    const [columns, rows] = this.facts.stdout.getWindowSize?.() ?? [];
    return { columns: columns || 80, rows: rows || 24 };
  }

  open(source: AppSource): void {
    const { stdin, stdout, theme, spoken } = this.facts;
    this.onStop = () => void this.suspend(source);
    for (const signal of stopSignals) process.on(signal, this.onStop);
    if (!spoken) this.screen.enter();
    this.paper.invalidate();
    this.instance = render(<App source={source} theme={theme} paper={this.paper} />, {
      stdin: joinKeys(stdin, source),
      stdout: blankPaper(stdout),
      // Without delay: what is to be seen is written when React is done with it.
      debug: true,
      exitOnCtrlC: false,
      patchConsole: false,
    });
    this.facts.lastWill?.make();
    this.instance.waitUntilExit().catch((error: Error) => this.failed(error));
  }

  /** The terminal has another size, or somebody wrote on it. */
  redraw(): void {
    this.paper.invalidate();
  }

  /** Gives the terminal back as it was. */
  close(): void {
    this.isClosed = true;
    this.release();
  }

  /** Opens as soon as this job is in the foreground. Until then, it writes nothing. */
  async openInForeground(source: AppSource): Promise<void> {
    const { fd } = this.facts.stdin;
    this.lent = true;
    if (isInBackground(fd)) await waitForForeground(fd, () => this.isClosed);
    this.lent = false;
    if (!this.isClosed) this.open(source);
  }

  /** Takes the terminal again after somebody stopped this process and the shell had it meanwhile. */
  async retake(source: AppSource): Promise<void> {
    this.resumes += 1;
    if (!this.lent) await this.lend(source, async () => {});
  }

  /** Goes to sleep as Ctrl+Z effects, until the shell's `fg`. Windows has no such sleep. */
  async suspend(source: AppSource): Promise<void> {
    if (isWindows || this.lent) return;
    const { resumes } = this;
    await this.lend(source, async () => {
      // If `npx` stopped first, the shell has the terminal, and leaving raw mode has already stopped us until `fg`.
      if (this.resumes === resumes) await stopJob('SIGTSTP');
    });
  }

  /** Gives the terminal to a program; afterwards the app goes on where it was. */
  async lend(source: AppSource, use: () => Promise<void>): Promise<void> {
    this.lent = true;
    this.release();
    await quietInput(this.facts.stdin);
    try {
      await use();
    } finally {
      await this.openInForeground(source);
    }
  }

  private release(): void {
    for (const signal of stopSignals) process.off(signal, this.onStop);
    // The screen comes first, because leaving raw mode stops a job that is in the background.
    this.screen.leave();
    this.instance?.unmount();
    this.instance = null;
    this.facts.lastWill?.tearUp();
  }
}

/** What Ink takes for the terminal where it only lays out and listens: it may ask for the width. */
function blankPaper(stdout: NodeJS.WriteStream): NodeJS.WriteStream {
  return Object.defineProperties(new EventEmitter(), {
    columns: { get: () => stdout.columns },
    rows: { get: () => stdout.rows },
    write: { value: () => true },
  }) as unknown as NodeJS.WriteStream;
}
