// Teachers keep one `roster.csv` all term, and save each week's download under the same name.
// Grading an earlier week again must not take those changes for corrections.
import { statSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import type { Exercise } from '../../../exercises/index.ts';
import type { StoredAnswers } from '../../inputs/assignment/answers.ts';
import { formatIdentity } from '../../inputs/assignment/identity.ts';
import { isDifferentAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { ClassSetup } from '../../store/class-setup.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import { parseAssignmentFile } from './choose-assignment.ts';
import { addEncoding } from './file-encoding.ts';
import type { GradedInputs, WeekInputs } from './graded-inputs.ts';
import { readInputFile, readSavedFile } from './input-files.ts';
import { listOtherWeeks } from './other-weeks.ts';
import { listRosterEdits } from './roster-changes.ts';
import type { RunRequest } from './run-request.ts';
import { downloadFolder, hashChangedDownload } from './submissions.ts';
import { hashArchive } from './unpack.ts';

/** The subjects of `--answer`, as in `roster=saved`. */
const inputNames = ['assignment', 'roster', 'download'] as const;
type InputName = (typeof inputNames)[number];

const choices = {
  saved: 'keep what this week was graded with',
  current: 'the file applies to this week too',
};

const teamEffect =
  "With `current`, a student who has changed teams gets the new team's points instead of the old one's. You're only asked about an upload that they sent, or that names them.";
const runAgain = 'No grades were changed. Run the command again with your answer.';
const passOwnSubmissions = "A plain folder isn't copied, so pass this week's submissions again.";

/** A reason to think that the roster now describes another week. */
export interface RosterDoubt {
  readonly text: string;
  readonly isAboutTeams: boolean;
}

/**
 * Returns the inputs to grade with, and any doubt about the roster. If the download now seems to be
 * another week's, it throws a ClassInputError that asks the teacher, unless the request has the answer.
 */
export async function resolveReusedFiles(
  graded: GradedInputs,
  request: RunRequest,
  catalog: readonly Exercise[],
): Promise<{ readonly inputs: GradedInputs; readonly doubt?: RosterDoubt | undefined }> {
  const inputs = { ...graded, setup: await applyAnswers(graded.setup, request) };
  if (request.preview || request.dryRun) return { inputs };
  // `class grade` asks about that first, and offers `assignment=saved` too.
  if (wouldReplaceAssignment(inputs, request, catalog)) return { inputs };
  const doubt = await findRosterDoubt(inputs, request);
  const download = formatQuestion('download', await describeReusedDownload(inputs, request));
  if (download.length === 0) return { inputs, doubt };
  const questions = [...formatQuestion('roster', doubt?.text), ...download];
  throw new ClassInputError(questions.join('\n'), runAgain);
}

/** Returns the one question about the roster. `moves` says how its teams differ. */
export function askAboutRoster(
  doubt: RosterDoubt | undefined,
  moves: readonly string[],
): ClassInputError {
  const teams = ["The roster's teams differ from this week's saved teams:", ...moves].join('\n  ');
  // Teams' names recur, so a move within this week can look like another week's roster.
  const isExplained = doubt?.isAboutTeams && moves.length > 0;
  const text = [
    !isExplained && doubt?.text,
    moves.length > 0 && teams,
    'Which roster applies to this week?',
  ]
    .filter(Boolean)
    .join('\n');
  const effect = moves.length > 0 ? [teamEffect] : [];
  return new ClassInputError([...formatQuestion('roster', text), ...effect].join('\n'), runAgain);
}

/** An answer that keeps the week's own roster overrules the file on the command line. */
export function omitDeclinedRoster({ roster, ...request }: RunRequest): RunRequest {
  const isDeclined = (getAnswer(request, 'roster') ?? 'current') !== 'current';
  return roster === undefined || (roster && isDeclined) ? request : { ...request, roster };
}

/**
 * Throws a ClassInputError that asks the teacher if a folder of submissions now serves another
 * week, and work in it is gone or replaced. A repository may move on, since it keeps its history.
 */
export async function assertNotRefilled(
  inputs: GradedInputs,
  request: RunRequest,
  learners: readonly StoredLearner[],
): Promise<void> {
  const { submissions, download, assignment } = inputs.setup;
  if (download || getAnswer(request, 'download') || !isStillUsed(submissions, request.submissions))
    return;
  const present = new Set(learners.map(getWorkKey));
  const unreadable = new Set(learners.filter(({ tree }) => !tree).map(({ entry }) => entry));
  const replaced = inputs.learners.filter(
    (one) => one.tree && !present.has(getWorkKey(one)) && !unreadable.has(one.entry),
  );
  if (replaced.length === 0) return;
  const others = await requireOtherWeeks('download', inputs, request);
  const week = others.find(({ setup }) => setup.submissions === submissions);
  if (!week && !assignment?.declined) return;
  throw new ClassInputError(
    `${describeOwner(shortenPath(submissions), week)} It no longer has the work that was graded for ${formatNameList(replaced.map(formatIdentity))}. No grades were changed.`,
    `${passOwnSubmissions} If the folder applies to this week too, add --answer download=current.`,
  );
}

function getWorkKey({ entry, kind, tree }: StoredLearner): string {
  const hasHistory = kind === 'clone' || kind === 'repository' || kind === 'bundle';
  return `${basename(entry ?? '')} ${hasHistory || tree}`;
}

/** These answers are about the files as they are now, so they aren't stored with the others. */
export function omitFileAnswers(request: RunRequest): StoredAnswers {
  const answered: string[] = inputNames.filter((name) => getAnswer(request, name));
  const entries = Object.entries(request.answer ?? {});
  return Object.fromEntries(entries.filter(([subject]) => !answered.includes(subject)));
}

/** Throws ClassInputError if a class that has saved no files is asked to keep one. */
export function rejectSavedAnswers(request: RunRequest): void {
  const name = inputNames.find((one) => (getAnswer(request, one) ?? 'current') !== 'current');
  if (name)
    throw new ClassInputError(
      `${shortenPath(request.out)} has no saved ${name} yet.`,
      'Remove this --answer.',
    );
}

export function getAnswer({ answer }: RunRequest, name: InputName): string | undefined {
  const meanings = [...Object.keys(choices), ...(name === 'roster' ? ['previous'] : [])];
  return [answer?.[name] ?? []].flat().findLast((meaning) => meanings.includes(meaning));
}

async function applyAnswers(setup: ClassSetup, request: RunRequest): Promise<ClassSetup> {
  let result = setup;
  for (const name of inputNames) {
    const file = name === 'roster' ? chooseSavedRoster(setup, request) : setup[name];
    const answer = getAnswer(request, name);
    if (!file && answer === 'saved')
      throw new ClassInputError(
        `${shortenPath(setup.out)} has no saved ${name}. No grades were changed.`,
        name === 'download' ? passOwnSubmissions : 'Remove this --answer.',
      );
    if (!file || !answer) continue;
    const isDeclined = answer !== 'current' && fileExists(file.path);
    const declined = isDeclined ? await hashArchive(file.path) : undefined;
    result = { ...result, [name]: { ...file, declined } };
  }
  return result;
}

/** While the file is unchanged, `saved` can only mean that the teacher takes back `current`. */
function chooseSavedRoster(
  { out, roster, previousRoster }: ClassSetup,
  request: RunRequest,
): ClassSetup['roster'] {
  const answer = getAnswer(request, 'roster');
  if (answer === 'previous' && !previousRoster)
    throw new ClassInputError(
      `The teams in ${shortenPath(out)} haven't changed, so there are none to go back to.`,
      "To keep this week's saved roster, use --answer roster=saved.",
    );
  const isUndo =
    answer === 'saved' &&
    roster !== null &&
    isStillUsed(roster.path, request.roster) &&
    !readSavedFile({ ...roster, declined: undefined }, 'roster').change;
  return answer === 'previous' || isUndo ? (previousRoster ?? roster) : roster;
}

function formatQuestion(name: InputName, text: string | undefined): string[] {
  const answers = Object.entries(choices).map(
    ([meaning, effect]) => `  --answer ${name}=${meaning.padEnd('current'.length)}  ${effect}`,
  );
  return text ? [text, ...answers] : [];
}

/** A teacher who names another file means it. */
function isStillUsed(savedPath: string, requested: string | false | undefined): boolean {
  return requested === undefined || (requested !== false && resolve(requested) === savedPath);
}

function wouldReplaceAssignment(
  inputs: GradedInputs,
  { assignment: path, answer }: RunRequest,
  catalog: readonly Exercise[],
): boolean {
  const saved = inputs.setup.assignment;
  // A pipe can only be read once, and the run still needs it.
  if (path && fileExists(path) && !statSync(path).isFile()) return false;
  const file = path
    ? readInputFile(path, 'assignment', saved)
    : saved && readSavedFile(saved, 'assignment');
  if (!file) return false;
  const decodable = addEncoding(file, [inputs], { given: answer });
  return isDifferentAssignment(inputs.rules, parseAssignmentFile(decodable, catalog));
}

async function findRosterDoubt(
  inputs: GradedInputs,
  request: RunRequest,
): Promise<RosterDoubt | undefined> {
  const { roster: saved, assignment } = inputs.setup;
  if (!saved || getAnswer(request, 'roster') || !isStillUsed(saved.path, request.roster)) return;
  const { path, bytes, change } = readSavedFile(saved, 'roster');
  if (change !== 'changed') return;
  const others = await requireOtherWeeks('roster', inputs, request);
  // The run itself reports an invalid roster, and may have the answer or sheet that it needs.
  const edits = await listRosterEdits(inputs, bytes, others).catch((error: unknown) => {
    if (error instanceof ClassInputError) return [];
    throw error;
  });
  const week = edits.find((edit) => edit.week)?.week;
  const hasMovedOn = edits.length > 0 && (saved.declined || assignment?.declined);
  if (!week && !hasMovedOn) return;
  return {
    text: `${describeOwner(path, week)} What changed: ${formatNameList(edits.map(({ text }) => text))}.`,
    isAboutTeams: edits.every(({ field }) => field === 'group'),
  };
}

async function describeReusedDownload(
  inputs: GradedInputs,
  request: RunRequest,
): Promise<string | undefined> {
  const { submissions, download, assignment } = inputs.setup;
  if (getAnswer(request, 'download') || !isStillUsed(submissions, request.submissions)) return;
  const hash = await hashChangedDownload(inputs.setup);
  if (!hash) return;
  const week = findWeekOfDownload(hash, await requireOtherWeeks('download', inputs, request));
  const hasMovedOn = download!.declined || assignment?.declined;
  return week || hasMovedOn ? describeOwner(shortenPath(download!.path), week) : undefined;
}

function requireOtherWeeks(
  name: InputName,
  week: WeekInputs,
  request: RunRequest,
): Promise<WeekInputs[]> {
  return listOtherWeeks(week, request, (folder, { message }) => {
    const text = `The ${name} has changed, perhaps for ${shortenPath(folder)}, which can't be read: ${message}`;
    throw new ClassInputError(formatQuestion(name, text).join('\n'), runAgain);
  });
}

function describeOwner(path: string, week: WeekInputs | undefined): string {
  const name = week ? ` (${shortenPath(week.setup.out)})` : '';
  return `${path} now seems to describe another week${name}.`;
}

/** Finds the week that has graded the download with this hash. */
export function findWeekOfDownload(
  hash: string,
  weeks: readonly WeekInputs[],
): WeekInputs | undefined {
  return weeks.find(
    ({ setup }) => setup.download?.hash === hash || fileExists(downloadFolder(setup.out, hash)),
  );
}
