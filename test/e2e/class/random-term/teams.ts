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
  #teamCount = 0;

  abstract get students(): Student[];

  /** Returns a student and their teammates. */
  getTeam(student: Student): Student[] {
    const team = this.teams.get(student);
    return team ? this.students.filter((one) => this.teams.get(one) === team) : [student];
  }

  createTeam(): Team {
    return { name: `Quorum ${++this.#teamCount}` };
  }

  /** Moves students to a team, or to none. The last to leave a team take along the work it kept. */
  move(students: readonly Student[], team: Team | undefined): void {
    for (const student of students) {
      const isLast = this.getTeam(student).length === 1;
      const dropouts = [...this.teams.keys()].filter(
        (one) => !this.students.includes(one) && this.getTeam(one).includes(student),
      );
      for (const one of [student, ...(isLast ? dropouts : [])]) this.teams.set(one, team);
    }
  }

  /** Returns a function that brings back the present teams and their names. */
  saveTeams(): () => void {
    const teams = new Map(this.teams);
    const names = [...teams.values()].flatMap((team) => (team ? { team, name: team.name } : []));
    return () => {
      this.teams = teams;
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
