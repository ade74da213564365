// What a class remembers about each upload. A platform's download only has a student's current
// upload, and a roster only has one time per student, so neither can tell on its own which time
// belongs to which work.

import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { openSourceTree } from '../../grader/index.ts';
import { decodeText } from '../../text/index.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import { parseEvidence } from '../gradebook/evidence.ts';
import { fetchTree } from '../grading/fetch-tree.ts';
import { matchExerciseFiles } from '../intake/exercise-files/match-exercise-files.ts';
import { hashBytes, hashTree } from '../intake/hash-tree.ts';
import { createContents } from '../intake/ingest-attempt.ts';
import { unpackTree } from '../intake/pack-tree.ts';
import type { Addition } from '../store/adjustment-log.ts';
import type { ClassData } from '../store/class-data.ts';
import type { ClassStore } from '../store/class-store.ts';
import type {
  LearnerHistory,
  LearnerSubmissions,
  LoadedAttempt,
  StoredUpload,
} from './class-submissions.ts';

export interface UploadHistory {
  readonly learners: readonly LearnerHistory[];
  /** The work from `class add` that hasn't been taken back. */
  readonly additions: readonly Addition[];
  /** Every `class add`, oldest first. */
  readonly additionLog: readonly Addition[];
  /** The directory with the uploads' files. */
  readonly trees: string;
}

/** Identifies an upload in any download, whatever the platform does to its name and file times. */
export function getUploadKey(attempt: LoadedAttempt): string {
  const { key, contents, handInMs, serial, downloadedMs, name } = attempt;
  const isStamped = contents.time?.source === 'platform';
  const platformId = isStamped ? name : downloadedMs && serial;
  return key ?? hashBytes([hashTree(contents.files), handInMs, platformId].join('\n')).slice(0, 12);
}

/** Loads a class's earlier uploads, and puts their files into `trees` if the store has them. */
export async function loadUploadHistory(
  { data, submissions }: ClassStore,
  trees: string,
): Promise<UploadHistory> {
  const stored = await data.getMetadata('uploads');
  const learners: LearnerHistory[] = stored ? JSON.parse(stored) : await listLegacyClaims(data);
  const additionLog = await data.adjustments.additions();
  const additions = listActiveAdditions(additionLog);
  const isMissing = (tree: string) => !existsSync(join(trees, tree));
  for (const { work } of additions.filter(({ work }) => isMissing(work!.tree))) {
    mkdirSync(trees, { recursive: true });
    unpackTree(Buffer.from(work!.base64, 'base64'), trees, work!.tree);
  }
  const missing = learners
    .flatMap(({ uploads }) => uploads.map(({ tree }) => tree))
    .filter(isMissing);
  if (submissions && missing.length > 0) {
    const unshared = new Set(await submissions.listMissing(missing));
    for (const tree of missing) if (!unshared.has(tree)) await fetchTree(submissions, trees, tree);
  }
  return { learners, additions, additionLog, trees };
}

/** Adding the same file again corrects its time, and `none` takes back a student's last addition. */
export function listActiveAdditions(log: readonly Addition[]): Addition[] {
  return log.reduce<Addition[]>((active, next) => {
    const replaced = active.findLast(
      ({ learner, work }) =>
        learner === next.learner && (!next.work || work!.source === next.work.source),
    );
    return [...active.filter((one) => one !== replaced), ...(next.work ? [next] : [])];
  }, []);
}

async function listLegacyClaims(data: ClassData): Promise<LearnerHistory[]> {
  const evidence = parseEvidence(await data.getMetadata('evidence'));
  return (await data.learners()).map(({ id, tree, submittedMs: ms }) => {
    const source = evidence.get(id)?.attempts.at(-1)?.time.source ?? 'teacher';
    const claim = tree && ms !== null && source === 'teacher' ? { ms, upload: tree } : undefined;
    return { id, uploads: [], claim };
  });
}

/**
 * Stores this run's uploads. A teacher chooses an attempt by its number, so the choice is updated
 * if that upload's number has changed.
 */
export async function saveUploadHistory(
  data: ClassData,
  learners: readonly LearnerSubmissions[],
  earlier: UploadHistory,
): Promise<void> {
  const decisions = (await data.adjustments.decisions()).filter(({ about }) => about === 'attempt');
  for (const { person, attempts, history } of learners) {
    const choice = decisions.findLast(({ learner }) => learner === person.id);
    const chosen = history?.uploads.find(({ number }) => number === choice?.value);
    const numbers = attempts.filter(({ key }) => key === chosen?.key).map(({ number }) => number!);
    if (chosen && numbers.length > 0 && !numbers.includes(chosen.number!))
      await data.adjustments.renumber(choice!, numbers[0]!);
  }
  const stored = learners.map(({ person: { id }, attempts, claim }): LearnerHistory => {
    return { id, claim, uploads: attempts.map(toStoredUpload) };
  });
  // A student who was removed from the roster by mistake gets their uploads back.
  const ids = new Set(stored.map(({ id }) => id));
  const absent = earlier.learners.filter(({ id, uploads }) => !ids.has(id) && uploads.length > 0);
  await data.setMetadata('uploads', JSON.stringify([...stored, ...absent]));
}

function toStoredUpload(attempt: LoadedAttempt): StoredUpload {
  const { contents, matches: _matches, otherBranches: _branches, ...rest } = attempt;
  return { ...rest, key: getUploadKey(attempt), tree: contents.tree, files: [...contents.files] };
}

/** Turns a stored upload into an attempt. Throws ClassInputError if its files were deleted. */
export function restoreUpload(
  { tree, files, ...rest }: StoredUpload,
  trees: string,
  catalog: readonly Exercise[],
): LoadedAttempt {
  if (!existsSync(join(trees, tree)))
    throw new ClassInputError(
      `The files of the earlier upload "${rest.name}" are missing from ${trees}. No grades were changed.`,
      'Grade the download that has it once more. If earlier downloads should no longer count, add --replace.',
    );
  const readText = (path: string) => decodeText(readFileSync(join(trees, tree, path)));
  const matches = matchExerciseFiles(
    catalog,
    files.map(([path]) => path),
    readText,
    openSourceTree(join(trees, tree)),
  );
  return {
    ...rest,
    contents: createContents(tree, new Map(files)),
    matches,
    otherBranches: new Map(),
  };
}
