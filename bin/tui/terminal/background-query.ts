import type { Rgb } from '../../theme/contrast.ts';

/**
 * Asks for the background color (OSC 11) and then the device attributes. Nearly every terminal
 * answers the second, and replies come in order, so nothing more is on its way after that one.
 */
const query = '\u001b]11;?\u0007\u001b[c';

/** Both count from the query, so they only affect the first moments in a slow or silent terminal. */
const holdTerminalMs = 1000;
const expectReplyMs = 5000;

/** Asks the terminal for its background color, and tracks whether a reply may still arrive. */
export class BackgroundQuery {
  /** Await this before giving up the terminal, or the next program would read the reply as keys. */
  pending: Promise<void> | null = null;
  private expectedUntil: number | undefined;
  private settle = (): void => {};

  constructor(private readonly onColor: (background: Rgb) => void) {}

  /** The terminal must be in raw mode, or it would echo the reply. */
  sendOnce(stdout: NodeJS.WriteStream): void {
    if (this.expectedUntil !== undefined) return;
    this.expectedUntil = performance.now() + expectReplyMs;
    stdout.write(query);
    this.pending = new Promise((resolve) => {
      const timer = setTimeout(() => this.settle(), holdTerminalMs);
      this.settle = () => {
        clearTimeout(timer);
        this.pending = null;
        resolve();
      };
    });
  }

  expectsReply(): boolean {
    return performance.now() < (this.expectedUntil ?? 0);
  }

  handleReply(reply: string): void {
    // Each channel has one to four digits. Without its terminator, the last may be incomplete.
    const channels = /\]11;rgba?:([\da-f]+)\/([\da-f]+)\/([\da-f]+)\W/i.exec(reply)?.slice(1);
    if (channels)
      this.onColor(
        channels.map((hex) => (255 * Number.parseInt(hex, 16)) / (16 ** hex.length - 1)),
      );
    if (!/\[\?[\d;]*c/.test(reply)) return;
    this.expectedUntil = 0;
    this.settle();
  }
}
