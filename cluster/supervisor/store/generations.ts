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
import { appendWhole } from './append-whole.ts';
import { renameSynced } from './rename-synced.ts';
import { isIntact, sealFile, sealOf } from './seal.ts';

/** The numbers of the files of one kind in a folder of a cluster's state, the newest first: 7 for `snapshot.7`. */
export function listNumbers(folder: string, kind: 'snapshot' | 'log'): number[] {
  return readdirSync(folder)
    .filter((name) => name.startsWith(`${kind}.`) && /\.\d+$/.test(name))
    .map((name) => Number(name.slice(kind.length + 1)))
    .sort((one, other) => other - one);
}

/** When anything in this folder was written last, in milliseconds since 1970; 0 for a new one. */
export function findLastWrite(folder: string): number {
  if (!existsSync(folder)) return 0;
  return Math.max(0, ...readdirSync(folder).map((name) => statSync(join(folder, name)).mtimeMs));
}

/**
 * Writes a snapshot and begins its log, which is given, open for appending. They count when the snapshot has its name: until
 * then, the files before are the state. Only one program can do it for a number.
 */
export function beginGeneration(
  folder: string,
  number: number,
  snapshot: readonly string[],
  written: readonly string[] = [],
): number {
  const [path, logPath] = [join(folder, `snapshot.${number}`), join(folder, `log.${number}`)];
  const log = openSync(logPath, 'ax', 0o600);
  try {
    appendWhole(log, toText(written));
    writeSynced(`${path}.part`, toText(snapshot));
    sealFile(path, toText(snapshot));
    renameSynced(`${path}.part`, path);
    return log;
  } catch (error) {
    closeSync(log);
    for (const left of [logPath, `${path}.part`, sealOf(path)])
      rmSync(left, { recursive: true, force: true });
    throw error;
  }
}

/** Says what is missing or does not belong here; undefined where all is well. What the lines hold is not looked at. */
export function findFlaw(folder: string): string | undefined {
  const logs = listNumbers(folder, 'log');
  const [newest = 0] = listNumbers(folder, 'snapshot');
  // A crash can leave the empty log of a snapshot that was never finished.
  const [last = 0] = logs.filter((number) => statSync(join(folder, `log.${number}`)).size > 0);
  if (last > newest) return `snapshot.${last} is missing`;
  if (newest === 0) return undefined;
  if (!logs.includes(newest)) return `log.${newest} is missing`;
  const isOwn = isIntact(join(folder, `snapshot.${newest}`));
  return isOwn ? undefined : `snapshot.${newest} isn't what this cluster wrote`;
}

/** Removes what is older than the snapshot before this one, and what a crash has left. */
export function removeOthers(folder: string, number: number): void {
  for (const name of readdirSync(folder)) {
    const [, own] = /^(?:snapshot|log)\.(\d+)/.exec(name) ?? [];
    if (own === undefined) continue;
    const isNeeded = number - 1 <= Number(own) && Number(own) <= number && !name.endsWith('.part');
    if (!isNeeded) rmSync(join(folder, name), { recursive: true });
  }
}

function toText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}

function writeSynced(path: string, text: string): void {
  const file = openSync(path, 'w', 0o600);
  try {
    appendWhole(file, text);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** The whole lines of a snapshot or a log. */
export function readLines(path: string): string[] {
  return readFileSync(path, 'utf8').split('\n').slice(0, -1);
}
