import { expect } from 'vitest';
import type { Terminal } from '../../support/tmux.ts';

/**
 * Clears the screen and starts a command without waiting for it. Returns a pattern that matches the
 * screen once the command has exited.
 */
export function startCommand(terminal: Terminal, command: string): RegExp {
  const commandId = ++commandCount;
  terminal.send('-l', `printf '\\033[H\\033[2J'; ${command}; echo "[${commandId} ended with $?]"`);
  terminal.send('Enter');
  return new RegExp(`\\[${commandId} ended with (\\d+)\\]`);
}

/** Runs a command, asserts its exit code, and returns the screen. */
export async function runCommand(terminal: Terminal, command: string, code = 0): Promise<string> {
  const exitPattern = startCommand(terminal, command);
  const screen = await terminal.waitFor(exitPattern);
  expect(Number(exitPattern.exec(screen)![1]), `$ ${command}\n${screen}`).toBe(code);
  return screen;
}

let commandCount = 0;
