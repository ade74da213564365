import { withExtension } from '../../authors/attempts/extensions.ts';
import type { TotalPredictor } from '../../authors/authorship/ask-about-authors.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { normalizeId } from '../../inputs/common/normalize.ts';
import type { Decision } from '../../store/adjustments.ts';
import type { Evidence } from '../../store/evidence.ts';
import type { JobSummary, StoredLearner, StoredWork } from '../../store/parse-rows.ts';
import { postponeAuthors, type Question, type StoredQuestion } from '../../store/questions.ts';
import type { UncertainTimes } from '../../store/uncertain-times.ts';
import { decideTimes } from '../../uploads/times/decide-time.ts';
import { getAttemptLateness, getDeadline } from '../../uploads/times/upload-time.ts';
import {
  computeCell,
  type GradebookCell,
  getShareByTests,
  isDecided,
  type ShareCalculator,
} from './cell.ts';
import {
  ClassMarks,
  getCellKey,
  type MarkInput,
  type SharedUpload,
  type WorkAuthors,
} from './class-marks.ts';
import type { TimedUpload } from './date-works.ts';
import { sumPoints } from './points.ts';
import { filterUnanswered, holdCells, isQuestionOpen } from './questions.ts';
import { reassignUpload } from './reassign-upload.ts';
import { listUncertainTimes } from './time-doubts.ts';

/** One student's row in the gradebook. */
export interface GradebookRow {
  readonly learner: StoredLearner;
  /** True if the student gets no grade. The cells still have a status, but no points. */
  readonly excused: boolean;
  /** The reason for a manual excuse. Only the teacher sees it. */
  readonly excuse?: string;
  /** Descriptions of who or what excused the student and granted the extension, if recorded. */
  readonly excusedBy?: string | undefined;
  readonly extendedBy?: string | undefined;
  /** The attempt that the teacher chose manually, and the reason. */
  readonly choice?: Pick<Decision, 'value' | 'reason'> | null;
  /** The manual extension as the teacher typed it. It replaces the one in the roster. */
  readonly extended?: string;
  /** The teacher's overall comment, which the student sees. May have several lines. */
  readonly comment?: string;
  /** Who wrote the work that counts. It's absent if that's simply the student's own. */
  readonly authors?: readonly WorkAuthors[];
  /** True if a person has marked the current version of every submitted exercise. */
  readonly marked?: boolean;
  /** The greatest lateness among the attempts that count. */
  readonly lateMs: number;
  readonly percentOff: number;
  /** In the same order as `rules.exercises`. */
  readonly cells: readonly GradebookCell[];
  readonly total: number;
  /**
   * The maximum points of the exercises that are pending or couldn't be graded. They don't
   * contribute to `total`.
   */
  readonly undecided: number;
}

/**
 * A class's grades. They're recomputed from the store each time, so changing a rule doesn't require
 * a regrade. A snapshot is saved as JSON during a grading run, so the field names must stay stable.
 */
export interface Gradebook {
  readonly rules: GradingRules;
  readonly rows: readonly GradebookRow[];
  /** The maximum total points. */
  readonly of: number;
  /** The questions that the teacher hasn't answered yet. */
  readonly questions: readonly Question[];
  readonly unsureTimes: UncertainTimes;
  readonly sharedUploads?: readonly SharedUpload[];
}

export interface GradebookInput extends MarkInput {
  /** Each student's attempts at an exercise must be ordered oldest first. */
  readonly works: readonly StoredWork[];
  readonly jobs: readonly JobSummary[];
  /** Oldest first. */
  readonly decisions?: readonly Decision[];
  readonly questions?: readonly StoredQuestion[];
  /** The doubts that can't be derived from `uploads`. */
  readonly unsureTimes?: UncertainTimes;
  /** By student id. */
  readonly evidence?: ReadonlyMap<string, Evidence>;
  /** Required if steps or exercises count, or if a test group has manual points. */
  readonly getShare?: ShareCalculator;
}

/**
 * Computes the gradebook, with a row per student and a cell per exercise. It combines the grading
 * results with the teacher's overrides (manual points) and decisions (excusing a student or
 * choosing an attempt). A cell stays undecided while an unanswered question affects it, or while a
 * student with no work might own an unmatched submission.
 */
