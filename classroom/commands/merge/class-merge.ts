import { formatList } from '../../../text/words.ts';
import { formatDateTime } from '../../inputs/assignment/format-date-time.ts';
import { ConcurrentChangeError } from '../../store/adjustment-log.ts';
import type { Adjustment } from '../../store/adjustments.ts';
import { getAuthorName } from '../../store/author.ts';
import type { Authorship } from '../../store/authorship.ts';
import type { Fact } from '../../store/fact-schemas.ts';
import { hashRow } from '../../store/hash-row.ts';
import { saveConflicts } from '../../store/open-conflicts.ts';
import { shareStore } from '../../store/open-store.ts';
import type { Question } from '../../store/questions.ts';
import { hashBytes } from '../../uploads/unpacking/hash-tree.ts';
import type { CourseClass } from '../class.ts';
import { replayAdditions } from './additions.ts';
import { type ClassPair, pairClasses, translateRows } from './class-pair.ts';
import { type ClassSnapshot, formatStudent, listStudents } from './class-snapshot.ts';
import { importCommentedFiles } from './commented-jobs.ts';
import { type Conflict, type LogMerge, listLatest, mergeLogs, type Side } from './merge-logs.ts';
import { askAboutRenamed, listCaveats, listMissingWork, listOwnCaveats } from './merge-warnings.ts';
import { type Entry, readEntries } from './read-entries.ts';
import { describeSubject, describeValue } from './wording.ts';

/** One side of a conflict, and the code that picks it. */
interface Choice {
  readonly text: string;
  readonly code: string;
}

/** What a merge did, and what's left for the teacher. */
export interface MergeReport {
  /** Whether both folders use one class in a database, so that there's never anything to merge. */
  readonly isShared: boolean;
  readonly mergedCount: number;
  readonly authors: readonly string[];
  readonly settledCount: number;
  readonly conflicts: readonly (Readonly<Record<Side, Choice>> & { readonly subject: string })[];
  /** Either side's adjustments that deserve another look. */
  readonly warnings: readonly string[];
  readonly skipped: readonly string[];
  readonly questions: readonly Pick<Question, 'text' | 'remedy'>[];
}

interface Plan extends LogMerge<Entry> {
  /** The rows to append. */
  readonly rows: readonly Adjustment[];
  readonly newUploads: readonly Authorship[];
  readonly skipped: readonly string[];
  /** My entries that still count afterwards, and that the copy doesn't have. */
  readonly unsent: readonly Entry[];
  /** The number of adjustments that the plan is based on. */
  readonly version: number;
}

const sides: readonly Side[] = ['mine', 'theirs'];
const codeLength = 6;

/** Merges the adjustments in a colleague's copy into a class: `plan`, `apply`, then `report`. */
export class ClassMerge {
  #plan!: Plan;
  /** My class as it was before the merge. */
  #before: ClassSnapshot | undefined;
  #settledCount = 0;
  /** The merged entries that count, by subject. */
  readonly #merged = new Map<string, Entry>();

  /** `keep` settles conflicts. It has the codes of single choices, and a side for all others. */
  constructor(
    private readonly course: CourseClass,
    private readonly copy: CourseClass,
    private readonly keep: readonly string[] = [],
  ) {}

