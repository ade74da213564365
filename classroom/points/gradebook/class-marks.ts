import {
  askAboutAuthors,
  type TotalPredictor,
} from '../../authors/authorship/ask-about-authors.ts';
import { RosterTeams } from '../../authors/authorship/roster-teams.ts';
import { settleExtensions, settleOverrides } from '../../authors/authorship/settle-changes.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import type { Change, ManualExtension, Override } from '../../store/adjustments.ts';
import type { Authorship } from '../../store/authorship.ts';
import { listCurrentChanges } from '../../store/current-changes.ts';
import type { StoredLearner } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';
import type { CorrectedUpload } from '../../uploads/times/decide-time.ts';
import {
  askAboutMarks,
  type Doubt,
  describePoints,
  doubtOutdatedPoints,
  doubtRivalExtensions,
  doubtRivalPoints,
} from './ask-about-marks.ts';
import type { GradebookCell } from './cell.ts';
import { askAboutScale, rescale } from './overrides.ts';

/** The stored records that `ClassMarks` works from. All logs are oldest first. */
export interface MarkInput {
  readonly learners: readonly StoredLearner[];
  readonly overrides: readonly Override[];
  readonly extensions?: readonly ManualExtension[];
  readonly authors?: readonly Authorship[];
  /** By student id. */
  readonly uploads?: ReadonlyMap<string, readonly CorrectedUpload[]>;
}

/** An upload that several students wrote, or that's from a team, as the pages show it. */
export interface SharedUpload extends Pick<Authorship, 'name' | 'decidedBy' | 'isDisputed'> {
  /** The names of its authors who are in the class. */
  readonly names: readonly string[];
}

/** Says which manual points and extensions reach each student, and collects the doubts about them. */
export class ClassMarks {
  /** The manual extension that counts for each student. */
  readonly extensions: ReadonlyMap<string, ManualExtension>;
  readonly #learners: ReadonlyMap<string, StoredLearner>;
  readonly #uploads: ReadonlyMap<string, Authorship>;
  readonly #attempted: ReadonlySet<string>;
  readonly #active: ReadonlyMap<string, readonly Override[]>;
  readonly #rivals: ReadonlyMap<string, readonly Override[]>;
  readonly #aboutAuthors: readonly Question[];
  readonly #aboutScales: Question[] = [];
  readonly #doubts: Doubt[] = [];

