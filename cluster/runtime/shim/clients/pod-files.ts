import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { containerEnv } from '../container-env.ts';

/**
 * Returns the current Pod's directory, which holds its Unix sockets, or undefined in an isolated
 * Pod.
 */
export function findPodHome(): string | undefined {
  const { POD_FILES } = containerEnv;
  return POD_FILES && join(POD_FILES, '../..');
}

/**
 * Runs a function inside a directory, because the full path of a Unix socket there may be too long.
 */
export function inFolder<T>(folder: string, action: () => T): T {
  const previous = process.cwd();
  process.chdir(folder);
  try {
    return action();
  } finally {
    process.chdir(previous);
  }
}

/** Reads the Pod's /etc/hosts or /etc/resolv.conf, and splits each line into fields. */
export function readPodFile(name: 'hosts' | 'resolv.conf'): string[][] {
  try {
    const lines = readFileSync(join(findPodHome() ?? '/etc', name), 'utf8').split('\n');
    return lines.map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  } catch {
    return [];
  }
}
