import { closeSync, existsSync, mkdirSync, readdirSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MachineFault } from '../../../grader/index.ts';
import { pluralize } from '../../../text/words.ts';
import { isIntact } from './checksum.ts';
import { createGeneration, listGenerations, readLines } from './generations.ts';
import { type LogPosition, recoverHistory } from './recover-history.ts';

/**
 * Where recovery starts: a snapshot or the empty state, followed by all logs from this generation
 * on.
 */
interface RecoveryPoint extends LogPosition {
  readonly number: number;
  readonly snapshot: readonly string[];
}

/** The state of a new cluster. */
const emptyState: RecoveryPoint = { number: 0, index: 0, term: 0, snapshot: [] };

/**
 * Recovers the newest complete state from corrupt files, and moves those into a sibling directory.
 * Returns a notice for the user, which includes `problem`. If no state can be recovered, throws
 * MachineFault and changes nothing.
 */
export function repairStateFiles(folder: string, problem: string): string {
  const logs = listGenerations(folder, 'log').toReversed();
  const start = findRecoveryPoint(folder, logs);
  const names = readdirSync(folder);
  if (!start)
    throw new MachineFault(
      `Your cluster's saved state is corrupted: ${problem}, and the other files in ${folder} can't be used without it.`,
      'If you have a copy of that file, put it back. Otherwise, delete the cluster with `npx course cluster down --delete` and create a new one with `npx course cluster up`.',
    );
  const later = logs.filter((number) => number >= start.number);
  const written = later.flatMap((number) => readLines(join(folder, `log.${number}`)));
  const log = recoverHistory(written, start);
  const next = Math.max(0, ...logs, ...listGenerations(folder, 'snapshot')) + 1;
  closeSync(createGeneration(folder, next, start.snapshot, log));
  const backupFolder = moveAside(folder, names);
  const lost = written.length - log.length;
  const recovered =
    lost === 0 ? 'everything that was readable' : `all but ${pluralize(lost, 'change')}`;
  return `Your cluster's saved state was corrupted: ${problem}. The cluster recovered ${recovered}. The corrupted files are in ${backupFolder}.`;
}

/**
 * Prefers the newest intact snapshot that has its log, then replaying all logs from the first, then
 * any snapshot.
 */
function findRecoveryPoint(folder: string, logs: readonly number[]): RecoveryPoint | undefined {
  const snapshots = listGenerations(folder, 'snapshot').flatMap((number) =>
    readRecoveryPoint(folder, number),
  );
  return (
    snapshots.find(({ number, hasValidChecksum }) => hasValidChecksum && logs.includes(number)) ??
    (logs.includes(0) ? emptyState : undefined) ??
    snapshots[0]
  );
}

function readRecoveryPoint(
  folder: string,
  number: number,
): (RecoveryPoint & { readonly hasValidChecksum: boolean })[] {
  const path = join(folder, `snapshot.${number}`);
  const snapshot = readLines(path);
  const hasValidChecksum = isIntact(path);
  if (snapshot.length === 0)
    return hasValidChecksum ? [{ ...emptyState, number, hasValidChecksum }] : [];
  try {
    const [header] = snapshot.map((line) => JSON.parse(line));
    const { index, term, leases, kvs } = header;
    return snapshot.length === 1 + leases + kvs
      ? [{ number, index, term, snapshot, hasValidChecksum }]
      : [];
  } catch {
    return [];
  }
}

/** Moves files into a new `damaged-N` directory and returns its path. */
function moveAside(folder: string, names: readonly string[]): string {
  const pathFor = (number: number) => join(dirname(folder), `damaged-${number}`);
  let number = 1;
  while (existsSync(pathFor(number))) number++;
  mkdirSync(pathFor(number), { mode: 0o700 });
  for (const name of names) renameSync(join(folder, name), join(pathFor(number), name));
  return pathFor(number);
}
