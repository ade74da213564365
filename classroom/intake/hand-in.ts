import { dirname, join } from 'node:path';
import { groupBy } from '../../platform/index.ts';
import type { AttemptPart, LocatedAttempt } from './attempt.ts';
import { keyOfOwner, type Label, type Owner } from './downloads/label.ts';
import { bareName } from './find-work/bare-name.ts';

/** All that the same people handed in, one attempt after the other. */
export interface HandIn {
  readonly owners: readonly Owner[];
  /** Names of its entries, as the class's folder shows them. */
  readonly names: readonly string[];
  readonly attempts: readonly LocatedAttempt[];
  /** What lists in the download say of its entries. */
  readonly rows?: readonly string[];
  /** Whether it belongs to the folder that it is in, such as a team's. */
  readonly isShared?: boolean;
  /** Whether it has only documents or notes, once it was read. */
  readonly isDocument?: boolean;
  /** The paths of its TypeScript files, once it was read. */
  readonly files?: readonly string[];
  /** Whose its archives say that they are, once they were read. */
  readonly signatures?: readonly string[];
}

/** Puts together what belongs to the same people. */
export function groupHandIns(labels: readonly Label[]): HandIn[] {
  return [...groupBy(labels, ownersKey).values()].map((own) => {
    const attempts = [...groupBy(own, ({ mark }) => mark).values()]
      .flatMap(splitResubmissions)
      .map(attemptOf)
      .sort((a, b) => timeOf(a) - timeOf(b));
    return {
      // Not every label tells the name.
      owners: (own.find(({ owners }) => owners.every(({ name }) => name)) ?? own[0]!).owners,
      names: own.map(({ entry }) => entry.name),
      ...(own[0]!.isShared && { isShared: true }),
      rows: own.flatMap(({ row }) => row ?? []),
      attempts: attempts.map((attempt, index) => ({ ...attempt, number: index + 1 })),
    };
  });
}

function ownersKey({ owners }: Label): string {
  return JSON.stringify(owners.map(keyOfOwner));
}

/** Where a system counts the files, one of the same name as before is a newer attempt: `a.ts`, then `a-1.ts`. */
function splitResubmissions(labels: readonly Label[]): (readonly Label[])[] {
  if (labels.some(({ serial }) => serial === undefined)) return [labels];
  const attempts: Label[][] = [];
  const seen = new Map<string, number>();
  for (const label of [...labels].sort((a, b) => a.serial! - b.serial!)) {
    const name = bareName(label.file!.replace(/\.[^.]+$/, ''));
    const turn = (seen.get(name) ?? -1) + 1;
    seen.set(name, turn);
    attempts[turn] = [...(attempts[turn] ?? []), label];
  }
  return attempts;
}

function attemptOf(labels: readonly Label[]): LocatedAttempt {
  const { submittedMs, late, serial, zone } = labels[0]!;
  // A note of the system's own, such as a receipt, is only of interest where nothing else came.
  const files = labels.filter(({ file }) => file !== null);
  const own = files.length > 0 ? files : labels;
  const { entry } = own[0]!;
  const parts = own.map(({ entry, file }): AttemptPart => ({ entry, file: file ?? entry.name }));
  return {
    // A store takes no bytes that are not UTF-8.
    path: join(Buffer.from(dirname(entry.path)).toString(), entry.name),
    parts,
    notes: labels.filter((label) => !own.includes(label)).map((label) => label.entry),
    ...(zone && { zone }),
    ...(serial !== undefined && { serial }),
    ...(submittedMs !== undefined && { submittedMs }),
    ...(late !== undefined && { late: labels.some((label) => label.late) }),
  };
}

/** For the order only: an attempt without a time of its own stays where it is. */
function timeOf({ submittedMs, parts }: LocatedAttempt): number {
  return submittedMs === undefined
    ? Math.max(...parts.map(({ entry }) => entry.modifiedMs))
    : (submittedMs ?? 0);
}
