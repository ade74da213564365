import { addToGroup, groupBy } from '../../platform/index.ts';

/** A team at one moment. It has no id, and both its name and its members can change. */
export interface Team {
  /** Empty if the roster doesn't have the team. */
  readonly name: string;
  readonly members: readonly string[];
}

interface Person {
  readonly id: string;
  /** Empty without a team on the roster. Groups that are sections have been cleared by now. */
  readonly group: string;
}

/** `origin` is only set if the upload isn't an entry of the current download. */
interface Upload {
  readonly path: string;
  readonly relativePath: string;
  readonly key?: string | undefined;
  readonly origin?: string | undefined;
}

/** A student, and their uploads if those are known yet. */
interface Member {
  readonly person: Person;
  readonly attempts?: readonly Upload[] | undefined;
}

/** An entry is a relative path, so none starts like this. */
const namePrefix = '/team/';

/** For the steps that come before any upload is matched. A student counts as their own teammate. */
export function areRosterTeammates(a: Person, b: Person): boolean {
  return a.group ? a.group === b.group : a === b;
}

/** Tells the entry of an upload from the one that stands for a team's name. */
export function isWork(entry: string): boolean {
  return !entry.startsWith(namePrefix);
}

/**
 * Says who is in a team, and which entries it holds. The roster decides for those who have a team
 * there. Anyone else belongs with the students whose entry they share, or else is a team of one.
 *
 * A team holds the entries of its members' uploads, and one more that stands for its name.
 */
export class Teams {
  /** By student id. Teammates have the same list. */
  readonly #members = new Map<string, readonly Person[]>();
  readonly #uploads = new Map<string, readonly Upload[]>();
  readonly #holders = new Map<string, string[]>();
  /** What each entry contains: the keys of its uploads, or the members who go by its name. */
  readonly #contents = new Map<string, string[]>();

  constructor(students: readonly Member[]) {
    const people = students.map(({ person }) => person);
    for (const team of groupBy(people, (person) => person.group || person).values())
      this.#set(team);
    const entries = students.flatMap(({ person, attempts = [] }) =>
      attempts.filter(({ origin }) => !origin).map(({ path }) => ({ person, path })),
    );
    for (const sharers of groupBy(entries, ({ path }) => path).values()) {
      const team = [...new Set(sharers.flatMap(({ person }) => this.#members.get(person.id)!))];
      if (new Set(team.flatMap(({ group }) => group || [])).size <= 1) this.#set(team);
    }
    for (const { person, attempts = [] } of students) {
      this.#uploads.set(person.id, attempts);
      // Two teams can email the same file, which doesn't make it one piece of work.
      for (const { relativePath, key = '', origin } of attempts)
        addToGroup(this.#contents, relativePath, origin === 'added' ? relativePath + key : key);
    }
    for (const { id } of people) {
      for (const entry of this.listEntries(id)) {
        addToGroup(this.#holders, entry, id);
        if (!isWork(entry)) this.#contents.set(entry, [this.#formatMembers(id)]);
      }
    }
  }

  static fromStored(
    learners: readonly Person[],
    uploads?: ReadonlyMap<string, readonly Upload[]>,
  ): Teams {
    return new Teams(learners.map((person) => ({ person, attempts: uploads?.get(person.id) })));
  }

  /** Returns whether a student is in the class. */
  has(id: string): boolean {
    return this.#members.has(id);
  }

  /** Returns whether a team has this name. */
  hasName(name: string): boolean {
    return this.#holders.has(namePrefix + name);
  }

  /** A student counts as their own teammate. */
  areTeammates(a: string, b: string): boolean {
    return this.#members.get(a) === this.#members.get(b);
  }

  /** Counts the teams that some students are in. */
  count(ids: readonly string[]): number {
    return new Set(ids.map((id) => this.#members.get(id))).size;
  }

  /** Returns a student's team, or null if they work alone. */
  get(id: string): Team | null {
    const members = this.#members.get(id) ?? [];
    const name = members.find(({ group }) => group)?.group ?? '';
    return name || members.length > 1 ? { name, members: members.map((one) => one.id) } : null;
  }

  /** Lists what a student's team holds: the given attempt, the other uploads, and then its name. */
  listEntries(id: string, attempt: number | null = null): string[] {
    const team = this.get(id);
    const own = this.#uploads.get(id) ?? [];
    const first = own.at((attempt ?? 0) - 1);
    const all = (team?.members ?? [id]).flatMap((member) => this.#uploads.get(member) ?? []);
    const work = first ? [first, ...all.toReversed()] : all.toReversed();
    const name = team ? [namePrefix + (team.name || this.#formatMembers(id))] : [];
    return [...new Set(work.map(({ relativePath }) => relativePath)), ...name];
  }

  /** Lists the students whose team holds an entry. */
  listHolders(entry: string): readonly string[] {
    return this.#holders.get(entry) ?? [];
  }

  /**
   * Finds the entries whose content has moved to other names in `next`, as git finds a renamed
   * file. An entry that was merely edited keeps its name.
   */
  findRenames(next: Teams): Map<string, string[]> {
    const listMissing = (a: Teams, b: Teams) =>
      [...a.#contents].flatMap(([entry, contents]) =>
        contents.some((one) => b.#contents.get(entry)?.includes(one)) ? [] : [{ entry, contents }],
      );
    const added = listMissing(next, this);
    const renames = new Map<string, string[]>();
    for (const { entry, contents } of listMissing(this, next)) {
      for (const candidate of added) {
        if (candidate.contents.some((one) => contents.includes(one)))
          addToGroup(renames, entry, candidate.entry);
      }
    }
    return renames;
  }

  /** Lists the entries in `next` that have an upload which no one had before. */
  listNewWork(next: Teams): string[] {
    const renamed = [...this.findRenames(next).values()].flat();
    return [...next.#contents].flatMap(([entry, keys]) => {
      const isNew = keys.some((key) => !this.#contents.get(entry)?.includes(key));
      return isWork(entry) && isNew && !renamed.includes(entry) ? entry : [];
    });
  }

  #formatMembers(id: string): string {
    return this.get(id)!.members.toSorted().join(' + ');
  }

  #set(team: readonly Person[]): void {
    for (const { id } of team) this.#members.set(id, team);
  }
}
