import { expect } from 'vitest';
import type { Terminal } from '../../support/tmux.ts';

/** Types a command line on an empty screen, and does not wait for its end. The answer is what the screen shows when it has ended. */
export function start(terminal: Terminal, command: string): RegExp {
  const number = ++commands;
  terminal.send('-l', `printf '\\033[H\\033[2J'; ${command}; echo "[${number} ended with $?]"`);
  terminal.send('Enter');
  return new RegExp(`\\[${number} ended with (\\d+)\\]`);
}

/** Types a command line, and gives the screen when it has ended with this code. */
export async function type(terminal: Terminal, command: string, code = 0): Promise<string> {
  const ended = start(terminal, command);
  const screen = await terminal.waitFor(ended);
  expect(Number(ended.exec(screen)![1]), `$ ${command}\n${screen}`).toBe(code);
  return screen;
}

let commands = 0;
