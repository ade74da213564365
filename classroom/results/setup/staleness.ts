// Finds out whether a class's grades still reflect its input files. It compares what the files
// mean, so saving one again changes nothing. A missing file is fine, since the class has a copy.

import { readFileSync, statSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import type { Exercise } from '../../../exercises/index.ts';
import { loadSuiteCode } from '../../../grader/hosting.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import {
  type Assignment,
  defaultTitle,
  parseAssignment,
} from '../../inputs/assignment/assignment.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { isForbidden } from '../../inputs/common/file-errors.ts';
import { toReadError } from '../../inputs/common/read-input-bytes.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import { decodeFile } from '../../inputs/tables/encoding.ts';
import { readArchiveEntries } from '../../uploads/unpacking/readers/archive-entries.ts';
import { addEncoding } from './file-encoding.ts';
import type { GradedInputs, GradeUse, InputChange } from './graded-inputs.ts';
import { findAssignmentFile, readSavedFile } from './input-files.ts';
import { listOtherWeeks } from './other-weeks.ts';
import { findWeekOfDownload } from './reused-files.ts';
import { findRosterChanges } from './roster-changes.ts';
import { downloadFolder, hashChangedDownload } from './submissions.ts';
import { hashStream } from './unpack.ts';

/** Whether a class needs regrading, and the lines that tell the teacher what changed. */
export interface Staleness {
  readonly isStale: boolean;
  readonly remarks: readonly string[];
}

/** Compares a class's assignment, custom suites, roster and download with the files on disk. */
export async function checkStaleness(
  inputs: GradedInputs | null,
  catalog: readonly Exercise[],
  use: GradeUse = {},
): Promise<Staleness> {
  if (!inputs) return { isStale: false, remarks: [] };
  const assignmentChanges = await findAssignmentChanges(inputs, catalog, use).catch(toInvalidInput);
  const out = shortenPath(inputs.setup.out);
  // The teacher reuses the same file names every week.
  if (assignmentChanges === 'reused')
    return {
      isStale: false,
      remarks: [
        `${out} keeps its grades, because its assignment file now holds a different assignment.`,
      ],
    };
  const changes = [
    ...assignmentChanges,
    ...(await findRosterChanges(inputs, use).catch(toInvalidInput)).map(
      (change): InputChange => ({ ...change, input: 'roster' }),
    ),
    ...(await findDownloadChanges(inputs, use).catch(toInvalidInput)),
  ];
  return describeChanges(changes, out);
}

/** Checks every week of a term, given earliest first. */
export async function checkTermStaleness(
  weeks: readonly { readonly inputs?: GradedInputs | null }[],
  catalog: readonly Exercise[],
): Promise<Staleness> {
  const graded = weeks.flatMap(({ inputs }) => inputs ?? []);
  const results: Staleness[] = [];
  for (const [index, inputs] of graded.entries())
    results.push(await checkStaleness(inputs, catalog, { laterWeeks: graded.slice(index + 1) }));
  return {
    isStale: results.some(({ isStale }) => isStale),
    remarks: results.flatMap(({ remarks }) => remarks),
  };
}

function describeChanges(changes: readonly InputChange[], out: string): Staleness {
  const listed = changes.filter(({ text }) => text);
  if (listed.length === 0) return { isStale: false, remarks: [] };
  const isStale = listed.some((change) => change.isStale);
  const args = [...changes.flatMap(({ argument }) => argument ?? []), '--out', out];
  const command = `npx course class grade ${args.map(quoteShellArg).join(' ')}`;
  const lines = listed.map(({ text }) => `  ${text}`);
  if (!isStale)
    return {
      isStale,
      remarks: [
        `Since ${out} was graded:`,
        ...lines,
        `Regrade only if that applies to this assignment: ${command}`,
      ],
    };
  const remarks = [
    `The grades in ${out} are out of date:`,
    ...lines,
    `Regrade first: ${command}`,
    ...[...new Set(listed.flatMap(({ input }) => input ?? []))].map(
      (input) => `If the ${input} is now another week's, add --answer ${input}=saved to that.`,
    ),
  ];
  return { isStale, remarks };
}

function toInvalidInput(error: unknown): InputChange[] {
  if (isForbidden(error)) return toInvalidInput(toReadError(error.path, error));
  if (!(error instanceof ClassInputError)) throw error;
  return [{ isStale: true, text: `${error.message} ${error.fix}` }];
}

