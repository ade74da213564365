// Who really works with whom in one week.

export interface Student {
  /** Never changes. The platforms' own ids are derived from it. */
  readonly index: number;
  /** Stays part of their name, so that the test can find them in any output. */
  readonly first: string;
  /** A given name that a rename puts before `first`, with its space. */
  prefix: string;
  last: string;
  number: string;
  email: string;
  readonly firstWeek: number;
  /** A remark in the roster, which excuses any lateness if the teacher is asked about it. */
  readonly hasDoctorsNote: boolean;
  /** The roster's extension, which applies to every week. */
  extraDays: number;
}

export interface Team {
  name: string;
}

/** Points in percent, or an extension in days, that were given to a team. */
export interface Grant {
  readonly value: number;
  readonly team: Team;
  /** Whose uploads it follows. While this is empty, it follows the team's name. */
  readonly authors: Set<Student>;
  /** The members at the time. */
  readonly members: readonly Student[];
  /** What the team had before. That only applies again where this grant doesn't. */
  readonly replaces: Grant[];
  /** The members who got a value of their own instead. */
  readonly exceptions: Set<Student>;
}

export abstract class TeamRoster {
  /** A student who drops the class stays in here, because their team keeps their work. */
  teams = new Map<Student, Team | undefined>();
  /** The last members of a dropout's dissolved team, who take its work wherever they go. */
  #carriers = new Map<Student, Student[]>();
  #teamCount = 0;

  abstract get students(): Student[];

  /** Returns a student and their teammates. */
  getTeam(student: Student): Student[] {
    const team = this.teams.get(student);
    if (team) return this.students.filter((one) => this.teams.get(one) === team);
    return this.#carriers.get(student) ?? [student];
  }

  createTeam(): Team {
    return { name: `Quorum ${++this.#teamCount}` };
  }

  /** Moves students to a team, or to none. */
  move(students: readonly Student[], team: Team | undefined): void {
    this.#apply(new Map(students.map((student) => [student, team])));
  }

  swap(a: Student, b: Student): void {
    this.#apply(
      new Map([
        [a, this.teams.get(b)],
        [b, this.teams.get(a)],
      ]),
    );
  }

  /** A dropout's work stays with their team's name, unless its members leave together or end it. */
  #apply(moves: ReadonlyMap<Student, Team | undefined>): void {
    const dropouts = [...this.teams.keys()].filter((one) => !this.students.includes(one));
    const before = dropouts.map((one) => this.#carriers.get(one) ?? this.getTeam(one));
    for (const [student, team] of moves) this.teams.set(student, team);
    for (const [index, dropout] of dropouts.entries()) {
      const carriers = before[index]!.filter((one) => this.students.includes(one));
      if (!carriers[0] || !carriers.every((one) => moves.has(one))) continue;
      const team = this.teams.get(carriers[0]);
      const isRename = team && this.getTeam(carriers[0]).length === carriers.length;
      const livesOn = !this.#carriers.has(dropout) && this.getTeam(dropout).length > 0;
      if (livesOn && !isRename) continue;
      this.teams.set(dropout, team);
      if (isRename) this.#carriers.delete(dropout);
      else this.#carriers.set(dropout, carriers);
    }
  }

  /** Returns a function that brings back the present teams and their names. */
  saveTeams(): () => void {
    const teams = new Map(this.teams);
    const carriers = new Map(this.#carriers);
    const names = [...teams.values()].flatMap((team) => (team ? { team, name: team.name } : []));
    return () => {
      this.teams = teams;
      this.#carriers = carriers;
      for (const { team, name } of names) team.name = name;
    };
  }

  formatTeams(): string {
    return this.students.map((one) => `${one.first}=${this.teams.get(one)?.name}`).join(', ');
  }

  /** Lists the students who have the work that a grant follows, or its name if there's no work. */
  listHolders({ authors, team }: Grant): Student[] {
    return this.students.filter((student) =>
      authors.size > 0
        ? [...authors].some((author) => this.getTeam(author).includes(student))
        : this.teams.get(student) === team,
    );
  }
}
