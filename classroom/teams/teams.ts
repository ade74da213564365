import { groupBy } from '../../platform/index.ts';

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
  readonly origin?: string | undefined;
}

/** A student, and their uploads if those are known yet. */
interface Member {
  readonly person: Person;
  readonly attempts?: readonly Upload[] | undefined;
}

/** For the steps that come before any upload is matched. A student counts as their own teammate. */
export function areRosterTeammates(a: Person, b: Person): boolean {
  return a.group ? a.group === b.group : a === b;
}

/**
 * Says who is in a team. The roster decides for those who have a team there. Anyone else belongs
 * with the students whose entry they share, or else is a team of one.
 */
export class Teams {
  /** By student id. Teammates have the same list. */
  readonly #members = new Map<string, readonly Person[]>();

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
  }

  static fromStored(
    learners: readonly Person[],
    uploads?: ReadonlyMap<string, readonly Upload[]>,
  ): Teams {
    return new Teams(learners.map((person) => ({ person, attempts: uploads?.get(person.id) })));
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

  /**
   * Returns whether a student has left the team that an adjustment was given to. A team stays the
   * same if it gets a new name or if members come and go, but not if both happen.
   */
  hasLeft({ learner, team }: { readonly learner: string; readonly team?: Team | null }): boolean {
    if (!team || !this.#members.has(learner)) return false;
    const now = this.get(learner);
    if (!now) return true;
    const hasNewcomers = now.members.some((id) => !team.members.includes(id));
    if (now.name === team.name) {
      const hasOldTeammate = now.members.some((id) => id !== learner && team.members.includes(id));
      return hasNewcomers && !hasOldTeammate;
    }
    const isSplit = team.members.some((id) => this.#members.has(id) && !now.members.includes(id));
    // If others have the old name now, the work that's named after it has gone to them.
    return hasNewcomers || isSplit || this.#isTaken(team.name);
  }

  #isTaken(name: string): boolean {
    return name !== '' && [...this.#members.keys()].some((id) => this.get(id)?.name === name);
  }

  #set(team: readonly Person[]): void {
    for (const { id } of team) this.#members.set(id, team);
  }
}
