// Who has which manual points and extension.
import type { Student, Team, Teams } from './teams.ts';

type Week = { readonly marks: Grants; readonly extensions: Grants };

/** Points in percent, or an extension in days. Its identity tells a copy whether it knows it. */
interface Grant {
  readonly value: number;
}

/** A week's points or extensions. */
export class Grants {
  readonly own = new Map<Student, Grant>();
  /** The `exceptions` are the members who have got a value of their own since. */
  readonly toTeams = new Map<Team, Grant & { readonly exceptions: Set<Student> }>();

  constructor(private readonly teams: Teams) {}

  giveOwn(student: Student, value: number): void {
    this.own.set(student, { value });
    this.toTeams.get(this.teams.get(student)!)?.exceptions.add(student);
  }

  giveToTeam(member: Student, value: number): void {
    this.toTeams.set(this.teams.get(member)!, { value, exceptions: new Set() });
  }

  /** Returns what a student has from their team. */
  findShared(student: Student): Grant | undefined {
    const grant = this.toTeams.get(this.teams.get(student)!);
    return grant?.exceptions.has(student) ? undefined : grant;
  }
}

/** Returns a student's manual points in percent. A team's replace a member's earlier own. */
export function findMark({ marks }: Week, student: Student): Grant | undefined {
  return marks.findShared(student) ?? marks.own.get(student);
}

/** A command's extension replaces the roster's, and a team's never shortens either. */
export function getExtensionDays({ extensions }: Week, student: Student): number {
  const own = extensions.own.get(student)?.value ?? student.extraDays;
  return Math.max(own, extensions.findShared(student)?.value ?? 0);
}
