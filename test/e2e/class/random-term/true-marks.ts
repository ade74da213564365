// Who has which manual points and extension, by the manual's section on teams.
import type { Grant, Student, TeamRoster } from './teams.ts';

type Week = TeamRoster & { readonly marks: Grants; readonly extensions: Grants };

/** A week's points or extensions. */
export class Grants {
  /** Each value has an identity, so that a copy can tell which ones it knows. */
  readonly own = new Map<Student, { readonly value: number }>();
  readonly toTeams: Grant[] = [];

  constructor(private readonly week: TeamRoster) {}

  giveOwn(student: Student, value: number): void {
    this.own.set(student, { value });
    for (const { exceptions } of this.listHeld(student)) exceptions.add(student);
  }

  /** Describes a grant to a student's present team, without making it. */
  draft(student: Student, value: number, authors: readonly Student[]): Grant {
    return {
      value,
      team: this.week.teams.get(student)!,
      authors: new Set(authors),
      members: this.week.getTeam(student),
      replaces: this.listHeld(student),
      exceptions: new Set(),
    };
  }

  /** Lists the grants whose work or name the student's team has now. */
  listHeld(student: Student): Grant[] {
    return this.toTeams.filter((grant) => this.week.listHolders(grant).includes(student));
  }

  /** Lists the different values that a student has from teams. */
  listTeamValues(student: Student): number[] {
    const held = this.listHeld(student);
    const isReplaced = (grant: Grant) => held.some(({ replaces }) => replaces.includes(grant));
    const standing = held.filter((one) => !isReplaced(one) && !one.exceptions.has(student));
    return [...new Set(standing.map(({ value }) => value))];
  }
}

/** Lists a student's manual points in percent. With more than one, their grade has to wait. */
export function listMarks({ marks }: Week, student: Student): number[] {
  const own = marks.own.get(student);
  return own ? [own.value] : marks.listTeamValues(student);
}

/** Lists a student's extensions in days. A command's replaces the roster's. */
export function listExtensions({ extensions }: Week, student: Student): number[] {
  const own = extensions.own.get(student)?.value ?? student.extraDays;
  const fromTeams = extensions.listTeamValues(student).filter((days) => days >= own);
  return fromTeams.length > 0 ? fromTeams : [own];
}

/** A team's points replace the own points of those whom the marker saw in it. */
export function addTeamMark(week: Week, grant: Grant): void {
  week.marks.toTeams.push(grant);
  for (const student of week.listHolders(grant)) {
    if (grant.members.includes(student)) week.marks.own.delete(student);
  }
}

/** A team's extension covers all that it hands in, and points without work get the first upload. */
export function followUpload({ marks, extensions }: Week, author: Student): void {
  for (const { authors } of extensions.listHeld(author)) authors.add(author);
  for (const { authors } of marks.listHeld(author)) {
    if (authors.size === 0) authors.add(author);
  }
}
