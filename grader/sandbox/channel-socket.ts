import type { ChildProcess } from 'node:child_process';
import type { Socket } from 'node:net';

/** Our end of the channel to a sandbox, as a file descriptor that any thread can block on. */
export interface ChannelSocket {
  readonly fd: number;
  close(): void;
}

/** Node's internal libuv handle behind a socket. */
interface StreamHandle {
  readonly fd: number;
  readStop(): void;
  setBlocking(on: boolean): number;
  unref(): void;
  close(): void;
}

/**
 * Detaches one of a child's extra stdio pipes (a socket pair on POSIX) from Node and makes it
 * blocking. The pipe has no name in the file system, so there is nothing to leave behind or guess.
 * Throws if the pipe doesn't exist.
 */
export function takeChannelSocket(child: ChildProcess, index: number): ChannelSocket {
  const stdio = child.stdio as unknown as ((Socket & { _handle: StreamHandle | null }) | null)[];
  const socket = stdio?.[index];
  const handle = socket?._handle;
  if (!socket || !handle) throw new Error('the channel to a child process could not be opened');
  handle.readStop();
  // Hide the socket from Node, which would drain and close it when the child exits, possibly while
  // a thread is blocked on it.
  stdio[index] = null;
  socket._handle = null;
  handle.unref();
  if (handle.setBlocking(true) !== 0)
    throw new Error('the channel could not be switched to blocking mode');
  const { fd } = handle;
  return { fd, close: () => handle.close() };
}
