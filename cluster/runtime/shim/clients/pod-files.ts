import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Without walls, the folder of the Pod in which this program runs: its keeper's socket files are there. */
export function findPodHome(): string | undefined {
  const { POD_FILES } = process.env;
  return POD_FILES && join(POD_FILES, '../..');
}

/** Does something with a socket file in a folder. Its whole path can be too long for a socket, so the folder is entered. */
export function inFolder<T>(folder: string, act: () => T): T {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return act();
  } finally {
    process.chdir(before);
  }
}

/** The words of each line of the Pod's /etc/hosts or /etc/resolv.conf. */
export function readPodFile(name: 'hosts' | 'resolv.conf'): string[][] {
  try {
    const lines = readFileSync(join(findPodHome() ?? '/etc', name), 'utf8').split('\n');
    return lines.map((line) => line.replace(/#.*/, '').trim().split(/\s+/));
  } catch {
    return [];
  }
}
