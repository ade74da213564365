// What really happens in a week. The course never sees any of this, only the files in `desk.ts`.

export const hourMs = 3_600_000;
export const dayMs = 24 * hourMs;
/** How far each upload moves the clock. */
export const writingMs = 2 * hourMs;
export const exercise = 'start/warm-up';

export interface Student {
  /** Their number on the learning platform. */
  readonly account: number;
  /** Never changes, so that the test can find them in any output. */
  readonly name: string;
  id: string;
}

export interface Team {
  readonly account: number;
  name: string;
  /** Set in a school whose sections each number their own teams. */
  readonly section?: string | undefined;
}

/** Who sits in which team, or who does according to a roster. */
export type Seating = ReadonlyMap<Student, Team | undefined>;

/** Something that belongs to a group of students: an upload, or what a team was given without one. */
export interface Item {
  /** Who really wrote it, or who really sat in the team. This never changes. */
  readonly owners: readonly Student[];
  /** The student or team under whose name it came. */
  readonly source: Student | Team;
  /** The students whom it lists as its authors, truthfully or not. */
  readonly listed: readonly Student[];
}

export interface Upload extends Item {
  readonly name: string;
  readonly signature: readonly Student[];
  readonly isRemembered: boolean;
  /** What the code earns, out of 10. */
  readonly points: number;
  /** Makes the code differ from the week's other uploads. */
  readonly version: number;
  readonly submittedMs: number;
}

/** Points, or an extension in hours. No two in a week have the same value, unless it's set again. */
export interface Grant {
  readonly value: number;
  /** The marked upload, or the team. It's absent if the grant is one student's own. */
  readonly item?: Item | undefined;
  /** How many uploads the teacher had received. */
  readonly receivedCount: number;
}

/** What the teacher last gave a student's team, and what the teacher gave the student alone. */
export interface Grants {
  team?: Grant | undefined;
  own?: Grant | undefined;
  /** Whether the student's own came after the team's. */
  isOwnNewer?: boolean;
}

export type GrantKind = 'points' | 'extension';

/** Picks one of some items at random. */
export type Picker = <const T>(items: readonly T[]) => T;

/** Whom the teacher names in a command, and the team's upload or members if it's for a team. */
export interface Target {
  readonly named: Item['source'];
  readonly item?: Item | undefined;
}

export interface WeekRules {
  readonly attempts: 'best' | 'last';
  /** In an individual week, everyone works alone, although the roster still has teams. */
  readonly isIndividual: boolean;
  /** A plain folder is refilled in place. The others are a new archive each time. */
  readonly delivery: 'folder' | 'download' | 'Canvas download' | 'Moodle download';
}

export class Week {
  /** The uploads that the teacher has, oldest first, even if they were replaced later. */
  readonly received: Upload[] = [];
  /** The uploads that are waiting for the next download. */
  waiting: Upload[] = [];
  /** The uploads that the teacher has thrown out. They count for no one. */
  readonly ignored = new Set<Item>();
  /** Every team's points and extension, oldest first. */
  readonly teamGrants: (Grant & { readonly kind: GrantKind })[] = [];
  readonly dueMs: number;
  nowMs: number;
  readonly #grants = new Map<string, Grants>();

  /** `seating` has the students who are in the class. */
  constructor(
    readonly number: number,
    readonly rules: WeekRules,
    public seating: Seating,
    readonly lastWeeksSeating: Seating,
  ) {
    this.dueMs = Date.UTC(2024, number, 10, 23, 59);
    this.nowMs = this.dueMs - 4 * dayMs + 20 * 60_000;
  }

  get students(): Student[] {
    return [...this.seating.keys()];
  }

  get teams(): Team[] {
    return [...new Set(this.seating.values())].flatMap((team) => team ?? []);
  }

  get out(): string {
    return `results/week-0${this.number}`;
  }

  /** Lists those who work with a student now, including the student. */
  listCoworkers(student: Student): Student[] {
    return this.rules.isIndividual ? [student] : listSeated(this.seating, student);
  }

  /** Leaves out those who have dropped the class. */
  listEnrolled(students: readonly Student[]): Student[] {
    return this.students.filter((one) => students.includes(one));
  }

  areSame(a: readonly Student[], b: readonly Student[]): boolean {
    return this.listDifferent(a, b).length === 0;
  }

  listDifferent(a: readonly Student[], b: readonly Student[]): Student[] {
    return this.students.filter((one) => a.includes(one) !== b.includes(one));
  }

  getGrants(kind: GrantKind, student: Student): Grants {
    const key = `${kind} ${student.name}`;
    if (!this.#grants.has(key)) this.#grants.set(key, {});
    return this.#grants.get(key)!;
  }

  /** Without a grant, this takes back a student's own, or else leaves them out of their team's. */
  giveOwn(kind: GrantKind, student: Student, grant: Grant | undefined): void {
    const grants = this.getGrants(kind, student);
    if (!grant && !grants.own) grants.team = undefined;
    grants.own = grant;
    grants.isOwnNewer = true;
  }

  /** A team's points replace its members' own. Its extension leaves theirs in place. */
  giveToTeam(kind: GrantKind, item: Item, grant: Grant | undefined): void {
    if (grant) this.teamGrants.push({ ...grant, kind });
    for (const student of item.owners) {
      const grants = this.getGrants(kind, student);
      grants.team = grant;
      grants.isOwnNewer = false;
      if (kind === 'points') grants.own = undefined;
    }
  }
}

export function isStudent(source: Student | Team): source is Student {
  return 'id' in source;
}

/** Lists a team's members, or those of a student's team. A student without a team is alone. */
export function listSeated(seating: Seating, source: Student | Team): Student[] {
  const team = isStudent(source) ? seating.get(source) : source;
  return [...seating.keys()].filter((one) => one === source || (team && seating.get(one) === team));
}

export function formatNames(students: readonly Student[]): string {
  return students.map(({ name }) => name).join(', ');
}

/** A team's name alone may be another section's too. */
export function formatTeam({ name, section }: Team): string {
  return section ? `${section} ${name}` : name;
}

export function formatSeating(seating: Seating): string {
  return [...seating]
    .map(([{ name }, team]) => `${name[0]}=${team ? formatTeam(team) : '-'}`)
    .join(' ');
}
