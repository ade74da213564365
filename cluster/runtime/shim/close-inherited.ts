import { closeSync, readdirSync, readFileSync } from 'node:fs';

/** O_CLOEXEC, which Node sets on the files that it opens itself. */
const closeOnExec = 0o2000000;

/**
 * Closes the files that whoever started the cluster left open. Every process in between passes
 * them on, so they would end up in the containers.
 */
export function closeInheritedFiles(): void {
  for (const fd of readdirSync('/proc/self/fd').map(Number)) {
    if (fd > 2 && !(readFlags(fd) & closeOnExec)) closeSync(fd);
  }
}

function readFlags(fd: number): number {
  try {
    const info = readFileSync(`/proc/self/fdinfo/${fd}`, 'latin1');
    return Number.parseInt(/^flags:\s*(\d+)/m.exec(info)![1]!, 8);
  } catch {
    // This was the descriptor for listing them.
    return closeOnExec;
  }
}
