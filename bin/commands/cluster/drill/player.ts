import { clearLine, clearScreenDown, cursorTo, moveCursor } from 'node:readline';
import { openPrompt } from '../../../prompt.ts';
import { formatColored, isScreenReader, printColored } from '../../../terminal.ts';
import { formatMissing } from '../goal/wording.ts';

/** The drill's terminal: output to the player and input from them. */
export interface Player {
  /** Prints text above the clock. */
  print(text: string): void;
  /**
   * Shows what the goal still needs above the clock, replacing `before`. An empty string clears it.
   * If the terminal can't redraw, prints only what changed.
   */
  showMissing(missing: string, before?: string): void;
  readonly canRedraw?: boolean;
  /** Shows the clock as the input prompt. An empty string clears it. */
  showClock(text: string): void;
  /** Removes and returns the oldest unread input line. */
  takeLine(): string | undefined;
  /** Returns whether no more lines can arrive, as at the end of piped input. */
  isInputOver(): boolean;
  /** Returns whether the player has pressed Ctrl+C or Ctrl+D, or closed the terminal. */
  hasLeft(): boolean;
}

/**
 * Reads input from this terminal until `close` is called. Piped input works too, but reaching its
 * end doesn't end the drill.
 */
export function openPlayer(signal: AbortSignal): Player & { close(): void } {
  const { stdin: input, stdout: output } = process;
  const terminal = Boolean(input.isTTY && output.isTTY) && process.env.TERM !== 'dumb';
  const { readline, isSuspended, close } = openPrompt(signal, { terminal });
  const lines: string[] = [];
  const canRedraw = terminal && !isScreenReader(process.env);
  let status = '';
  let clock = '';
  let isClosed = false;
  const drawPrompt = (text = status + clock) => {
    readline.setPrompt(text);
    if (terminal && !signal.aborted && !isSuspended()) readline.prompt(true);
  };
  readline.on('line', (line) => {
    // Ignore a bare Enter while no clock is shown: there's no goal yet to show a hint for.
    if (line.trim() !== '' || clock !== '') lines.push(line);
    // Erase the status, or Enter would leave a copy of it on screen.
    if (status === '') return;
    moveCursor(output, 0, -status.split('\n').length);
    clearScreenDown(output);
  });
  readline.on('close', () => {
    isClosed = true;
  });
  const print = (text: string) => {
    // With an empty prompt, readline erases the status.
    drawPrompt('');
    if (terminal && !isSuspended() && cursorTo(output, 0)) clearLine(output, 0);
    printColored(text);
    drawPrompt();
  };
  return {
    print,
    canRedraw,
    showMissing(missing, before) {
      if (canRedraw) status = missing && formatColored(formatMissing(missing));
      else if (missing) print(formatMissing(missing, before));
      drawPrompt();
    },
    showClock(text) {
      if (text === clock) return;
      clock = text;
      if (terminal) drawPrompt();
      else if (text !== '') printColored(`${text}\n`);
    },
    takeLine: () => lines.shift(),
    isInputOver: () => isClosed && lines.length === 0,
    hasLeft: () => signal.aborted,
    close,
  };
}
