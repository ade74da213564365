import { closeSync, existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MachineFault } from '../../../grader/index.ts';
import { countNoun } from '../../../text/words.ts';
import { chainWrites, type WritePlace } from './chain-writes.ts';
import { beginGeneration, listNumbers, readLines } from './generations.ts';
import { isIntact } from './seal.ts';

/** Where to begin: at a snapshot, or with nothing, and then all logs from this number on. */
interface Start extends WritePlace {
  readonly number: number;
  readonly snapshot: readonly string[];
}

/** How every cluster begins. */
const nothing: Start = { number: 0, index: 0, term: 0, snapshot: [] };

/**
 * Makes the newest whole state among damaged files the state, and puts the others aside, into a folder beside this one. Gives
 * what people should know. Throws MachineFault, and changes nothing, if there is none. `flaw` says what is wrong.
 */
export function mendFiles(folder: string, flaw: string): string {
  const logs = listNumbers(folder, 'log').toReversed();
  const start = findStart(folder, logs);
  const names = readdirSync(folder);
  if (!start)
    throw new MachineFault(
      `Your cluster's saved state is corrupted: ${flaw}, and the other files in ${folder} can't be used without it.`,
      'If you have a copy of that file, put it back. Otherwise, delete the cluster with `npx course cluster down --delete` and create a new one with `npx course cluster up`.',
    );
  const later = logs.filter((number) => number >= start.number);
  const written = later.flatMap((number) => readLines(join(folder, `log.${number}`)));
  const log = chainWrites(written, start);
  const next = Math.max(0, ...logs, ...listNumbers(folder, 'snapshot')) + 1;
  closeSync(beginGeneration(folder, next, start.snapshot, log));
  const aside = putAside(folder, names);
  const lost = written.length - log.length;
  const rest = lost === 0 ? 'everything that was readable' : `all but ${countNoun(lost, 'change')}`;
  return `Your cluster's saved state was corrupted: ${flaw}. The cluster recovered ${rest}. The corrupted files are in ${aside}.`;
}

/** The newest snapshot that is whole, and has its log. Without one, the logs from the first one on, or else any snapshot. */
function findStart(folder: string, logs: readonly number[]): Start | undefined {
  const snapshots = listNumbers(folder, 'snapshot').flatMap((number) => readStart(folder, number));
  return (
    snapshots.find(({ number, isOwn }) => isOwn && logs.includes(number)) ??
    (logs.includes(0) ? nothing : undefined) ??
    snapshots[0]
  );
}

function readStart(folder: string, number: number): (Start & { readonly isOwn: boolean })[] {
  const path = join(folder, `snapshot.${number}`);
  const snapshot = readLines(path);
  const isOwn = isIntact(path);
  if (snapshot.length === 0) return isOwn ? [{ ...nothing, number, isOwn }] : [];
  try {
    const [head] = snapshot.map((line) => JSON.parse(line));
    const { index, term, leases, kvs } = head;
    return snapshot.length === 1 + leases + kvs ? [{ number, index, term, snapshot, isOwn }] : [];
  } catch {
    return [];
  }
}

/** Moves files into a new folder, and gives its path. */
function putAside(folder: string, names: readonly string[]): string {
  const place = (number: number) => join(dirname(folder), `damaged-${number}`);
  let number = 1;
  while (existsSync(place(number))) number++;
  mkdirSync(place(number), { mode: 0o700 });
  for (const name of names) renameSync(join(folder, name), join(place(number), name));
  return place(number);
}
