import {
  closeSync,
  existsSync,
  fsyncSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { join } from 'node:path';
import { appendAtomically } from './append-atomically.ts';
import { getChecksumPath, isIntact, writeChecksum } from './checksum.ts';
import { renameSynced } from './rename-synced.ts';

/**
 * Lists the generation numbers of the snapshots or logs in a state directory, newest first: 7 for
 * `snapshot.7`.
 */
export function listGenerations(folder: string, kind: 'snapshot' | 'log'): number[] {
  return readdirSync(folder)
    .filter((name) => name.startsWith(`${kind}.`) && /\.\d+$/.test(name))
    .map((name) => Number(name.slice(kind.length + 1)))
    .sort((one, other) => other - one);
}

/**
 * Returns when anything in the directory was last written, as Unix time in milliseconds, or 0 if
 * it's new.
 */
export function findLastWrite(folder: string): number {
  if (!existsSync(folder)) return 0;
  return Math.max(0, ...readdirSync(folder).map((name) => statSync(join(folder, name)).mtimeMs));
}

/**
 * Writes a new generation's snapshot and log, and returns the log, open for appending. The
 * generation takes effect when the snapshot is renamed into place. Only one process can create a
 * given number.
 */
export function createGeneration(
  folder: string,
  generation: number,
  snapshot: readonly string[],
  logLines: readonly string[] = [],
): number {
  const path = join(folder, `snapshot.${generation}`);
  const logPath = join(folder, `log.${generation}`);
  const log = openSync(logPath, 'ax', 0o600);
  try {
    appendAtomically(log, toText(logLines));
    writeSynced(`${path}.part`, toText(snapshot));
    writeChecksum(path, toText(snapshot));
    renameSynced(`${path}.part`, path);
    return log;
  } catch (error) {
    closeSync(log);
    for (const leftover of [logPath, `${path}.part`, getChecksumPath(path)])
      rmSync(leftover, { recursive: true, force: true });
    throw error;
  }
}

/**
 * Describes a missing or foreign state file, or returns undefined if there is none. It doesn't
 * parse the lines.
 */
export function findCorruption(folder: string): string | undefined {
  const logs = listGenerations(folder, 'log');
  const [newest = 0] = listGenerations(folder, 'snapshot');
  // A crash may leave behind the empty log of an unfinished snapshot.
  const [last = 0] = logs.filter(
    (generation) => statSync(join(folder, `log.${generation}`)).size > 0,
  );
  if (last > newest) return `snapshot.${last} is missing`;
  if (newest === 0) return undefined;
  if (!logs.includes(newest)) return `log.${newest} is missing`;
  const isValid = isIntact(join(folder, `snapshot.${newest}`));
  return isValid ? undefined : `snapshot.${newest} isn't what this cluster wrote`;
}

/**
 * Removes all generations but this one and the previous one, along with any leftovers from a crash.
 */
export function pruneGenerations(folder: string, generation: number): void {
  for (const name of readdirSync(folder)) {
    const [, fileGeneration] = /^(?:snapshot|log)\.(\d+)/.exec(name) ?? [];
    if (fileGeneration === undefined) continue;
    const isNeeded =
      generation - 1 <= Number(fileGeneration) &&
      Number(fileGeneration) <= generation &&
      !name.endsWith('.part');
    if (!isNeeded) rmSync(join(folder, name), { recursive: true });
  }
}

function toText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

function writeSynced(path: string, text: string): void {
  const file = openSync(path, 'w', 0o600);
  try {
    appendAtomically(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Reads the complete lines of a snapshot or log. */
export function readLines(path: string): string[] {
  return readFileSync(path, 'utf8').split('\n').slice(0, -1);
}