  constructor(
    private readonly rules: GradingRules,
    private readonly input: MarkInput,
    predictTotals: TotalPredictor,
  ) {
    const { learners, authors = [] } = input;
    this.#learners = new Map(learners.map((one) => [one.id, one]));
    this.#uploads = new Map(authors.map((one) => [one.id, one]));
    this.#attempted = this.#listAttempted();
    const overrides = listCurrentChanges(
      input.overrides.map((one) => ({ ...one, table: 'overrides' }) as const),
      authors,
    );
    const extensions = listCurrentChanges(
      (input.extensions ?? []).map((one) => ({ ...one, table: 'extensions' }) as const),
      authors,
    );
    this.#aboutAuthors = askAboutAuthors({
      uploads: authors,
      learners,
      attempted: this.#attempted,
      changes: this.#describeDisputedChanges(overrides, extensions),
      exercises: rules.exercises.map(({ id }) => id),
      predictTotals,
    });
    // A team's points say nothing about a student who may not have been in it.
    const waiting = new Set(this.#aboutAuthors.flatMap((question) => question.learners));
    const points = settleOverrides(
      overrides.filter((one) => !(one.uploadId && waiting.has(one.learner))),
    );
    this.#active = Map.groupBy(points.active, getCellKey);
    this.#rivals = new Map(points.rivals.map((rows) => [getCellKey(rows[0]!), rows]));
    const deadlines = settleExtensions(extensions, learners, rules);
    this.extensions = new Map(deadlines.active.map((one) => [one.learner, one]));
    const teams = RosterTeams.fromLearners(learners);
    for (const rows of rules.late ? deadlines.rivals : []) {
      const learner = this.#learners.get(rows[0]!.learner)!;
      if (!waiting.has(learner.id))
        this.#doubts.push({
          learner,
          team: teams.listTeammates(learner.id),
          ...doubtRivalExtensions(rows, rules),
        });
    }
  }

  /** Computes a cell with the manual points that count. Points in doubt are left out, and asked about. */
  applyTo(
    learner: StoredLearner,
    exercise: string,
    compute: (overrides: readonly Override[]) => GradebookCell,
  ): GradebookCell {
    const { rules } = this;
    const key = getCellKey({ learner: learner.id, exercise });
    const rows = this.#active.get(key) ?? [];
    const rivals = this.#rivals.get(key);
    const scaled = rows.map((one) => rescale(one, rules));
    const marked = compute(scaled);
    if (rows.length === 0 && !rivals) return marked;
    const unscaled = rows.filter((_, index) => scaled[index]!.points === null);
    this.#aboutScales.push(...unscaled.map((one) => askAboutScale(learner, one, rules)));
    const automatic = compute([]);
    const counted = this.#findCounted(learner, automatic);
    const doubt = rivals
      ? doubtRivalPoints(rivals, this.#uploads, rules)
      : unscaled.length === 0 &&
        doubtOutdatedPoints(rows, { marked, automatic }, counted, this.#uploads, rules);
    if (!doubt) return marked;
    const team = counted?.authors.filter((id) => this.#learners.has(id)) ?? [learner.id];
    this.#doubts.push({ learner, team, ...doubt });
    return automatic;
  }

  /** Lists the questions about authors, points and extensions. Call `applyTo` for every cell first. */
  listQuestions(): Question[] {
    return [...this.#aboutAuthors, ...this.#aboutScales, ...askAboutMarks(this.#doubts)];
  }

  /** Lists the current uploads that aren't simply one student's. */
  listSharedUploads(): SharedUpload[] {
    return [...this.#uploads.values()].flatMap(
      (one) => (this.#attempted.has(one.id) && this.#toShared(one)) || [],
    );
  }

  /** Says who wrote the work that counts for a student, unless it's simply their own. */
  listAuthors(learner: StoredLearner, cells: readonly GradebookCell[]): WorkAuthors[] {
    const shared = cells.flatMap((cell) => {
      const upload = cell.held ? undefined : this.#findCounted(learner, cell);
      const names = upload && this.#toShared(upload)?.names;
      return names ? { exercise: cell.exercise, names } : [];
    });
    return [...Map.groupBy(shared, ({ names }) => names.join('\n')).values()].map((same) => ({
      names: same[0]!.names,
      exercises: same.map(({ exercise }) => exercise),
    }));
  }

  #toShared({ name, authors, team, decidedBy, isDisputed }: Authorship): SharedUpload | undefined {
    if (authors.length < 2 && !team && decidedBy !== 'answer' && !isDisputed) return undefined;
    const names = authors.flatMap((id) => this.#learners.get(id)?.name ?? []).sort();
    return { name, names, decidedBy, isDisputed };
  }

  #findCounted({ id }: StoredLearner, { attempt }: GradebookCell): Authorship | undefined {
    const upload = this.input.uploads?.get(id)?.find(({ number }) => number === attempt);
    return upload && this.#uploads.get(upload.id);
  }

  /** A class from before uploads were recorded has only the records of their authors. */
  #listAttempted(): Set<string> {
    const { learners, uploads, authors = [] } = this.input;
    const attempts = learners.flatMap(({ id }) => uploads?.get(id) ?? []);
    return new Set(
      (attempts.length > 0 ? attempts : authors.filter(({ key }) => key)).map(({ id }) => id),
    );
  }

  #describeDisputedChanges(
    overrides: readonly Override[],
    extensions: readonly ManualExtension[],
  ): Map<string, string[]> {
    const isDisputed = ({ uploadId }: Change): boolean =>
      Boolean(uploadId && this.#uploads.get(uploadId)!.isDisputed);
    const changes = [
      ...overrides
        .filter((row) => isDisputed(row) && row.points !== null)
        .map((row) => ({ id: row.uploadId!, text: describePoints(row, this.rules) })),
      ...extensions
        .filter((row) => isDisputed(row) && row.extension)
        .map((row) => ({ id: row.uploadId!, text: `the extension "${row.text}"` })),
    ];
    return new Map(
      [...Map.groupBy(changes, ({ id }) => id)].map(([id, same]) => [
        id,
        [...new Set(same.map(({ text }) => text))],
      ]),
    );
  }
}

/** The authors of the work that counts for some of a student's exercises. */
export interface WorkAuthors {
  readonly names: readonly string[];
  readonly exercises: readonly string[];
}

export function getCellKey({
  learner,
  exercise,
}: {
  readonly learner: string;
  readonly exercise: string;
}): string {
  return `${learner}\n${exercise}`;
}
