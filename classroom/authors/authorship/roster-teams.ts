import type { Authorship } from '../../store/authorship.ts';

/** A student of the class. `group` is empty if they have no team, or the groups are sections. */
export interface Student {
  readonly id: string;
  readonly group: string;
}

/** The teams of one roster. They're evidence of who wrote an upload, but never the record of it. */
export class RosterTeams {
  readonly #teams: ReadonlyMap<string, string>;
  readonly #members = new Map<string, string[]>();

  constructor(students: readonly Student[]) {
    this.#teams = new Map(students.map(({ id, group }) => [id, group]));
    for (const { id, group } of students) {
      if (group) this.#members.getOrInsert(group, []).push(id);
    }
  }

  /** Leaves out the rows for unmatched work, unless the class has no roster. */
  static fromLearners(
    learners: readonly (Student & { readonly inRoster: boolean })[],
  ): RosterTeams {
    const listed = learners.filter(({ inRoster }) => inRoster);
    return new RosterTeams(listed.length > 0 ? listed : learners);
  }

  /** Returns whether a student is in the class. */
  has(id: string): boolean {
    return this.#teams.has(id);
  }

  hasTeams(): boolean {
    return this.#members.size > 0;
  }

  /** Returns the name of a student's team, or an empty string if they have none. */
  getTeam(id: string): string {
    return this.#teams.get(id) ?? '';
  }

  listMembers(team: string): readonly string[] {
    return this.#members.get(team) ?? [];
  }

  /** Lists a student's team, which includes them. Someone without a team is alone in it. */
  listTeammates(id: string): readonly string[] {
    return this.#members.get(this.getTeam(id)) ?? [id];
  }

  /** Says who wrote an upload according to the roster. It's empty if the roster doesn't know. */
  listAuthors({ senders, team }: Pick<Authorship, 'senders' | 'team'>): readonly string[] {
    const present = senders.filter((id) => this.has(id));
    if (present.length === 0) return this.listMembers(team);
    return [...new Set(present.flatMap((id) => this.listTeammates(id)))];
  }

  /** Compares two lists of students. Those who aren't in the class make no difference. */
  areSame(a: readonly string[], b: readonly string[]): boolean {
    const isSubset = (part: readonly string[], whole: readonly string[]): boolean =>
      part.every((id) => !this.has(id) || whole.includes(id));
    return isSubset(a, b) && isSubset(b, a);
  }

  /**
   * Lists the students who had other teammates `before`, or whose team's name was another team's.
   * Neither a dropout nor a new name for the same team counts.
   */
  listRegrouped(before: RosterTeams): Set<string> {
    const isRegrouped = ([id, team]: [string, string]): boolean => {
      const namesakes = before.listMembers(team);
      const hasTakenName = namesakes.length > 0 && !namesakes.includes(id);
      return hasTakenName || !this.areSame(before.listTeammates(id), this.listTeammates(id));
    };
    return new Set([...this.#teams].filter(isRegrouped).map(([id]) => id));
  }
}
