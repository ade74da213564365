import { basename, dirname, relative } from 'node:path';
import { groupBy } from '../../platform/index.ts';
import { type Answers, formatAnswerInstructions } from '../assignment/answers.ts';
import type { Question } from '../gradebook/questions.ts';
import type { Label } from '../intake/downloads/label.ts';
import { listNames } from '../intake/entry.ts';
import type { EntryPlace, NameClues } from '../intake/find-entries.ts';
import { classifyFolder, type FolderKind } from '../intake/folder-names.ts';
import type { HandIn } from '../intake/hand-in.ts';
import type { Seat } from '../matching/seat-learners.ts';
import { nameSome } from '../pages/name-some.ts';
import { thresholds } from '../unparsed/thresholds.ts';
import type { GroupMeaning, LearnerSubmissions } from './class-submissions.ts';

/** The subject of the `--answer` that says whether folders are teams. */
export const teamFolderSubject = 'folders';

const choices = {
  teams: 'the students in a folder share its work, and the newest file for each exercise counts',
  ignore: 'each student gets points only for their own entry',
} as const;

/** A folder of the download with the entries of several learners. */
interface Folder {
  /** Its path in the download. */
  readonly name: string;
  readonly kind: FolderKind | undefined;
  /** The members, and a seat for any work that is directly in the folder. */
  readonly seats: readonly Seat[];
  readonly members: readonly Seat[];
  /** A fingerprint of each seat's work, for those that have any. */
  readonly works: readonly string[];
}

/** Labels the files beside the members' folders as the work of the folder itself. */
export function labelSharedWork(
  labels: readonly Label[],
  { dir, entries }: EntryPlace,
  top: string,
  { findLearner, isWorkspacePart }: NameClues,
): readonly Label[] {
  const members = entries.filter((entry) => entry.kind === 'folder' && !isWorkspacePart(entry));
  const kind = classifyFolder(basename(dir));
  const areEmpty = members.every(({ path }) => listNames(path).length === 0);
  const mayBeTeam = dir === top ? kind === 'team' && areEmpty : kind === 'team' || areEmpty;
  if (!mayBeTeam || kind === 'section' || members.length === 0) return labels;
  const owners = [{ ids: [nameFolder(top, dir)], name: basename(dir) }];
  return labels.map((label) => {
    const { entry } = label;
    if (members.includes(entry) || findLearner(entry, entries)) return label;
    return { entry, owners, file: entry.name, mark: '', isShared: true };
  });
}

/**
 * Gives the members of each team folder the work of the whole folder, and marks the members of folders that need a question.
 * `fingerprint` identifies the work in a hand-in, and is empty if there is none.
 */
export function shareTeamFolders(
  seats: readonly Seat[],
  top: string,
  fingerprint: (handIn: HandIn) => string,
  { answers, groups }: { readonly answers: Answers; readonly groups: GroupMeaning | undefined },
): Seat[] {
  const folders = listFolders(seats, top, fingerprint);
  const answer =
    folders.length > 0 ? (answers.getChoice(teamFolderSubject, choices) ?? groups) : 'ignore';
  const changed = new Map<Seat, Seat[]>();
  for (const folder of folders) {
    const meaning = answer ?? inferMeaning(folder, folders);
    if (meaning === 'teams')
      for (const seat of folder.seats)
        changed.set(seat, folder.members.includes(seat) ? [joinTeam(seat, folder)] : []);
    if (meaning === 'unclear')
      for (const seat of folder.seats) changed.set(seat, [{ ...seat, possibleTeam: folder.name }]);
  }
  return seats.flatMap((seat) => changed.get(seat) ?? seat);
}

/** The folders that could be teams. The roster's own groups take precedence. */
function listFolders(
  seats: readonly Seat[],
  top: string,
  fingerprint: (handIn: HandIn) => string,
): Folder[] {
  const present = seats.filter(({ handIns }) => handIns.length > 0);
  const byFolder = groupBy(present, ({ handIns }) => dirname(handIns[0]!.attempts[0]!.path));
  return [...byFolder].flatMap(([dir, own]) => {
    const kind = classifyFolder(basename(dir));
    const members = own.filter(({ inRoster, handIns }) => inRoster || !handIns[0]!.isShared);
    const wrapsAll = byFolder.size === 1 && members.length === own.length;
    if (own.length < 2 || kind === 'section' || own.some(({ person }) => person.group)) return [];
    if (dir === top ? kind !== 'team' : !kind && wrapsAll) return [];
    const works = own.map(({ handIns }) => handIns.map(fingerprint).join('')).filter(Boolean);
    // A folder around the whole class can be named for the assignment: "Team project".
    const isTitle = wrapsAll && !/\d/.test(basename(dir));
    return [
      { name: nameFolder(top, dir), kind: isTitle ? undefined : kind, seats: own, members, works },
    ];
  });
}

function inferMeaning(folder: Folder, all: readonly Folder[]): GroupMeaning | 'unclear' {
  const { kind, members, seats, works } = folder;
  const isSmall = members.length <= thresholds.maxTeamSize;
  if (works.length === 0) return 'sections';
  if (kind === 'team') return isSmall && new Set(works).size === 1 ? 'teams' : 'unclear';
  // Only a team submits once for everybody. Equal files prove nothing, because they can be copies.
  const peers = all.filter((one) => one.kind === kind && one.works.length > 0);
  const likeTeams = peers.filter(
    (one) => one.works.length === 1 && one.members.length <= thresholds.maxTeamSize,
  );
  const isPattern = likeTeams.length === peers.length && peers.length > 1;
  if (
    kind === 'group' &&
    likeTeams.includes(folder) &&
    (isPattern || members.length < seats.length)
  )
    return 'teams';
  return isSmall && likeTeams.length >= peers.length / 2 ? 'unclear' : 'sections';
}

function joinTeam(seat: Seat, { name, seats }: Folder): Seat {
  return {
    ...seat,
    person: { ...seat.person, group: name, team: 'by-answer' },
    handIns: seats.flatMap(({ handIns }) => handIns),
    why: [...seat.why, `shares the work in the team folder "${name}"`],
  };
}

/** Asks about the folders that may or may not be teams. */
export function askForTeamFolders(
  learners: readonly LearnerSubmissions[],
  exercises: readonly string[],
): Question[] {
  const unsure = learners.filter(({ possibleTeam }) => possibleTeam);
  const folders = [...groupBy(unsure, ({ possibleTeam }) => possibleTeam)];
  if (folders.length === 0) return [];
  const evidence = folders.map(([name, own]) => {
    const idle = own.filter(({ attempts }) => attempts.length === 0);
    const names = nameSome(idle.map(({ person }) => person.name));
    return `"${name}" (${idle.length > 0 ? `no work from ${names}` : 'separate submissions'})`;
  });
  // A member who submitted the only work gets the same points either way.
  const held = folders.flatMap(([, own]) => {
    const working = own.filter(({ attempts }) => attempts.length > 0);
    return working.length === 1 ? own.filter((one) => one !== working[0]) : own;
  });
  return [
    {
      about: 'groups',
      learners: held.map(({ person }) => person.id),
      exercises,
      text: `Are these folders teams that share one grade? ${nameSome(evidence)}.`,
      remedy: formatAnswerInstructions(teamFolderSubject, choices),
    },
  ];
}

function nameFolder(top: string, dir: string): string {
  return relative(top, dir) || basename(dir);
}
