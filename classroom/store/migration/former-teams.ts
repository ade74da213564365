// What a team was in release 0.12.0, which had no record of authors. This is a frozen copy, so it
// must not follow changes to today's rules.
import { basename } from 'node:path';
import type { UploadRecord } from '../../uploads/times/upload-record.ts';
import type { StoredLearner } from '../parse-rows.ts';

/** A team at one moment. Its name is empty if the roster doesn't have it. */
export interface FormerTeam {
  readonly name: string;
  readonly members: readonly string[];
}

type Person = Pick<StoredLearner, 'id' | 'group' | 'entry'>;
type Upload = Pick<UploadRecord, 'path' | 'relativePath' | 'origin'>;

/** An entry is a relative path, so none starts like this. */
const namePrefix = '/team/';

/** Tells the entry of an upload from the one that stands for a team's name. */
export function isWork(entry: string): boolean {
  return !entry.startsWith(namePrefix);
}

/**
 * The roster decides for those who have a team there. Anyone else belongs with the students whose
 * entry they share. A team holds the entries of its members' uploads, and one for its name.
 */
export class FormerTeams {
  /** By student id. Teammates have the same list. */
  readonly #members = new Map<string, readonly Person[]>();
  readonly #uploads = new Map<string, readonly Upload[]>();
  readonly #holders = new Map<string, string[]>();

  constructor(people: readonly Person[], uploads: ReadonlyMap<string, readonly Upload[]>) {
    for (const team of Map.groupBy(people, (person) => person.group || person).values())
      this.#set(team);
    for (const { id, entry: path } of people) {
      const recorded = uploads.get(id) ?? [];
      // Older releases recorded no uploads, only the entry of the last one.
      const isUnrecorded = recorded.length === 0 && path !== null;
      this.#uploads.set(
        id,
        isUnrecorded ? [{ path, relativePath: basename(path), origin: 'kept' }] : recorded,
      );
    }
    const entries = [...this.#uploads].flatMap(([id, own]) =>
      own.filter(({ origin }) => !origin).map(({ path }) => ({ id, path })),
    );
    for (const sharers of Map.groupBy(entries, ({ path }) => path).values()) {
      const team = [...new Set(sharers.flatMap(({ id }) => this.#members.get(id)!))];
      if (new Set(team.flatMap(({ group }) => group || [])).size <= 1) this.#set(team);
    }
    for (const { id } of people) {
      for (const entry of this.listEntries(id)) this.#holders.getOrInsert(entry, []).push(id);
    }
  }

  /** Returns whether a student is in the class. */
  has(id: string): boolean {
    return this.#members.has(id);
  }

  /** Returns a student's team, or null if they work alone. */
  get(id: string): FormerTeam | null {
    const members = this.#members.get(id) ?? [];
    const name = members.find(({ group }) => group)?.group ?? '';
    return name || members.length > 1 ? { name, members: members.map((one) => one.id) } : null;
  }

  /** Lists what a student's team holds: their last upload, the other uploads, and then its name. */
  listEntries(id: string): string[] {
    const team = this.get(id);
    const all = (team?.members ?? [id]).flatMap((member) => this.#uploads.get(member)!);
    const work = [...this.#uploads.get(id)!.slice(-1), ...all.toReversed()];
    const name = team ? [namePrefix + (team.name || team.members.toSorted().join(' + '))] : [];
    return [...new Set(work.map(({ relativePath }) => relativePath)), ...name];
  }

  /** Lists the students whose team holds an entry. */
  listHolders(entry: string): readonly string[] {
    return this.#holders.get(entry) ?? [];
  }

  /** A team stayed the same if it got a new name or if members came and went, but not if both happened. */
  hasLeft(learner: string, team: FormerTeam): boolean {
    const now = this.get(learner);
    if (!now) return true;
    const hasNewcomers = now.members.some((id) => !team.members.includes(id));
    if (now.name === team.name) {
      const hasOldTeammate = now.members.some((id) => id !== learner && team.members.includes(id));
      return hasNewcomers && !hasOldTeammate;
    }
    const isSplit = team.members.some((id) => this.has(id) && !now.members.includes(id));
    return hasNewcomers || isSplit || this.#holders.has(namePrefix + team.name);
  }

  #set(team: readonly Person[]): void {
    for (const { id } of team) this.#members.set(id, team);
  }
}
