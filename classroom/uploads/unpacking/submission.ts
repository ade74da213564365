import { dirname, join } from 'node:path';
import type { AttemptPart, LocatedAttempt } from './attempt.ts';
import { type EntryLabel, getOwnerKey, type Owner } from './downloads/label.ts';
import { normalizeFileName } from './exercise-files/normalize-file-name.ts';

/** Everything that one student or team submitted, as a sequence of attempts. */
export interface Submission {
  readonly owners: readonly Owner[];
  /** The names of its entries in the submissions directory. */
  readonly names: readonly string[];
  readonly attempts: readonly LocatedAttempt[];
  /** The rows about its entries in the download's file lists. */
  readonly rows?: readonly string[];
  /** True if it belongs to its enclosing folder, such as a team's. */
  readonly isShared?: boolean;
  /** The student or the team that the teacher's answer assigns it to. */
  readonly assignedId?: string;
  readonly assignedTeam?: string;
  /** True if it only has documents or notes. Set after reading. */
  readonly isDocument?: boolean;
  /** The paths of its TypeScript files. Set after reading. */
  readonly files?: readonly string[];
  /** The author names in its hand-in.txt files. Set after reading. */
  readonly signatures?: readonly string[];
  /** Those of them that `hand-in` took over from another assignment. */
  readonly rememberedSignatures?: readonly string[];
}

/** Groups labeled entries into submissions by owner. */
export function groupSubmissions(labels: readonly EntryLabel[]): Submission[] {
  return [...Map.groupBy(labels, getOwnersKey).values()].map((ownerLabels) => {
    const attempts = [
      ...Map.groupBy(ownerLabels, (one) => dirname(one.entry.path) + one.attemptKey).values(),
    ]
      .flatMap(splitResubmissions)
      .map(toAttempt)
      .sort((a, b) => getSortTime(a) - getSortTime(b));
    return {
      // Not every label includes the name.
      owners: (
        ownerLabels.find(({ owners }) => owners.every(({ name }) => name)) ?? ownerLabels[0]!
      ).owners,
      names: ownerLabels.map(({ entry }) => entry.name),
      ...(ownerLabels[0]!.isShared && { isShared: true }),
      rows: ownerLabels.flatMap(({ row }) => row ?? []),
      attempts: attempts.map((attempt, index) => ({ ...attempt, number: index + 1 })),
    };
  });
}

function getOwnersKey({ owners }: EntryLabel): string {
  return JSON.stringify(owners.map(getOwnerKey));
}

/**
 * Splits numbered uploads into attempts. A repeated file name starts a new attempt: `a.ts`, then
 * `a-1.ts`.
 */
function splitResubmissions(labels: readonly EntryLabel[]): (readonly EntryLabel[])[] {
  if (labels.some(({ serial }) => serial === undefined)) return [labels];
  const attempts: EntryLabel[][] = [];
  const seen = new Map<string, number>();
  for (const label of [...labels].sort((a, b) => a.serial! - b.serial!)) {
    const name = normalizeFileName(label.file!.replace(/\.[^.]+$/, ''));
    const attemptIndex = (seen.get(name) ?? -1) + 1;
    seen.set(name, attemptIndex);
    attempts[attemptIndex] = [...(attempts[attemptIndex] ?? []), label];
  }
  return attempts;
}

function toAttempt(labels: readonly EntryLabel[]): LocatedAttempt {
  const { submittedMs, late, serial, zone } = labels[0]!;
  // A platform's own note, such as a receipt, only matters if nothing else was submitted.
  const files = labels.filter(({ file }) => file !== null);
  const partLabels = files.length > 0 ? files : labels;
  const { entry } = partLabels[0]!;
  const parts = partLabels.map(
    ({ entry, file }): AttemptPart => ({ entry, file: file ?? entry.name }),
  );
  return {
    // The database only accepts valid UTF-8.
    path: join(Buffer.from(dirname(entry.path)).toString(), entry.name),
    parts,
    notes: labels.filter((label) => !partLabels.includes(label)).map((label) => label.entry),
    ...(zone && { zone }),
    ...(serial !== undefined && { serial }),
    ...(submittedMs !== undefined && { submittedMs }),
    ...(late !== undefined && { late: labels.some((label) => label.late) }),
  };
}

/** Returns a time that is only used for sorting. Attempts without a time keep their order. */
function getSortTime({ submittedMs, parts }: LocatedAttempt): number {
  return submittedMs === undefined
    ? Math.max(...parts.map(({ entry }) => entry.modifiedMs))
    : (submittedMs ?? 0);
}
