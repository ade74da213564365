import type { Assistant } from './assistant.ts';
import type { Week } from './school.ts';
import type { Teacher } from './teacher.ts';
import type { Student } from './teams.ts';

/** The term, and the week and student that an event is about. */
export interface Turn {
  teacher: Teacher;
  assistants: Map<Week, Assistant>;
  weeks: Week[];
  week: Week;
  student: Student;
  pick<const T>(items: readonly T[]): T;
}

export type Condition = (week: Week, student: Student) => boolean;

export interface TermEvent {
  /** The event only happens where all of these hold, so that it can affect a grade. */
  readonly needs?: readonly Condition[];
  play(turn: Turn): unknown;
}