export function computeGradebook(rules: GradingRules, input: GradebookInput): Gradebook {
  const jobs = new Map(input.jobs.map((job) => [job.id, job]));
  const works = Map.groupBy(input.works, getCellKey);
  const marks = new ClassMarks(rules, input, createTotalPredictor(rules, input));
  const { extensions } = marks;
  // The last decision on each topic wins.
  const decisions = new Map(
    (input.decisions ?? []).map((decision) => [`${decision.learner}\n${decision.about}`, decision]),
  );
  const hasUnmatched = hasUnmatchedWork(input.learners);
  const learners = input.learners.map((stored) => withExtension(stored, extensions));
  const uploads = new Map(
    learners.map((learner) => [learner.id, timeUploads(learner, rules, input)]),
  );
  const allCells = learners.map((learner) =>
    rules.exercises.map((column) =>
      marks.applyTo(learner, column.id, (overrides) =>
        computeCell(rules, column, {
          learner,
          jobs,
          overrides,
          evidence: input.evidence?.get(learner.id),
          uploads: uploads.get(learner.id),
          getShare: input.getShare ?? ((_, job) => getShareByTests(job)),
          works: works.get(`${learner.id}\n${column.id}`) ?? [],
          chosen: decisions.get(`${learner.id}\nattempt`)?.value ?? null,
        }),
      ),
    ),
  );
  const unanswered = [
    ...filterUnanswered(input.questions ?? [], input.decisions ?? [], uploads),
    ...marks.listQuestions(),
  ];
  const rows = learners.map((learner, index) => {
    const { id } = learner;
    const evidence = input.evidence?.get(id);
    const computed = allCells[index]!;
    const mayBeUnmatched = hasUnmatched && learner.inRoster && hasNoWork(computed);
    const cells = mayBeUnmatched
      ? computed.map((cell) => ({ ...cell, open: true }))
      : holdCells(id, computed, unanswered);
    const excuseDecision = decisions.get(`${id}\nexcused`);
    const excused = Boolean(excuseDecision?.value ?? isExcused(learner, rules));
    const choice = decisions.get(`${id}\nattempt`) ?? null;
    const extension = extensions.get(id);
    const extended = extension?.text;
    const manual = { excuse: excuseDecision?.reason ?? '', choice, ...(extended && { extended }) };
    const listedBy = learner.excused ? evidence?.excused : 'the assignment';
    const sources = {
      ...(excused && {
        excusedBy: excuseDecision?.value ? formatAuthor(excuseDecision) : listedBy,
      }),
      ...(learner.extension && {
        extendedBy: extension ? formatAuthor(extension) : evidence?.extension,
      }),
    };
    const authors = marks.listAuthors(learner, cells);
    return {
      ...createRow(rules, withCorrectedTime(learner, uploads.get(id)!), cells, excused),
      ...manual,
      ...sources,
      ...(authors.length > 0 && { authors }),
    };
  });
  const of = sumPoints(rules.exercises.map(({ points }) => points));
  const questions = postponeAuthors(unanswered).filter((question) =>
    isQuestionOpen(question, rows),
  );
  const unsureTimes = listUncertainTimes({ rows, rules, questions }, uploads, input.unsureTimes);
  return { rules, rows, of, questions, unsureTimes, sharedUploads: marks.listSharedUploads() };
}

function createTotalPredictor(rules: GradingRules, input: GradebookInput): TotalPredictor {
  return (upload, authors, students) => {
    const changed = reassignUpload(input, upload, authors, students);
    const { rows } = computeGradebook(rules, { ...input, ...changed, questions: [] });
    const graded = rows.filter(({ excused }) => !excused);
    return new Map(graded.map((row) => [row.learner.id, row.undecided ? null : row.total]));
  };
}

function formatAuthor({ author }: Pick<Decision, 'author'>): string {
  return author ? `${author}, manually` : 'a teacher';
}

/** Exports show the time of a student's latest upload. */
function withCorrectedTime(learner: StoredLearner, uploads: readonly TimedUpload[]): StoredLearner {
  return { ...learner, submittedMs: uploads.at(-1)?.correctedMs ?? learner.submittedMs };
}

function timeUploads(
  learner: StoredLearner,
  rules: GradingRules,
  input: GradebookInput,
): TimedUpload[] {
  const uploads = input.uploads?.get(learner.id) ?? [];
  const times = decideTimes(uploads, getDeadline(learner, rules));
  return uploads.map((upload, index) => ({ ...upload, time: times[index]! }));
}

/**
 * Returns whether there's a submission from someone who isn't on the roster. It may belong to a
 * student who seems to have submitted nothing.
 */
function hasUnmatchedWork(learners: readonly StoredLearner[]): boolean {
  return (
    learners.some(({ inRoster, entry }) => !inRoster && entry !== null) &&
    learners.some(({ inRoster }) => inRoster)
  );
}

/** Returns whether a student has no submission and no manual points. */
export function hasNoWork(cells: readonly GradebookCell[]): boolean {
  return cells.every((cell) => cell.status === 'not-submitted' && !cell.override);
}

/**
 * Returns whether a student's total is a final grade: every cell is decided and they aren't
 * excused. Only final grades count toward a mean.
 */
export function hasGrade({ excused, undecided }: GradebookRow): boolean {
  return !excused && !undecided;
}

function isExcused({ id, excused }: StoredLearner, rules: GradingRules): boolean {
  return Boolean(
    excused || rules.excused.some((excusedId) => normalizeId(excusedId) === normalizeId(id)),
  );
}

function createRow(
  rules: GradingRules,
  learner: StoredLearner,
  cells: readonly GradebookCell[],
  excused: boolean,
): GradebookRow {
  const submitted = cells.filter(({ attempt }) => attempt !== null);
  const started = submitted.filter(
    ({ isStub, override, groups }) => !isStub || override || groups.length > 0,
  );
  const dated = started.length > 0 ? started : submitted;
  const late = dated.length > 0 ? dated : [getAttemptLateness({}, learner, rules)];
  const undecided = cells.filter((cell) => !isDecided(cell)).map(({ of }) => of);
  return {
    learner,
    excused,
    lateMs: Math.max(...late.map(({ lateMs }) => lateMs)),
    percentOff: Math.max(...late.map(({ percentOff }) => percentOff)),
    cells: excused ? cells.map((cell) => ({ ...cell, points: 0 })) : cells,
    total: excused ? 0 : sumPoints(cells.map(({ points }) => points)),
    undecided: excused ? 0 : sumPoints(undecided),
  };
}
