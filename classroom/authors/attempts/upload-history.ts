import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import { openSourceTree } from '../../../grader/index.ts';
import { decodeText } from '../../../text/index.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import type { Addition, Decision } from '../../store/adjustments.ts';
import type { ClassData } from '../../store/class-data.ts';
import type { ClassStore } from '../../store/class-store.ts';
import { fetchTree } from '../../store/fetch-tree.ts';
import {
  findUpload,
  identifyUpload,
  type LearnerHistory,
  type UploadRecord,
} from '../../uploads/times/upload-record.ts';
import { matchExerciseFiles } from '../../uploads/unpacking/exercise-files/match-exercise-files.ts';
import { hashBytes, hashTree } from '../../uploads/unpacking/hash-tree.ts';
import { createContents } from '../../uploads/unpacking/ingest-attempt.ts';
import { unpackTree } from '../../uploads/unpacking/pack-tree.ts';
import type {
  KnownUploads,
  LearnerSubmissions,
  LoadedAttempt,
  UploadFiles,
} from './class-submissions.ts';

export interface UploadHistory {
  readonly learners: readonly KnownUploads[];
  /** The work from `class add` that hasn't been taken back. */
  readonly additions: readonly Addition[];
  /** Every `class add`, oldest first. */
  readonly additionLog: readonly Addition[];
  /** The directory with the uploads' files. */
  readonly trees: string;
}

/** Identifies an upload in any download, whatever the platform does to its name and file times. */
export function getUploadKey(attempt: LoadedAttempt): string {
  const { key, contents, serial, name } = attempt;
  const { handInMs, downloadedMs } = attempt.evidence;
  const isStamped = contents.time?.source === 'platform';
  const platformId = isStamped ? name : downloadedMs && serial;
  return key ?? hashBytes([hashTree(contents.files), handInMs, platformId].join('\n')).slice(0, 12);
}

/** Loads a class's earlier uploads, and puts their files into `trees` if the store has them. */
export async function loadUploadHistory(
  { data, submissions }: ClassStore,
  trees: string,
): Promise<UploadHistory> {
  const choices = await readChoices(data);
  const learners = (await data.facts.get('uploads')).map((one) => ({
    ...one,
    chosen: choices.get(one.id)?.value,
  }));
  const additionLog = await data.adjustments.list('additions');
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
    for (const tree of missing) {
      if (!unshared.has(tree)) await fetchTree(submissions, trees, tree);
    }
  }
  return { learners, additions, additionLog, trees };
}

/** Adding the same file again corrects its time, and `none` takes back a student's last addition. */
export function listActiveAdditions<T extends Addition>(log: readonly T[]): T[] {
  return log.reduce<T[]>((active, next) => {
    const replaced = active.findLast(
      ({ learner, work }) =>
        learner === next.learner && (!next.work || work!.source === next.work.source),
    );
    return [...active.filter((one) => one !== replaced), ...(next.work ? [next] : [])];
  }, []);
}

async function readChoices({ adjustments }: ClassData): Promise<ReadonlyMap<string, Decision>> {
  const choices = (await adjustments.list('decisions')).filter(({ about }) => about === 'attempt');
  return new Map(choices.map((choice) => [choice.learner, choice]));
}

/** Stores this run's uploads. Store their authors first. */
export async function saveUploadHistory(
  data: ClassData,
  learners: readonly LearnerSubmissions[],
  earlier: UploadHistory,
): Promise<void> {
  await followRenumbering(data, learners);
  const stored = learners.map((learner): LearnerHistory => {
    const uploads = learner.attempts.map((one) => toRecord(one));
    return { version: 1, id: learner.person.id, claim: learner.claim, uploads };
  });
  // A student who was removed from the roster by mistake gets their uploads back.
  const ids = new Set(stored.map(({ id }) => id));
  const authors = new Set((await data.facts.get('authors')).flatMap((one) => one.authors));
  const absent = earlier.learners.filter(
    ({ id, uploads, claim }) => !ids.has(id) && (uploads.length > 0 || claim || authors.has(id)),
  );
  await data.facts.set('uploads', [...stored, ...absent]);
}

/** A teacher chooses and marks an attempt by its number, so both follow the upload if that changes. */
async function followRenumbering(
  data: ClassData,
  learners: readonly LearnerSubmissions[],
): Promise<void> {
  const choices = await readChoices(data);
  const marks = Map.groupBy(await data.adjustments.list('marks'), ({ learner }) => learner);
  for (const { person, attempts, history } of learners) {
    for (const upload of history?.uploads ?? []) {
      const { number } = findUpload(attempts, identifyUpload(upload)) ?? upload;
      if (number === upload.number) continue;
      const choice = choices.get(person.id);
      // The repeated choice keeps its author and time.
      if (choice?.value === upload.number)
        await data.adjustments.append('decisions', { ...choice, value: number! });
      const { tree } = attempts.at(-1)!.contents;
      for (const { atMs: _atMs, author: _author, ...mark } of marks.get(person.id) ?? []) {
        if (mark.upload === `${tree} ${upload.number}`)
          await data.adjustments.append('marks', { ...mark, upload: `${tree} ${number}` });
      }
    }
  }
}

function toRecord(attempt: LoadedAttempt): UploadRecord {
  const { tree, files } = attempt.contents;
  return {
    ...attempt,
    id: attempt.id!,
    key: getUploadKey(attempt),
    number: attempt.number!,
    tree,
    files: [...files],
  };
}

/** Turns a stored upload into an attempt. Throws ClassInputError if its files were deleted. */
export function restoreUpload(
  { tree, files, serial, evidence, ...rest }: Omit<UploadRecord, 'number'>,
  trees: string,
  catalog: readonly Exercise[],
): LoadedAttempt {
  if (!existsSync(join(trees, tree)))
    throw new ClassInputError(
      `The files of the earlier upload "${rest.name}" are missing from ${trees}. No grades were changed.`,
      'Grade the download that has it once more. If earlier downloads should no longer count, add --replace.',
    );
  // Each run consults the roster and the previous grades anew.
  const { roster, otherRoster: _otherRoster, previousMs: _previousMs, ...lasting } = evidence;
  return {
    ...rest,
    ...loadFiles(tree, new Map(files), trees, catalog),
    serial: serial ?? undefined,
    evidence: lasting,
    previousRosterTime: roster,
  };
}

/** Matches files that are already stored to exercises. */
export function loadFiles(
  tree: string,
  files: ReadonlyMap<string, string>,
  trees: string,
  catalog: readonly Exercise[],
): Pick<UploadFiles, 'trees' | 'contents' | 'matches' | 'otherBranches'> {
  const dir = join(trees, tree);
  const readText = (path: string) => decodeText(readFileSync(join(dir, path)));
  const matches = matchExerciseFiles(catalog, [...files.keys()], readText, openSourceTree(dir));
  return { trees, contents: createContents(tree, files), matches, otherBranches: new Map() };
}
