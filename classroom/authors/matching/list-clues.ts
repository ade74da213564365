import type { Account } from '../../inputs/assignment/account.ts';
import type { LearnerSet, RosterIndex } from '../../inputs/assignment/roster-index.ts';
import type { Owner } from '../../uploads/unpacking/downloads/label.ts';
import type { Clue, MatchMethod } from './clue.ts';
import type { ClueExtractor } from './clue-extractor.ts';

/**
 * Lists the clues to an owner's identity, most reliable first. `entries` are the names of the files
 * or folders they submitted.
 */
export function listClues(
  index: RosterIndex,
  owner: Owner,
  entries: readonly string[],
  extractor: ClueExtractor,
): Clue[] {
  const names = [...entries, ...entries.map((entry) => entry.replace(/(?:\.tar)?\.\w+$/, ''))];
  const named = names.flatMap((text) =>
    toClues('entry', index.entries.find(text), 'the roster lists this entry'),
  );
  if (named.length > 0) return named;
  const clues = [
    ...names.flatMap((text) => findSimilarEntry(index, text)),
    ...(owner.ids.includes(owner.name)
      ? cluesFromEntryName(index, owner.name, extractor)
      : cluesFromPlatform(index, owner)),
  ];
  return clues.length > 0 ? clues : extractor.extract(owner.name);
}

/**
 * Finds clues when there's only the entry's name, which may be an id, a login, a student's name or
 * a group's name.
 */
function cluesFromEntryName(index: RosterIndex, text: string, extractor: ClueExtractor): Clue[] {
  const named = findName(index, text);
  const directClues = [...findId(index, text), ...findMailbox(index, text), ...named];
  // A login or a name without spaces may be another student's first name. A first name alone
  // identifies no one.
  const word = directClues.length > 0 && /^\p{L}+$/u.test(text) ? text : '';
  return [
    ...directClues,
    ...toClues('name', index.words.find(word), `"${text}" is part of a name`),
    // One student's full name may be another's name followed by their login.
    ...(named.length > 0 ? extractor.extract(text) : []),
    ...findGroup(index, text),
  ];
}

/**
 * Finds clues in a platform's metadata: the school's ids, the platform's own accounts, and the
 * student's or group's name.
 */
function cluesFromPlatform(index: RosterIndex, { ids, name, accounts = [] }: Owner): Clue[] {
  const nameClues = findName(index, name);
  const group = findGroup(index, name);
  // A group's number may equal a student's.
  if (nameClues.length === 0 && group.length > 0) return group;
  const idClues = [
    ...[...ids, ...accounts.map((one) => one.name)].flatMap((id) => findSimilarEntry(index, id)),
    ...firstNonEmpty(accounts.map((account) => findAccount(index, account))),
    ...ids.flatMap((id) => firstNonEmpty([findId(index, id), findMailbox(index, id)])),
  ];
  return [
    ...idClues.map((clue) => ({ ...clue, adjacentName: name })),
    ...nameClues,
    ...nameClues.flatMap(({ learners }) => findAmongNamesakes(learners, accounts)),
  ];
}

/** A platform's number could be anyone's student number, but a long one is hardly a namesake's. */
function findAmongNamesakes(namesakes: LearnerSet, accounts: readonly Account[]): Clue[] {
  const owners = [...namesakes].filter(
    ({ id }) => namesakes.size > 1 && id.length > 3 && accounts.some(({ name }) => name === id),
  );
  return toClues('id', new Set(owners), `"${owners[0]?.id}" is in the roster`);
}

function findSimilarEntry(index: RosterIndex, text: string): Clue[] {
  return toClues('like-entry', index.fuzzyEntries.find(text), `the roster lists "${text}"`);
}

function findAccount(index: RosterIndex, account: Account): Clue[] {
  const reason = `"${account.name}" is their ${account.platform} account`;
  return toClues('id', index.findAccount(account), reason);
}

function findId(index: RosterIndex, id: string): Clue[] {
  return firstNonEmpty([
    toClues('id', index.ids.find(id), `"${id}" is in the roster`),
    toClues('like-id', index.fuzzyIds.find(id), `"${id}" matches, ignoring case, accents or zeros`),
  ]);
}

function findMailbox(index: RosterIndex, id: string): Clue[] {
  return toClues('mailbox', index.mailboxes.find(id), `"${id}" is the start of an email address`);
}

function findName(index: RosterIndex, name: string): Clue[] {
  return toClues('name', index.findName(name), `it has the name "${name}"`);
}

function findGroup(index: RosterIndex, name: string): Clue[] {
  return toClues('group', index.findGroup(name), `it has the group name "${name}"`);
}

function toClues(method: MatchMethod, learners: LearnerSet, reason: string): Clue[] {
  return learners.size === 0 ? [] : [{ method, learners, reason }];
}

function firstNonEmpty(lists: readonly Clue[][]): Clue[] {
  return lists.find((clues) => clues.length > 0) ?? [];
}
