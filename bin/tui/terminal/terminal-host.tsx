import type { Instance } from 'ink';
import { isWindows } from '../../../platform/index.ts';
import { isInBackground, stopJob, waitForForeground } from '../../job-control.ts';
import { detectTheme, type Theme } from '../../theme/theme.ts';
import { App, type AppSource } from '../app.tsx';
import type { FrameBuffer } from '../components/frame-buffer.ts';
import type { Size } from '../session/screen-context.ts';
import { AlternateScreen } from './alternate-screen.ts';
import { BackgroundQuery } from './background-query.ts';
import { bufferEscapeSequences } from './buffer-escape-sequences.ts';
import { FrameWriter } from './frame-writer.ts';
import { mount } from './mount.ts';
import { pauseStdin } from './pause-stdin.ts';
import { ScreenReaderWriter } from './screen-reader-writer.ts';
import type { TerminalWatchdog } from './terminal-watchdog.ts';

export interface TerminalHostOptions {
  readonly stdin: NodeJS.ReadStream & { readonly fd: number };
  readonly stdout: NodeJS.WriteStream;
  readonly env: NodeJS.ProcessEnv;
  /** With a screen reader, the alternate screen isn't used and only new lines are written. */
  readonly screenReader: boolean;
  readonly mouse: boolean;
  /** Restores the terminal if this process is killed. Null if nothing would need restoring. */
  readonly watchdog: TerminalWatchdog | null;
}

/**
 * SIGTTIN is left out: with a handler, a read from the background would be retried forever instead
 * of stopping the job.
 */
const stopSignals = isWindows ? [] : (['SIGTSTP', 'SIGTTOU'] as const);

/**
 * Mounts the Ink app in the terminal and restores the terminal on exit. To let an editor or a shell
 * use the terminal, it unmounts the app, waits, and mounts it again once this job is in the
 * foreground. Ctrl+Z works the same way. Frames are written by `frameBuffer` rather than by Ink.
 */
export class TerminalHost {
  private readonly screen: AlternateScreen;
  private readonly frameBuffer: FrameBuffer;
  private instance: Instance | null = null;
  /** Whether another program currently has the terminal. */
  private isHandedOver = false;
  private isClosed = false;
  /** The number of SIGCONT signals received. */
  private resumeCount = 0;
  private onStop = () => {};
  private repaint = () => {};
  theme: Theme;
  private readonly backgroundQuery = new BackgroundQuery((background) => {
    this.theme = detectTheme(this.options.env, background);
    this.repaint();
  });

  constructor(
    private readonly options: TerminalHostOptions,
    private readonly onError: (error: Error) => void,
  ) {
    const write = (text: string) => void options.stdout.write(text);
    this.theme = detectTheme(options.env);
    this.screen = new AlternateScreen(write, options.mouse);
    this.frameBuffer = options.screenReader
      ? new ScreenReaderWriter(write)
      : new FrameWriter(write);
  }

  /** Returns the terminal's current size. */
  size(): Size {
    const [columns, rows] = this.options.stdout.getWindowSize?.() ?? [];
    return { columns: columns || 80, rows: rows || 24 };
  }

  open(source: AppSource): void {
    const { stdin, stdout, screenReader } = this.options;
    this.onStop = () => void this.suspend(source);
    for (const signal of stopSignals) process.on(signal, this.onStop);
    if (!screenReader) this.screen.enter();
    this.frameBuffer.invalidate();
    const guarded = this.guardInput(source);
    const app = () => <App source={guarded} theme={this.theme} frameBuffer={this.frameBuffer} />;
    this.repaint = () => this.instance?.rerender(app());
    this.instance = mount(app(), bufferEscapeSequences(stdin, guarded, this.backgroundQuery));
    if (this.theme.name === 'neutral' && !screenReader) this.backgroundQuery.sendOnce(stdout);
    this.options.watchdog?.start();
    this.instance.waitUntilExit().catch((error: Error) => this.onError(error));
  }

  /** Forces a full redraw, after a resize or after another program wrote to the terminal. */
  redraw(): void {
    this.frameBuffer.invalidate();
  }

  /** Unmounts the app and restores the terminal. */
  close(): void {
    this.isClosed = true;
    this.release();
  }

  /** Mounts the app once this job is in the foreground. Writes nothing until then. */
  async openInForeground(source: AppSource): Promise<void> {
    const { fd } = this.options.stdin;
    this.isHandedOver = true;
    if (isInBackground(fd)) await waitForForeground(fd, () => this.isClosed);
    this.isHandedOver = false;
    if (!this.isClosed) this.open(source);
  }

  /** Takes the terminal back after this process was stopped from outside and the shell used it. */
  async reclaim(source: AppSource): Promise<void> {
    this.resumeCount += 1;
    if (!this.isHandedOver) await this.handOver(source, async () => {});
  }

  /** Suspends the job, as Ctrl+Z does, until the shell's `fg`. Does nothing on Windows. */
  async suspend(source: AppSource): Promise<void> {
    if (isWindows || this.isHandedOver) return;
    const { resumeCount } = this;
    await this.handOver(source, async () => {
      // If `npx` stopped first, the shell has the terminal, and leaving raw mode has already
      // stopped this process until `fg`.
      if (this.resumeCount === resumeCount) await stopJob('SIGTSTP');
    });
  }

  /** Closes once the terminal has answered, so that the shell doesn't read the reply as keys. */
  async closeAfterReply(): Promise<void> {
    await this.backgroundQuery.pending;
    this.close();
  }

  /** Hands the terminal over to another program, and remounts the app afterwards. */
  async handOver(source: AppSource, use: () => Promise<void>): Promise<void> {
    this.isHandedOver = true;
    if (this.backgroundQuery.pending) await this.backgroundQuery.pending;
    this.release();
    await pauseStdin(this.options.stdin);
    try {
      if (!this.isClosed) await use();
    } finally {
      await this.openInForeground(source);
    }
  }

  /** Ignores input while a handover waits for a reply, because it's meant for the next program. */
  private guardInput(source: AppSource): AppSource {
    return {
      subscribe: source.subscribe,
      current: source.current,
      press: (key) => this.isHandedOver || source.press(key),
      gesture: (gesture) => this.isHandedOver || source.gesture(gesture),
    };
  }

  private release(): void {
    for (const signal of stopSignals) process.off(signal, this.onStop);
    // Leave the alternate screen first, because leaving raw mode stops a background job.
    this.screen.leave();
    this.instance?.unmount();
    this.instance = null;
    this.options.watchdog?.stop();
  }
}
