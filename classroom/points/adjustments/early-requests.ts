// Students ask for extensions before a week is graded, when it has neither a roster nor a deadline.
// Such requests wait in the week's folder, as they were typed, until `class grade` applies them.

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import * as v from 'valibot';
import { writeAtomically } from '../../../platform/atomic-write.ts';
import { quoteShellArg } from '../../../platform/index.ts';
import { decodeText } from '../../../text/index.ts';
import { RosterTeams } from '../../authors/authorship/roster-teams.ts';
import {
  type LearnerNames,
  listMatchingLearners,
  listMembers,
  resolveLearner,
  resolveLearnerOrTeam,
} from '../../authors/matching/resolve-learner.ts';
import { formatLearnerName, formatLearners } from '../../inputs/assignment/learner-name.ts';
import type { DateRules } from '../../inputs/assignment/parse-date-time.ts';
import { parseExtension, validateExtension } from '../../inputs/assignment/parse-extension.ts';
import { parseValidatedJson } from '../../inputs/assignment/parse-validated-json.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { fileExists } from '../../inputs/common/file-errors.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import { createPrivateFolder } from '../../inputs/common/private-files.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import { listChildren } from '../../results/setup/other-weeks.ts';
import { readNearestRoster } from '../../results/setup/team-changes.ts';
import { getAuthorName } from '../../store/author.ts';
import { createUploadId } from '../../store/authorship.ts';
import { hasClass } from '../../store/open-store.ts';
import { canOpenFolder } from '../../uploads/unpacking/entry.ts';
import type { OpenedClass } from '../opened-class.ts';
import { findRecipients, type Recipients } from './recipients.ts';
import { saveExtension } from './save-change.ts';

const format = 'course/early-requests/v1';

const RequestSchema = v.object({
  learner: v.string(),
  /** Null excuses the student instead. */
  extension: v.nullable(v.string()),
  /** Whether the extension is for the student's whole team. */
  team: v.optional(v.boolean()),
  /** The ids of that team's members at the time, if an earlier week knew the roster. */
  members: v.optional(v.array(v.string())),
  reason: v.string(),
  atMs: v.number(),
  author: v.nullable(v.string()),
});
const FileSchema = v.object({ format: v.literal(format), requests: v.array(RequestSchema) });

type StoredRequest = v.InferOutput<typeof RequestSchema>;
export type EarlyRequest = Omit<StoredRequest, 'atMs' | 'author' | 'members'> & {
  readonly undo: boolean;
};

/** A request whose student and date have been worked out. */
export interface ResolvedRequest {
  /** Applies it to the enrolled class, and describes what it did. */
  apply(course: OpenedClass): Promise<string>;
}

export function hasEarlyRequests(out: string): boolean {
  return fileExists(getPath(out));
}

/** Saves a request or takes one back, and describes all that now wait. Throws ClassInputError. */
export async function saveEarlyRequest(
  out: string,
  { undo, ...request }: EarlyRequest,
): Promise<string[]> {
  const saved = readRequests(out);
  const requests = saved.filter((one) => getKey(one) !== getKey(request));
  if (undo && requests.length === saved.length)
    throw new ClassInputError(
      `${shortenPath(out)} isn't graded yet, and has nothing to take back for "${request.learner}".`,
      saved.length > 0
        ? `Name the student as you did before: ${saved.map((one) => describe(one)).join('; ')}.`
        : 'Check --out.',
    );
  if (!undo) {
    rejectMistypedFolder(out);
    if (request.extension !== null) validateExtension(request.extension);
    const members = request.extension === null ? undefined : await listMembersNow(out, request);
    requests.push({ ...request, members, atMs: Date.now(), author: getAuthorName() });
  }
  createPrivateFolder(out);
  writeAtomically(getPath(out), `${JSON.stringify({ format, requests }, null, 2)}\n`);
  return requests.map((one) => describe(one));
}

/** Throws ClassInputError if a waiting request doesn't fit the week's students or deadline. */
export function resolveEarlyRequests(
  out: string,
  learners: readonly LearnerNames[],
  rules: DateRules,
  { hasRoster, hasTeams }: { readonly hasRoster: boolean; readonly hasTeams: boolean },
): ResolvedRequest[] {
  return readRequests(out).map((request) => {
    try {
      if (request.team && !hasRoster && !hasTeams)
        throw new ClassInputError('The class has no teams.', '');
      return resolveRequest(request, learners, rules);
    } catch (error) {
      if (!(error instanceof ClassInputError)) throw error;
      const name = `${quoteShellArg(request.learner)}${request.team ? ' --team' : ''}`;
      const undo = request.extension === null ? `excuse ${name} --undo` : `extend ${name} none`;
      const advice = hasRoster
        ? 'If the roster or the deadline is wrong, correct it. Otherwise, take this back'
        : 'This run has no roster. If you have one, add --roster FILE. Otherwise, take this back';
      throw new ClassInputError(
        `Can't apply what you entered before grading (${describe(request)}). ${error.message}`,
        `${advice}, and enter it again if it still applies:\n  npx course class ${undo} --out ${quoteShellArg(shortenPath(out))}`,
      );
    }
  });
}