async function findAssignmentChanges(
  inputs: GradedInputs,
  catalog: readonly Exercise[],
  { laterWeeks }: GradeUse,
): Promise<InputChange[] | 'reused'> {
  const { assignment: saved, submissions } = inputs.setup;
  const file = saved ? readSavedFile(saved, 'assignment') : findAssignmentFile([submissions]);
  if (!file) return [];
  const parse = (bytes: Uint8Array, graded?: GradedInputs['rules']) =>
    parseAssignment(
      decodeFile(addEncoding({ path: file.path, bytes }, [inputs, ...(laterWeeks ?? [])])),
      file.path,
      catalog,
      { isLenient: true, graded },
    );
  const savedBytes = saved ? Buffer.from(saved.base64, 'base64') : Buffer.from('{}');
  const before = parse(savedBytes, inputs.rules);
  const now = savedBytes.equals(file.bytes) ? before : parse(file.bytes);
  const a = listRules(before);
  const b = listRules(now);
  const fields = Object.keys(a).filter(
    (field) => (field !== 'weight' || laterWeeks) && !isDeepStrictEqual(a[field], b[field]),
  );
  if (fields.length === 0) return findSuiteChanges(inputs, before, now);
  const exercises = before.exercises.map(({ exercise, points }) => ({ ...exercise, points }));
  const rules = { ...before, exercises };
  const isDifferent = isDifferentAssignment(rules, now);
  // If it keeps its title, or only gets a new name and deadline, it's still this week's.
  const isReused =
    now.title === before.title
      ? now.title === defaultTitle && now.dueMs !== before.dueMs
      : isDifferentAssignment({ ...rules, dueMs: now.dueMs }, now);
  if (saved && isDifferent && isReused) return 'reused';
  const text = `${file.path} has changed: ${fields.join(', ')}.`;
  return [
    {
      isStale: true,
      text,
      ...(saved && { input: 'assignment' }),
      argument: isDifferent ? '--replace' : undefined,
    },
  ];
}

/** Returns the fields that affect grades or feedback, under their names in the file. */
function listRules({
  lessons,
  goals,
  exercises,
  excused,
  dueMs,
  timeZone,
  clockZone,
  ...rest
}: Assignment): Record<string, unknown> {
  return {
    ...rest,
    exercises: new Map(exercises.map(({ exercise, points }) => [exercise.id, points])),
    excused: new Set(excused),
    due: dueMs,
    timeZone: clockZone,
  };
}

/** Only custom suites count, so that upgrading the course doesn't outdate finished weeks. */
async function findSuiteChanges(
  { suites }: GradedInputs,
  before: Assignment,
  now: Assignment,
): Promise<InputChange[]> {
  const custom = [...before.exercises, ...now.exercises].filter(
    ({ hasCustomSuite }) => hasCustomSuite,
  );
  const changes: InputChange[] = [];
  for (const {
    exercise: { id, answerKey },
  } of now.exercises) {
    if (!custom.some(({ exercise }) => exercise.id === id)) continue;
    // If it no longer compiles, `class grade` explains why.
    const suite = await loadSuiteCode(id, answerKey).catch(() => null);
    if (suites.some((used) => used.exercise === id && used.suite !== suite?.hash))
      changes.push({ isStale: true, text: `The test suite for ${id} has changed.` });
  }
  return changes;
}

async function findDownloadChanges(
  inputs: GradedInputs,
  { laterWeeks = [] }: GradeUse,
): Promise<InputChange[]> {
  const { download, out, roster } = inputs.setup;
  const hash = await hashChangedDownload(inputs.setup);
  if (!download || !hash) return [];
  if (findWeekOfDownload(hash, [...laterWeeks, ...(await listOtherWeeks(inputs))])) return [];
  const unpacked = downloadFolder(out, download.hash);
  const rosterHash = roster?.trimmed?.hash;
  // If they can't be compared, the week counts as out of date, and `class grade` explains why.
  if (!(await hasNewFiles(download.path, unpacked, rosterHash).catch(() => true))) return [];
  return [
    {
      isStale: true,
      input: 'download',
      text: `${shortenPath(download.path)} has new or changed files.`,
    },
  ];
}

/** Platforms pack every download afresh, so the same work rarely has the same hash. */
async function hasNewFiles(
  archive: string,
  unpacked: string,
  rosterHash?: string,
): Promise<boolean> {
  for await (const entry of readArchiveEntries(archive)) {
    if (entry.kind !== 'file') continue;
    const path = Buffer.concat([Buffer.from(`${unpacked}/`), entry.name]);
    if (entry.name.includes('../')) return true;
    const size = statSync(path, { throwIfNoEntry: false })?.size;
    if (size !== entry.size) {
      // The class empties the download's copy of the roster.
      if (size === 0 && rosterHash?.startsWith(await hashStream(await entry.read()))) continue;
      return true;
    }
    if (!readFileSync(path).equals(await buffer(await entry.read()))) return true;
  }
  return false;
}
