import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { TerminalConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { Machine, TerminalProcess } from '../../../runtime/machine.ts';
import { exitStatus, startFailure } from './exit-status.ts';
import type { TerminalClient } from './terminal-client.ts';

/** Joins a client with a command in a container until one of them ends. */
export async function runTerminal(
  connection: TerminalConnection,
  machine: Machine,
  client: TerminalClient,
): Promise<void> {
  let isOver = false;
  try {
    const command = await machine.openTerminal(connection);
    void client.gone.then(() => isOver || leave(connection, command));
    passInput(connection, client, command);
    await Promise.all([
      passOutput(connection.stdout, command.stdout, client.stdout),
      passOutput(connection.stderr && !connection.tty, command.stderr, client.stderr),
    ]);
    // Who has only joined a container hears of its end from the Pod.
    const exitCode = connection.to === 'attach' ? 0 : await command.exitCode;
    isOver = true;
    client.finish(exitStatus(exitCode));
  } catch (error) {
    client.finish(startFailure(error));
  }
}

function passInput(
  { to, stdin, tty }: TerminalConnection,
  client: TerminalClient,
  command: TerminalProcess,
): void {
  command.stdin.on('error', () => {});
  if (stdin) {
    client.stdin.pipe(command.stdin);
    // A command that reads no more must not hold up the client.
    command.stdin.once('close', () => client.stdin.resume());
  } else if (to === 'exec') command.stdin.end();
  if (tty) client.sizes.on('data', (json) => resize(command, String(json)));
}

function resize(command: TerminalProcess, json: string): void {
  const [columns, rows] = ['Width', 'Height'].map((side) =>
    Number(new RegExp(`"${side}":\\s*(\\d+)`).exec(json)?.[1]),
  );
  if (columns && rows) command.resize(columns, rows);
}

/** Resolves when all is printed, or the client does not read any more. */
async function passOutput(isWanted: boolean, from: Readable, to: Writable): Promise<void> {
  if (isWanted) await pipeline(from, to).catch(() => {});
  else from.resume();
}

/** A command of its own ends with its client. A container that the client had only joined runs on. */
function leave({ to }: TerminalConnection, command: TerminalProcess): void {
  if (to === 'exec') command.kill();
  command.stdout.destroy();
  command.stderr.destroy();
}
