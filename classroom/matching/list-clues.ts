import type { Account } from '../assignment/account.ts';
import type { Owner } from '../intake/downloads/label.ts';
import type { Clue, Way } from './clue.ts';
import type { People, RosterIndex } from './roster-index.ts';
import type { TextReader } from './text-reader.ts';

/**
 * All that tells who an owner is, the surest first. `entries` are the names of what they handed in.
 */
export function listClues(
  index: RosterIndex,
  owner: Owner,
  entries: readonly string[],
  reader: TextReader,
): Clue[] {
  const names = [...entries, ...entries.map((entry) => entry.replace(/(?:\.tar)?\.\w+$/, ''))];
  const named = names.flatMap((text) =>
    clueOf('entry', index.entries.find(text), 'the roster lists this entry'),
  );
  if (named.length > 0) return named;
  const clues = [
    ...names.flatMap((text) => findLikeEntry(index, text)),
    ...(owner.ids.includes(owner.name)
      ? readPlain(index, owner.name, reader)
      : readTold(index, owner)),
  ];
  return clues.length > 0 ? clues : reader.read(owner.name);
}

/** Where the name of an entry is all that there is, it can be an id, a login, a name or a group's. */
function readPlain(index: RosterIndex, text: string, reader: TextReader): Clue[] {
  const named = findName(index, text);
  const own = [...findId(index, text), ...findMailbox(index, text), ...named];
  // A login, or a name without spaces, can be another learner's first name. Alone, a first name tells nobody.
  const word = own.length > 0 && /^\p{L}+$/u.test(text) ? text : '';
  return [
    ...own,
    ...clueOf('name', index.words.find(word), `"${text}" is part of a name`),
    // One learner's whole name can be another one's name and login.
    ...(named.length > 0 ? reader.read(text) : []),
    ...findGroup(index, text),
  ];
}

/** What a platform tells: what the school calls them, what itself does, and their name or their group's. */
function readTold(index: RosterIndex, { ids, name, accounts = [] }: Owner): Clue[] {
  const [whole, group] = [findName(index, name), findGroup(index, name)];
  // A group's number can be the same as a learner's.
  if (whole.length === 0 && group.length > 0) return group;
  return [
    ...[...ids, ...accounts.map((one) => one.name)].flatMap((text) =>
      findLikeEntry(index, text, name),
    ),
    ...firstFound(accounts.map((account) => findAccount(index, account, name))),
    ...ids.flatMap((id) => firstFound([findId(index, id, name), findMailbox(index, id, name)])),
    ...whole,
  ];
}

function findLikeEntry(index: RosterIndex, text: string, beside = ''): Clue[] {
  return clueOf('like-entry', index.likeEntries.find(text), `the roster lists "${text}"`, beside);
}

function findAccount(index: RosterIndex, account: Account, beside: string): Clue[] {
  const why = `"${account.name}" is their ${account.platform} account`;
  return clueOf('id', index.findAccount(account), why, beside);
}

function findId(index: RosterIndex, id: string, beside = ''): Clue[] {
  return firstFound([
    clueOf('id', index.ids.find(id), `"${id}" is in the roster`, beside),
    clueOf(
      'like-id',
      index.likeIds.find(id),
      `"${id}" matches, ignoring case, accents or zeros`,
      beside,
    ),
  ]);
}

function findMailbox(index: RosterIndex, id: string, beside = ''): Clue[] {
  return clueOf(
    'mailbox',
    index.mailboxes.find(id),
    `"${id}" is the start of an email address`,
    beside,
  );
}

function findName(index: RosterIndex, name: string): Clue[] {
  return clueOf('name', index.findName(name), `it has the name "${name}"`);
}

function findGroup(index: RosterIndex, name: string): Clue[] {
  return clueOf('group', index.findGroup(name), `it has the group name "${name}"`);
}

function clueOf(way: Way, people: People, why: string, beside = ''): Clue[] {
  return people.size === 0 ? [] : [{ way, people, why, beside }];
}

function firstFound(found: readonly Clue[][]): Clue[] {
  return found.find((clues) => clues.length > 0) ?? [];
}
