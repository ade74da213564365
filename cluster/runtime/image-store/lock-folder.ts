import { once } from 'node:events';
import { statSync } from 'node:fs';
import { createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const retryMs = 100;

/**
 * Waits until no other process has locked this directory, and returns the function that unlocks it.
 * The lock is an abstract socket, which Linux releases even if its process is killed, and which
 * needs no room on the disk.
 */
export async function lockFolder(path: string, signal?: AbortSignal): Promise<() => void> {
  const { dev, ino } = statSync(path);
  for (;;) {
    const server = createServer((socket) => socket.destroy());
    try {
      await once(server.listen(`\0course-lock-${dev}-${ino}`), 'listening');
      return () => void server.close();
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EADDRINUSE') throw error;
    }
    await sleep(retryMs);
    signal?.throwIfAborted();
  }
}
