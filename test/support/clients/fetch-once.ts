import {
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** Whoever fetches shows so often that they are still there, and is given up after so long. */
const [beatMs, patienceMs] = [1000, 15_000];

/**
 * Makes a folder that is whole or not there at all: `fill` gets an empty one, which then takes the name. If several processes want
 * the same folder at once, one fills it and the others wait.
 */
export async function fetchOnce(
  folder: string,
  fill: (empty: string) => Promise<void>,
): Promise<void> {
  mkdirSync(dirname(folder), { recursive: true });
  const lock = `${folder}.lock`;
  while (!takeLock(lock)) await pause(beatMs / 5);
  const beat = setInterval(() => utimesSync(lock, new Date(), new Date()), beatMs);
  try {
    if (!existsSync(folder)) await fillWhole(folder, fill);
  } finally {
    clearInterval(beat);
    rmSync(lock, { force: true });
  }
}

async function fillWhole(folder: string, fill: (empty: string) => Promise<void>): Promise<void> {
  const empty = `${folder}.part`;
  // Somebody was interrupted.
  rmSync(empty, { recursive: true, force: true });
  mkdirSync(empty);
  await fill(empty);
  renameSync(empty, folder);
}

/** False while another process has it. */
function takeLock(path: string): boolean {
  try {
    writeFileSync(path, '', { flag: 'wx' });
    return true;
  } catch {
    const beat = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Date.now() - beat > patienceMs) rmSync(path, { force: true });
    return false;
  }
}
