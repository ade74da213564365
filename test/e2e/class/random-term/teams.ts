// Who works with whom in one week.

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

/** Teams last all week. A dropout stays in here, because their team keeps their work. */
export type Teams = Map<Student, Team>;