export function clearEarlyRequests(out: string): void {
  rmSync(getPath(out), { force: true });
}

/** Points out requests that wait under another spelling of this week's folder. */
export function describeMisplacedRequests(out: string): string[] {
  return listOtherSpellings(out).flatMap((folder) =>
    readRequests(folder).map(
      (request) =>
        `${shortenPath(folder)} has a request that doesn't count here (${describe(request)}). If you meant this week, enter it again and delete that folder.`,
    ),
  );
}

function resolveRequest(
  request: StoredRequest,
  learners: readonly LearnerNames[],
  rules: DateRules,
): ResolvedRequest {
  const { extension: text, team = false, reason, atMs, author } = request;
  const fields = { reason, atMs, author };
  if (text === null) {
    const student = resolveLearner(learners, (one) => one, request.learner);
    const excuse = { ...fields, learner: student.id, about: 'excused', value: 1 } as const;
    return {
      async apply({ store }) {
        await store.data.adjustments.append('decisions', excuse);
        return describe(request, formatLearnerName(student));
      },
    };
  }
  const { learner, isTeam } = resolveLearnerOrTeam(learners, (one) => one, request.learner, team);
  const extension = parseExtension(text, rules);
  const isTeamName = isTeam && listMembers(learners, (one) => one, request.learner).length > 0;
  return {
    async apply(course) {
      const found = await findRecipients(course, isTeamName ? request.learner : learner.id, {
        wholeTeam: team,
        isExtension: true,
      });
      const recipients = await addEarlierMembers(course, found, request.members);
      const members = await saveExtension(course, recipients, { ...fields, extension, text });
      if (recipients.upload?.isDisputed) return describe(request);
      const others = isTeam
        ? recipients.rows.filter((row) => !members.includes(row))
        : recipients.others;
      const why = isTeam ? ', whose own is longer' : ' in the same team';
      const exception = others.length > 0 ? `, but not for ${formatLearners(others)}${why}` : '';
      return describe(request, formatLearners(members) || 'the team') + exception;
    },
  };
}

/** Lists the members of the team that a request is for, as far as that's known before grading. */
async function listMembersNow(
  out: string,
  { learner, team = false }: Omit<EarlyRequest, 'undo'>,
): Promise<string[] | undefined> {
  const roster = await readNearestRoster(out);
  const students = listMatchingLearners(roster, (one) => one, learner);
  const named = team || students.length === 0 ? listMembers(roster, (one) => one, learner) : [];
  const [member] = named.length === 0 && team && students.length === 1 ? students : named;
  return member?.group
    ? roster.filter(({ group }) => group === member.group).map(({ id }) => id)
    : undefined;
}

/** If the team has changed since the request, the teacher is asked who gets the extension. */
async function addEarlierMembers(
  { store: { data } }: OpenedClass,
  recipients: Recipients,
  members: readonly string[] | undefined,
): Promise<Recipients> {
  const { upload } = recipients;
  const teams = RosterTeams.fromLearners(await data.learners());
  if (!upload || !members || teams.areSame(members, upload.authors)) return recipients;
  const id = createUploadId(upload.id, members.join());
  const dispute = {
    named: members,
    clue: 'the team when you entered it',
    decidedBy: null,
    isDisputed: true,
  };
  return { ...recipients, upload: { ...upload, ...dispute, id } };
}

/** A request in the wrong folder would wait forever. Someone else's private folder doesn't count. */
function rejectMistypedFolder(out: string): void {
  const graded = (
    existsSync(out) ? listChildren(out).filter(canOpenFolder) : listOtherSpellings(out)
  ).findLast(hasClass);
  if (graded)
    throw new ClassInputError(
      `${shortenPath(out)} doesn't contain a graded class, but ${shortenPath(graded)} does.`,
      "Set --out to the week's own folder. If you do mean a new week, create its folder first.",
    );
}

/** For `week-2`, finds `week-02` and `Week2`, also one level up or down. */
function listOtherSpellings(out: string): string[] {
  const normalize = (path: string): string =>
    basename(path)
      .toLowerCase()
      .replace(/(?<!\d)0+|[-_ ]/g, '');
  const siblings = listChildren(join(out, '..'));
  return [
    ...listChildren(join(out, '../..')),
    ...siblings.flatMap(listChildren),
    ...siblings,
  ].filter(
    (folder) => folder !== out && normalize(folder) === normalize(out) && canOpenFolder(folder),
  );
}

function describe(
  { learner, extension, team }: StoredRequest,
  name: string = team ? `${learner} --team` : learner,
): string {
  return `${name}: ${extension === null ? 'excused' : `extension "${extension}"`}`;
}

function getKey({ learner, extension, team = false }: Omit<EarlyRequest, 'undo'>): string {
  return `${normalizeId(learner)} ${extension === null} ${team}`;
}

function readRequests(out: string): StoredRequest[] {
  if (!hasEarlyRequests(out)) return [];
  return parseValidatedJson(FileSchema, decodeText(readFileSync(getPath(out))), getPath(out))
    .requests;
}

function getPath(out: string): string {
  return join(out, 'before-grading.json');
}
