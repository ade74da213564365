import { readlinkSync } from 'node:fs';

/**
 * Returns this thread's kernel id, or 0 if it isn't available. `/proc/thread-self` links to
 * `<process>/task/<thread>`.
 */
export function getKernelThreadId(): number {
  try {
    return Number(readlinkSync('/proc/thread-self').split('/').at(-1));
  } catch {
    return 0;
  }
}