  /** Works out what's new in the copy, without changing anything. Throws ClassInputError. */
  async plan(): Promise<{ readonly isEmpty: boolean; readonly needsEnrollment: boolean }> {
    const { data } = this.course.store;
    const pair = await pairClasses(this.course, this.copy);
    const myRows = pair.mine.log;
    const translated = translateRows(pair);
    const mine = await readEntries(myRows, pair.mine, this.copy);
    const theirs = await readEntries(translated.rows, pair.mine, this.copy);
    const merge = mergeLogs(
      mine,
      theirs,
      (conflict) =>
        sides.find((side) => this.keep.includes(getCode(conflict, side))) ??
        sides.find((side) => this.keep.includes(side)),
    );
    const attribution = { atMs: Date.now(), author: getAuthorName() };
    const settlements = [...merge.discarded.map(toRemoval), ...merge.repeated];
    const entries = [
      ...merge.added,
      ...settlements.map((entry) => ({ ...entry, row: { ...entry.row, ...attribution } })),
    ];
    const rows = replayAdditions(myRows, entries);
    const theirIds = new Set(theirs.map(({ id }) => id));
    const unsent = listLatest([...mine, ...entries]).filter(({ id }) => !theirIds.has(id));
    const { newUploads = [] } = pair;
    this.#plan = {
      ...merge,
      rows,
      newUploads,
      unsent,
      skipped: translated.skipped,
      version: myRows.length,
    };
    this.#before ??= pair.mine;
    // A leftover baseline means that a run was interrupted, perhaps right after it added work.
    const needsEnrollment =
      rows.some(({ table }) => table === 'additions') ||
      (await data.facts.get('grades before')) !== undefined;
    return { isEmpty: rows.length === 0, needsEnrollment };
  }

  /** Appends the planned rows in one transaction. `takeChanges` then lists the changed grades. */
  async apply(): Promise<void> {
    const { course, copy } = this;
    const { rows, newUploads, version, added, repeated, discarded, settled } = this.#plan;
    const jobs = await importCommentedFiles(rows, course, copy);
    const baseline = await course.gradebook();
    try {
      await course.store.data.transaction(async (data) => {
        if ((await data.adjustments.count()) !== version) throw new ConcurrentChangeError();
        if ((await data.facts.get('grades before')) === undefined)
          await data.facts.set('grades before', baseline);
        await data.raw.addJobs(jobs);
        await data.saveAuthors(newUploads);
        await data.adjustments.appendAll(rows);
      });
    } catch (error) {
      if (!(error instanceof ConcurrentChangeError)) throw error;
      await this.plan();
      return this.apply();
    }
    for (const entry of added) this.#merged.set(entry.subject, entry);
    for (const { subject } of [...repeated, ...discarded]) this.#merged.delete(subject);
    this.#settledCount += groupConflicts(settled).length;
  }

  /**
   * Also saves the conflicts for exports to mention. Call this last, since added work changes which
   * code the adjustments apply to.
   */
  async report(): Promise<MergeReport> {
    const pair = await pairClasses(this.course, this.copy);
    const { conflicts, skipped } = this.#plan;
    const { questions } = await this.course.gradebook();
    const groups = groupConflicts(conflicts);
    await saveConflicts(
      this.course.store.data,
      groups.map((same) => summarizeConflict(pair, same)),
    );
    return {
      isShared: shareStore(this.course.out, this.copy.out),
      mergedCount: new Set(Array.from(this.#merged.values(), ({ row }) => hashRow(row))).size,
      authors: [...new Set(Array.from(this.#merged.values(), formatAuthor))],
      settledCount: this.#settledCount,
      conflicts: await Promise.all(groups.map((same) => describeConflict(pair, same))),
      warnings: await this.#listWarnings(pair),
      questions: [
        ...(await askAboutRenamed(pair)),
        ...questions.filter(({ about }) => ['authors', 'points', 'extension'].includes(about)),
      ],
      skipped: [...skipped, ...(await listMissingWork(pair))],
    };
  }

  /** Either side's adjustments can be outdated by what the other side did in the meantime. */
  async #listWarnings(pair: ClassPair): Promise<string[]> {
    const warnings: string[] = [];
    const warn = (entry: Entry, caveats: readonly string[]) => {
      if (caveats.length > 0) warnings.push(`${formatSubject(pair, entry)}: ${caveats.join('; ')}`);
    };
    for (const entry of this.#merged.values()) warn(entry, await listCaveats(pair, entry));
    for (const entry of this.#plan.unsent)
      warn(entry, await listOwnCaveats(this.#before!, pair.mine, entry));
    return warnings;
  }
}

/** Only points can be discarded, because no other subject has a parent. */
function toRemoval({ row, ...entry }: Entry): Entry {
  const removal = row.table === 'overrides' ? { ...row, points: null, reason: '' } : row;
  return { ...entry, value: null, row: removal };
}

/**
 * A code stops working if either side's value changes, so that it never discards a value that
 * the teacher hasn't seen. It doesn't depend on the student, so one code settles a whole team.
 */
function getCode({ mine, theirs }: Conflict<Entry>, side: Side): string {
  const rows = [...mine, ...theirs].map(({ row }) => hashRow(row));
  return hashBytes(side + rows.join()).slice(0, codeLength);
}

/** If both sides have ticked off a whole team as marked, its members have the same conflict. */
function groupConflicts(conflicts: readonly Conflict<Entry>[]): Conflict<Entry>[][] {
  return [...Map.groupBy(conflicts, (conflict) => getCode(conflict, 'mine')).values()];
}

function summarizeConflict(
  pair: ClassPair,
  same: readonly Conflict<Entry>[],
): Fact<'conflicts'>[number] {
  const members = same.map(({ theirs }) => theirs[0]!);
  return {
    subject: formatSubject(pair, members[0]!, members),
    learners: members.flatMap(({ row }) => listStudents(pair.mine, row)),
    rows: same[0]!.theirs.map(({ row }) => hashRow(row)),
  };
}

async function describeConflict(
  pair: ClassPair,
  same: readonly Conflict<Entry>[],
): Promise<MergeReport['conflicts'][number]> {
  const conflict = same[0]!;
  const entries = [...conflict.mine, ...conflict.theirs];
  const main = entries.find(({ parent }) => !parent) ?? entries[0]!;
  const rules = pair.mine.course.rules();
  const describeEntry = async (entry: Entry, side: Side): Promise<string> => {
    const label = entry.subject === main.subject ? '' : `${describeSubject(entry)}: `;
    const author = `${formatAuthor(entry)}, ${formatDateTime(entry.row.atMs, rules)}`;
    const caveats = side === 'theirs' ? await listCaveats(pair, entry) : [];
    return [`${label}${describeValue(entry, rules)} (${author})`, ...caveats].join('; ');
  };
  const describe = async (side: Side): Promise<Choice> => {
    const texts = await Promise.all(conflict[side].map((entry) => describeEntry(entry, side)));
    return { text: texts.join(', and '), code: getCode(conflict, side) };
  };
  const subject = formatSubject(
    pair,
    main,
    same.map(({ theirs }) => theirs[0]!),
  );
  return { subject, mine: await describe('mine'), theirs: await describe('theirs') };
}

function formatSubject(
  { mine }: ClassPair,
  entry: Entry,
  members: readonly Entry[] = [entry],
): string {
  const students = members
    .flatMap(({ row }) => listStudents(mine, row))
    .map((id) => formatStudent(mine, id));
  return `${formatList(students)}, ${describeSubject(entry)}`;
}

function formatAuthor({ row }: Entry): string {
  return row.author ?? 'name not recorded';
}
