// Handles downloads in which students' entries (their files or folders) are grouped into folders.
// Such a folder is a team, which shares one grade, or a section, whose students work alone. The
// roster's groups decide first, then the teacher's answer, and then a guess from the folder's name
// and contents. If that's unclear, the teacher is asked.

import { basename, dirname, relative } from 'node:path';
import { type Answers, formatAnswerInstructions } from '../../inputs/assignment/answers.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import type { Question } from '../../store/questions.ts';
import type { EntryLabel } from '../../uploads/unpacking/downloads/label.ts';
import { isEmptyFolder } from '../../uploads/unpacking/entry.ts';
import type { EntryDirectory, NameClues } from '../../uploads/unpacking/find-entries.ts';
import {
  classifyFolder,
  type FolderKind,
  isSortingFolder,
} from '../../uploads/unpacking/folder-names.ts';
import type { Submission } from '../../uploads/unpacking/submission.ts';
import type { MatchedLearner } from '../matching/match-learners.ts';
import type { GroupMeaning, LearnerSubmissions } from './class-submissions.ts';
import { thresholds } from './thresholds.ts';

/** The subject of the `--answer` that says whether folders are teams. */
export const teamFolderSubject = 'folders';

const choices = {
  teams: 'the students in a folder share its work',
  ignore: 'each student gets points only for their own entry',
} as const;

/** A folder in the download that contains several students' entries. */
interface GroupFolder {
  /** Its path in the download. */
  readonly name: string;
  readonly kind: FolderKind | undefined;
  /** The members, plus an item for any work that is directly in the folder. */
  readonly owners: readonly MatchedLearner[];
  readonly members: readonly MatchedLearner[];
  /** The fingerprints of the work in the folder, skipping members who have none. */
  readonly fingerprints: readonly string[];
}

/** Labels the files next to the members' folders as the shared work of the enclosing folder. */
export function labelSharedWork(
  labels: readonly EntryLabel[],
  { dir, entries }: EntryDirectory,
  rootDir: string,
  { findLearner, isWorkspacePart }: NameClues,
): readonly EntryLabel[] {
  const members = entries.filter((entry) => entry.kind === 'folder' && !isWorkspacePart(entry));
  const kind = classifyFolder(basename(dir));
  const areEmpty = () => members.every(({ path }) => isEmptyFolder(path));
  const mayBeTeam = dir === rootDir ? kind === 'team' && areEmpty() : kind === 'team' || areEmpty();
  if (!mayBeTeam || kind === 'section' || members.length === 0) return labels;
  const owners = [{ ids: [formatFolder(rootDir, dir)], name: basename(dir) }];
  return labels.map((label) => {
    const { entry } = label;
    if (members.includes(entry) || findLearner(entry, entries)) return label;
    return { entry, owners, file: entry.name, attemptKey: '', isShared: true };
  });
}

/**
 * Makes a team of each team folder's members, and flags the folders that the teacher
 * must be asked about. `fingerprint` identifies the work in a submission, and is empty if there is
 * none.
 */
export function formFolderTeams(
  learners: readonly MatchedLearner[],
  rootDir: string,
  fingerprint: (submission: Submission) => string,
  { answers, groups }: { readonly answers: Answers; readonly groups: GroupMeaning | undefined },
): MatchedLearner[] {
  const folders = listFolders(learners, rootDir, fingerprint);
  const answer =
    folders.length > 0 ? (answers.getChoice(teamFolderSubject, choices) ?? groups) : 'ignore';
  const changed = new Map<MatchedLearner, MatchedLearner[]>();
  for (const folder of folders) {
    const meaning = answer ?? inferMeaning(folder, folders);
    if (meaning === 'teams') {
      for (const learner of folder.owners)
        changed.set(learner, folder.members.includes(learner) ? [joinTeam(learner, folder)] : []);
    }
    if (meaning === 'unclear') {
      for (const learner of folder.owners)
        changed.set(learner, [{ ...learner, possibleTeam: folder.name }]);
    }
  }
  return learners.flatMap((learner) => changed.get(learner) ?? learner);
}

