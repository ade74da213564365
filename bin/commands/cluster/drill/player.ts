import { clearLine, clearScreenDown, createInterface, cursorTo, moveCursor } from 'node:readline';
import { handleSuspend } from '../../../suspend-prompt.ts';
import { formatColored, isScreenReader, printColored } from '../../../terminal.ts';
import { waitForInterrupt } from '../../grade-watch.ts';
import { missingText } from '../goal/wording.ts';

/** The person at the terminal of a drill. */
export interface Player {
  /** Prints above the clock. */
  tell(text: string): void;
  /** Shows what is missing above the clock, in place of `before`; '' for nothing. Where it can't redraw, it prints what has changed. */
  showMissing(missing: string, before?: string): void;
  /** Shows this before what the player types; '' for nothing. */
  showClock(text: string): void;
  /** The oldest line that was typed and not taken yet. */
  takeLine(): string | undefined;
  /** Whether the player has pressed Ctrl+C or Ctrl+D, or has closed the terminal. */
  hasLeft(): boolean;
}

/** Listens to this terminal until `close`. Lines from a pipe count too, but their end does not end the drill. */
export function openPlayer(): Player & { close(): void } {
  const { stdin: input, stdout: output } = process;
  const terminal = Boolean(input.isTTY && output.isTTY) && process.env.TERM !== 'dumb';
  const keys = createInterface({ input, output, terminal, prompt: '' });
  const lines: string[] = [];
  const canRedraw = terminal && !isScreenReader(process.env);
  let status = '';
  let clock = '';
  let hasLeft = false;
  const leave = () => {
    hasLeft = true;
  };
  const isSuspended = handleSuspend(keys, () => hasLeft);
  const drawPrompt = (text = status + clock) => {
    keys.setPrompt(text);
    if (terminal && !hasLeft && !isSuspended()) keys.prompt(true);
  };
  keys.on('line', (line) => {
    // Without a clock, no goal is shown, so Enter cannot mean its hint.
    if (line.trim() !== '' || clock !== '') lines.push(line);
    // Enter would leave a copy of the status behind.
    if (status === '') return;
    moveCursor(output, 0, -status.split('\n').length);
    clearScreenDown(output);
  });
  if (input.isTTY) keys.on('close', leave);
  waitForInterrupt().then(leave);
  // A closed terminal can fail and hang up several times, and the goal must still be removed.
  for (const source of [keys, input]) source.on('error', leave);
  process.on('SIGHUP', leave);
  const tell = (text: string) => {
    // With an empty prompt, readline erases the status.
    drawPrompt('');
    if (terminal && !isSuspended() && cursorTo(output, 0)) clearLine(output, 0);
    printColored(text);
    drawPrompt();
  };
  return {
    tell,
    showMissing(missing, before) {
      if (canRedraw) status = missing && formatColored(missingText(missing));
      else if (missing) tell(missingText(missing, before));
      drawPrompt();
    },
    showClock(text) {
      if (text === clock) return;
      clock = text;
      if (terminal) drawPrompt();
      else if (text !== '') printColored(`${text}\n`);
    },
    takeLine: () => lines.shift(),
    hasLeft: () => hasLeft,
    close: () => keys.close(),
  };
}
