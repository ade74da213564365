// The sandbox on Windows, which has no process groups, no signals, and no file descriptors for a
// child's pipes.
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, realpathSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { channelFds, createSandboxEnv } from './command.ts';
import { getNodeFlags, getPermissionFlags } from './node-flags.ts';
import type { Channel, SandboxExit, SandboxOptions, SandboxPlatform } from './sandbox-platform.ts';

/** The exit codes that Node and V8 use to abort, where Unix would use a signal. */
const abortCodes = new Set([134, 0x8000_0003]);

export const windowsPlatform: SandboxPlatform = {
  spawn: spawnSandbox,
  connect: relayChannel,
  kill: (child) => void child.kill('SIGKILL'),
  normalizeExit: (exit: SandboxExit) =>
    abortCodes.has(exit.code ?? 0) ? { code: null, signal: 'SIGABRT' } : exit,
};

/**
 * Spawns the child attached, so Windows kills it when this process exits, and hidden, so it has its
 * own console and Ctrl+C doesn't reach it.
 */
function spawnSandbox({ program, onDebugStream }: SandboxOptions): ChildProcess {
  const file = realpathSync(program);
  const flags = [...(onDebugStream ? [] : getPermissionFlags(file)), ...getNodeFlags()];
  const args = ['--preserve-symlinks-main', ...flags, file, ...(onDebugStream ? ['awaited'] : [])];
  // On a plain pipe, a pending read would block every write.
  const debugStream = onDebugStream ? (['overlapped'] as const) : [];
  return spawn(process.execPath, args, {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'ignore', 'pipe', ...debugStream],
    windowsHide: true,
    env: createSandboxEnv(),
  });
}

/**
 * Creates the channel from a named pipe, which has a blocking descriptor when opened as a file.
 * This thread relays the bytes to and from the child's pipes, so only another thread may block on
 * the channel.
 */
function relayChannel(child: ChildProcess): Channel {
  const pipes = child.stdio as unknown as Socket[] | undefined;
  const requests = pipes?.[channelFds.requests];
  const responses = pipes?.[channelFds.responses];
  if (!requests || !responses)
    throw new Error('the channel to a child process could not be opened');
  for (const pipe of [requests, responses]) pipe.on('error', () => {}).unref();
  const server = createServer((socket) => {
    server.close();
    relay(socket, requests, responses);
  });
  const name = `\\\\.\\pipe\\course-${randomUUID()}`;
  server.listen(name).unref();
  const fd = openSync(name, 'r+');
  return { descriptors: { read: fd, write: fd }, close: () => closeSync(fd) };
}

function relay(socket: Socket, requests: Socket, responses: Socket): void {
  socket.on('error', () => {}).unref();
  responses.pipe(socket).pipe(requests);
  // When the sandbox exits, the blocked thread must see EOF.
  if (responses.destroyed) socket.destroySoon();
  else responses.once('close', () => socket.destroySoon());
}
