import type { Readable, Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { TerminalConnection } from '../../../kubernetes/http/pod-connection.ts';
import type { Machine, TerminalProcess } from '../../../runtime/machine.ts';
import { exitStatus, startFailure } from './exit-status.ts';
import type { TerminalClient } from './terminal-client.ts';

/** Connects a client to a command in a container until one of them ends. */
export async function runTerminal(
  connection: TerminalConnection,
  machine: Machine,
  client: TerminalClient,
): Promise<void> {
  let isFinished = false;
  try {
    const command = await machine.openTerminal(connection);
    void client.disconnected.then(() => isFinished || handleDisconnect(connection, command));
    forwardInput(connection, client, command);
    await Promise.all([
      forwardOutput(connection.stdout, command.stdout, client.stdout),
      forwardOutput(connection.stderr && !connection.tty, command.stderr, client.stderr),
    ]);
    // An attached client learns the container's exit code from the Pod instead.
    const exitCode = connection.to === 'attach' ? 0 : await command.exitCode;
    isFinished = true;
    client.finish(exitStatus(exitCode));
  } catch (error) {
    client.finish(startFailure(error));
  }
}

function forwardInput(
  { to, stdin, tty }: TerminalConnection,
  client: TerminalClient,
  command: TerminalProcess,
): void {
  command.stdin.on('error', () => {});
  if (stdin) {
    client.stdin.pipe(command.stdin);
    // A command that stops reading must not block the client.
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

/** Resolves when all output has been sent or the client stops reading. */
async function forwardOutput(isWanted: boolean, from: Readable, to: Writable): Promise<void> {
  if (isWanted) await pipeline(from, to).catch(() => {});
  else from.resume();
}

/** Handles a disconnect: an exec'd command is killed, but an attached container keeps running. */
function handleDisconnect({ to }: TerminalConnection, command: TerminalProcess): void {
  if (to === 'exec') command.kill();
  command.stdout.destroy();
  command.stderr.destroy();
}
