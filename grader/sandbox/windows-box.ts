// A box on Windows, which has no process groups, no signals, and no descriptors for the pipes of a child.
import { type ChildProcess, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { closeSync, openSync, realpathSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { channelFds, createSandboxEnv } from './command.ts';
import { nodeFlags, permissionFlags } from './node-flags.ts';
import type { Channel, SandboxExit, SandboxOptions, SandboxPlatform } from './sandbox-platform.ts';

/** The exit codes with which node and V8 give up, where they would use a signal elsewhere. */
const aborts = new Set([134, 0x8000_0003]);

export const windowsWays: SandboxPlatform = {
  spawn: spawnBox,
  connect: relayChannel,
  kill: (child) => void child.kill('SIGKILL'),
  normalizeExit: (end: SandboxExit) =>
    aborts.has(end.code ?? 0) ? { code: null, signal: 'SIGABRT' } : end,
};

/** Not detached: Windows then ends the box with this process. Hidden, it has its own console, and Ctrl+C does not reach it. */
function spawnBox({ program, onDebugStream }: SandboxOptions): ChildProcess {
  const file = realpathSync(program);
  const flags = [...(onDebugStream ? [] : permissionFlags(file)), ...nodeFlags()];
  const args = ['--preserve-symlinks-main', ...flags, file, ...(onDebugStream ? ['awaited'] : [])];
  // On a plain pipe, a read that waits would hold up each write.
  const doorStream = onDebugStream ? (['overlapped'] as const) : [];
  return spawn(process.execPath, args, {
    stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'ignore', 'pipe', ...doorStream],
    windowsHide: true,
    env: createSandboxEnv(),
  });
}

/**
 * A named pipe that is opened as a file has a descriptor, and blocks. This thread carries the bytes between it and the child's
 * pipes, so only another thread may wait on the channel.
 */
function relayChannel(child: ChildProcess): Channel {
  const pipes = child.stdio as unknown as Socket[] | undefined;
  const [asked, answers] = [pipes?.[channelFds.requests], pipes?.[channelFds.responses]];
  if (!asked || !answers) throw new Error('the channel to a child process could not be opened');
  for (const pipe of [asked, answers]) pipe.on('error', () => {}).unref();
  const server = createServer((ours) => {
    server.close();
    relay(ours, asked, answers);
  });
  const name = `\\\\.\\pipe\\course-${randomUUID()}`;
  server.listen(name).unref();
  const fd = openSync(name, 'r+');
  return { ends: { read: fd, write: fd }, close: () => closeSync(fd) };
}

function relay(ours: Socket, asked: Socket, answers: Socket): void {
  ours.on('error', () => {}).unref();
  answers.pipe(ours).pipe(asked);
  // When the box is gone, the thread that waits must see the end of its pipe.
  if (answers.destroyed) ours.destroySoon();
  else answers.once('close', () => ours.destroySoon());
}
