// The one case in which a grade may be wrong: the roster is wrong, and nothing contradicts it.
//
// The teacher vouches for the roster when the class first reads an upload, and again with each
// `roster=current`. The upload is *misfiled* if that roster seats other students with its sender, or
// in the team that it's named after, than those who wrote it, and if none of these contradicts it:
//
// - a list of names on the upload, which wasn't merely remembered from another week (a forged list
//   can't speak for an author whom it leaves out, as the roster does),
// - the teacher's answer about the upload,
// - the roster before, if the class has read the upload and that roster had its sender elsewhere.
//
// Only the students whom the roster wrongly adds or omits are exempt, and only until the teacher
// answers about the upload or vouches for a roster that's right about it. The same goes for what a
// team was given without an upload. A misfiled upload's authors may also keep their points in spite
// of newer work by another team, which then looks like the same team.
import {
  type Item,
  isStudent,
  listSeated,
  type Seating,
  type Student,
  type Team,
  type Week,
} from './school.ts';

export class Exemption {
  /** Everything that the class has, with the students for whom it's misfiled. */
  readonly #misfiled = new Map<Item, readonly Student[]>();
  readonly #answered = new Set<Item>();
  readonly #lastTeams = new Map<Student, Team | undefined>();

  /** `roster` is the one that the teacher last vouched for. */
  constructor(
    private readonly week: Week,
    public roster: Seating,
  ) {}

  has(student: Student): boolean {
    return [...this.#misfiled.values()].some((students) => students.includes(student));
  }

  isMisfiled(item: Item): boolean {
    return this.week.listEnrolled(this.#misfiled.get(item) ?? []).length > 0;
  }

  /** Call this when the class gets an item. */
  add(item: Item): void {
    if (!this.#misfiled.has(item)) this.#misfiled.set(item, this.#listMisplaced(item));
  }

  answer(item: Item): void {
    this.#misfiled.set(item, []);
    this.#answered.add(item);
  }

  vouchFor(roster: Seating): void {
    const before = this.roster;
    this.roster = roster;
    for (const [item, students] of this.#misfiled) {
      const { source, owners } = item;
      const hasMoved =
        isStudent(source) && roster.has(source) && before.get(source) !== roster.get(source);
      if (this.week.areSame(this.#listSeated(item, before), this.#listSeated(item))) continue;
      if (this.week.areSame(this.#listSeated(item), owners)) this.#misfiled.set(item, []);
      else if (!hasMoved && !this.#answered.has(item))
        this.#misfiled.set(item, [...students, ...this.#listMisplaced(item)]);
    }
  }

  #listMisplaced(item: Item): Student[] {
    const { week } = this;
    const seated = this.#listSeated(item);
    const isContradicted = item.listed.length > 0 && !week.areSame(item.listed, seated);
    const misplaced = week.rules.isIndividual ? [] : week.listDifferent(seated, item.owners);
    const isMentioned = (one: Student) => seated.includes(one) || item.listed.includes(one);
    return misplaced.filter((one) => !(isContradicted && isMentioned(one)));
  }

  /** A dropout's work is with the team that they were last in. */
  #listSeated({ source }: Item, roster = this.roster): Student[] {
    const hasLeft = isStudent(source) && !roster.has(source);
    return listSeated(roster, (hasLeft && this.#lastTeams.get(source)) || source);
  }

  drop(student: Student): void {
    this.#lastTeams.set(student, this.roster.get(student));
    this.roster = new Map([...this.roster].filter(([one]) => one !== student));
  }
}