/** Lists the folders that could be teams. The roster's groups take precedence. */
function listFolders(
  learners: readonly MatchedLearner[],
  rootDir: string,
  fingerprint: (submission: Submission) => string,
): GroupFolder[] {
  const present = learners.filter(({ submissions }) => submissions.length > 0);
  const byFolder = Map.groupBy(present, ({ submissions }) => {
    const dirs = submissions[0]!.attempts.map(({ path }) => dirname(path));
    return dirs.find((dir) => !isSortingFolder(basename(dir))) ?? dirs[0]!;
  });
  return [...byFolder].flatMap(([dir, group]) => {
    const kind = isSortingFolder(basename(dir)) ? 'section' : classifyFolder(basename(dir));
    const members = group.filter(
      ({ inRoster, submissions }) => inRoster || !submissions[0]!.isShared,
    );
    const wrapsAll = byFolder.size === 1 && members.length === group.length;
    if (group.length < 2 || kind === 'section' || group.some(({ person }) => person.group))
      return [];
    if (dir === rootDir ? kind !== 'team' : !kind && wrapsAll) return [];
    const fingerprints = group
      .map(({ submissions }) => submissions.map(fingerprint).join(''))
      .filter(Boolean);
    // A folder that wraps the whole class may just be named after the assignment: "Team project".
    const isTitle = wrapsAll && !/\d/.test(basename(dir));
    return [
      {
        name: formatFolder(rootDir, dir),
        kind: isTitle ? undefined : kind,
        owners: group,
        members,
        fingerprints,
      },
    ];
  });
}

/**
 * Guesses what a folder is. One named like a team must be small and hold a single version of the
 * work. One named like a group must be small and hold a single submission, and either its peers do
 * too or that work is directly in the folder.
 */
function inferMeaning(
  folder: GroupFolder,
  folders: readonly GroupFolder[],
): GroupMeaning | 'unclear' {
  const { kind, members, owners, fingerprints } = folder;
  const isSmall = members.length <= thresholds.maxTeamSize;
  if (fingerprints.length === 0) return 'sections';
  if (kind === 'team') return isSmall && new Set(fingerprints).size === 1 ? 'teams' : 'unclear';
  // Only a team submits once for everyone. Identical files prove nothing, because they may be
  // copies.
  const peers = folders.filter((peer) => peer.kind === kind && peer.fingerprints.length > 0);
  const teamLike = peers.filter(
    (peer) => peer.fingerprints.length === 1 && peer.members.length <= thresholds.maxTeamSize,
  );
  const isPattern = teamLike.length === peers.length && peers.length > 1;
  if (
    kind === 'group' &&
    teamLike.includes(folder) &&
    (isPattern || members.length < owners.length)
  )
    return 'teams';
  return isSmall && teamLike.length >= peers.length / 2 ? 'unclear' : 'sections';
}

function joinTeam(learner: MatchedLearner, { name, owners, members }: GroupFolder): MatchedLearner {
  const shared = owners.filter((one) => !members.includes(one));
  return {
    ...learner,
    person: { ...learner.person, group: name, team: 'by-answer', isListedTeam: true },
    submissions: [learner, ...shared].flatMap(({ submissions }) => submissions),
    matchReasons: [...learner.matchReasons, `shares the work in the team folder "${name}"`],
  };
}

/** Asks the teacher about the folders that may or may not be teams. */
export function askAboutTeamFolders(
  learners: readonly LearnerSubmissions[],
  exercises: readonly string[],
): Question[] {
  const uncertain = learners.filter(({ possibleTeam }) => possibleTeam);
  const folders = [...Map.groupBy(uncertain, ({ possibleTeam }) => possibleTeam)];
  if (folders.length === 0) return [];
  const evidence = folders.map(([name, group]) => {
    const withoutWork = group.filter(({ attempts }) => attempts.length === 0);
    const names = formatNameList(withoutWork.map(({ person }) => person.name));
    return `"${name}" (${withoutWork.length > 0 ? `no work from ${names}` : 'separate submissions'})`;
  });
  // A member who submitted the only work gets the same points either way.
  const onHold = folders.flatMap(([, group]) => {
    const withWork = group.filter(({ attempts }) => attempts.length > 0);
    return withWork.length === 1 ? group.filter((learner) => learner !== withWork[0]) : group;
  });
  return [
    {
      about: 'groups',
      learners: onHold.map(({ person }) => person.id),
      exercises,
      text: `Are these folders teams that share one grade? ${formatNameList(evidence)}.`,
      remedy: formatAnswerInstructions(teamFolderSubject, choices),
    },
  ];
}

function formatFolder(rootDir: string, dir: string): string {
  return relative(rootDir, dir) || basename(dir);
}
