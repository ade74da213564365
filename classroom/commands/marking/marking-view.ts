// Builds the JSON for the browser page on which teachers mark work by hand: `ClassView` for the
// student list, and `WorkView` for one student's exercise. In both, `of` is the maximum points, and
// `isDecided` means that the grade is no longer pending.

import { findStudentLines } from '../../../exercises/stub-updates/index.ts';
import { formatFailure, getGroupRows, listFailures } from '../../../grader/index.ts';
import { isProject } from '../../inputs/assignment/project.ts';
import { listNameVariants } from '../../inputs/common/normalize.ts';
import {
  explainWithheldPoints,
  getVisibleRecord,
  listExerciseNotes,
  listGeneralNotes,
} from '../../outputs/pages/feedback.ts';
import { words } from '../../outputs/pages/wording.ts';
import { CommentedFiles } from '../../points/adjustments/commented-files.ts';
import { findLearnerCell } from '../../points/adjustments/find-learner-row.ts';
import { splitLines } from '../../points/adjustments/find-line.ts';
import { type HistoryEntry, readHistory } from '../../points/adjustments/history.ts';
import { getUploadId, needsMarking } from '../../points/gradebook/add-marking.ts';
import {
  type GradebookCell,
  isDecided,
  listAllGroups,
  takesPenalty,
} from '../../points/gradebook/cell.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import { scalePoints } from '../../points/gradebook/points.ts';
import type { OpenedClass } from '../../points/opened-class.ts';
import type { LineComment } from '../../store/adjustments.ts';
import { createNameLookup } from '../../store/known-names.ts';
import { getStub } from '../../uploads/unpacking/exercise-files/stubs.ts';
import { describeCauses } from './describe-causes.ts';
import { getTeamView, type TeamView } from './team-marks.ts';

/** Summary of one student's exercise, for the student list on the marking page. */
export interface CellSummary {
  readonly exercise: string;
  readonly needsMarking: boolean;
  readonly marked: boolean;
  /** A short reason why there's no test verdict. Empty if there is one. */
  readonly trouble: string;
  readonly points: number;
  readonly of: number;
  readonly isDecided: boolean;
  readonly comments: number;
  /** Equal for students who are graded on the same files. */
  readonly job: string | null;
  /** Whether the exercise or any of its test groups has manual points. */
  readonly byHand: boolean;
}

/** The class overview that the server sends to the marking page. */
export interface ClassView {
  readonly title: string;
  readonly exercises: readonly { readonly id: string; readonly title: string }[];
  readonly learners: readonly {
    readonly id: string;
    readonly name: string;
    /** Whether another student has the same name, so that the page must show the id too. */
    readonly hasNamesake: boolean;
    /** Falls back to the student's group if the roster has no section for them. */
    readonly section: string;
    readonly team: string;
    readonly excused: boolean;
    readonly total: number;
    readonly cells: readonly CellSummary[];
  }[];
  readonly of: number;
  /** Earlier comments that can be reused, most frequent first. */
  readonly phrases: readonly string[];
  /** Increases with every manual adjustment. */
  readonly version: number;
}

/** Manually awarded points, which override the test results. */
export interface ManualPoints {
  readonly points: number;
  readonly reason: string;
  /** Whether the late penalty is waived. */
  readonly isFinal: boolean;
}

/** Everything the marking page shows for one student's exercise. */
export interface WorkView {
  readonly learner: string;
  readonly name: string;
  readonly team: TeamView;
  readonly exercise: string;
  readonly status: string;
  readonly points: number;
  readonly of: number;
  readonly isDecided: boolean;
  readonly percentOff: number;
  /** Explains a missing grade, tests that didn't run, or points and comments that are ignored. */
  readonly causes: readonly string[];
  /** Identifies the submission that counts. */
  readonly upload: string;
  readonly marked: boolean;
  /** The comment on the student's submission as a whole. */
  readonly overall: string | null;
  readonly history: readonly HistoryEntry[];
  /** Questions about this student that the teacher hasn't answered yet. */
  readonly questions: readonly string[];
  /** Manual points for the whole exercise. */
  readonly override: ManualPoints | null;
  readonly excused: boolean;
  /** The student's own deadline, formatted. Null if the assignment has none. */
  readonly deadline: string | null;
  /** The manual extension, as it was typed. */
  readonly extended: string | null;
  readonly attempt: number | null;
  /** The student's attempt numbers. */
  readonly attempts: readonly number[];
  /** The attempt that the teacher chose, if any. */
  readonly chosen: number | null;
  /** Explains why passing tests earn no points, in the words of the student's feedback. */
  readonly withheld: readonly string[];
  /** The other notes in that feedback. */
  readonly notes: readonly string[];
  readonly code: readonly string[];
  /** The files that the code imports, directly or not. */
  readonly helpers: readonly { readonly path: string; readonly text: string }[];
  /** One flag per line: true if the student wrote it, false if it's from the stub. */
  readonly own: readonly boolean[];
  readonly comments: Readonly<Record<number, string>>;
  readonly groups: readonly {
    readonly group: string;
    readonly good: number;
    readonly all: number;
    readonly earned: number;
    readonly worth: number;
    readonly override: ManualPoints | null;
  }[];
  /** Failed tests with full details, even those hidden from the student. */
  readonly failures: readonly { readonly title: string; readonly text: string }[];
  readonly version: number;
}

const maxPhrases = 30;

/** Builds the overview of all students and their points. */
export async function getClassView(course: OpenedClass): Promise<ClassView> {
  const { adjustments } = course.store.data;
  const version = await adjustments.count();
  const grades = await course.gradebook();
  const { rules, rows, of } = grades;
  const comments = await CommentedFiles.read(course);
  const commentCounts = new Map<GradebookCell, number>();
  for (const { learner, cells } of rows) {
    for (const cell of cells)
      commentCounts.set(cell, (await comments.place(learner.id, cell)).length);
  }
  const knownNamesOf = createNameLookup(await course.store.data.facts.get('names'));
  const stopped = await course.listRunFailures(grades);
  const namesakes = Map.groupBy(rows, getNameKey);
  return {
    title: rules.title,
    exercises: rules.exercises.map(({ id, title }) => ({ id, title })),
    learners: rows.map((row) => ({
      id: row.learner.id,
      name: row.learner.name,
      hasNamesake: namesakes.get(getNameKey(row))!.length > 1,
      section: knownNamesOf(row.learner).section || (knownNamesOf(row.learner).group ?? ''),
      team: row.learner.group,
      excused: row.excused,
      total: row.total,
      cells: row.cells.map((cell) => ({
        exercise: cell.exercise,
        needsMarking: needsMarking(row, cell),
        marked: cell.marked ?? false,
        trouble:
          describeProblem(cell) ||
          (stopped.some((one) => one.learner === row.learner && one.exercise === cell.exercise)
            ? 'no tests ran'
            : ''),
        points: cell.points,
        of: cell.of,
        isDecided: isDecided(cell),
        comments: commentCounts.get(cell)!,
        job: cell.job,
        byHand: cell.override !== null || cell.groups.length > 0,
      })),
    })),
    of,
    phrases: listCommonPhrases(await adjustments.list('comments')),
    version,
  };
}

/**
 * Builds the view of one student's exercise, including the code. Throws ClassInputError for an
 * unknown student or exercise.
 */
export async function getWorkView(
  course: OpenedClass,
  learner: string,
  exercise: string,
): Promise<WorkView> {
  const version = await course.store.data.adjustments.count();
  const found = await findLearnerCell(course, learner, exercise);
  const { row, cell, questions } = found;
  const files = await CommentedFiles.read(course);
  const comments = await files.place(row.learner.id, cell);
  const lostComments = await files.listLost([{ ...row, cells: [cell] }]);
  const fullRecord = cell.job === null ? null : await course.store.data.getRecord(cell.job);
  const part = { exercise: course.exercise(exercise), cell, record: fullRecord };
  const stub = getStub(part.exercise).text;
  const history = await readHistory(course, [row.learner.id]);
  const record = getVisibleRecord(part);
  // The failure behind a project's hold helps the teacher to set its points.
  const heldRecord = isProject(part.exercise) ? fullRecord : null;
  const code = cell.job === null ? [] : await readCode(course, cell.job);
  const hasHelpers = cell.job !== null && !isProject(part.exercise);
  const withheld = explainWithheldPoints(part);
  const notes = [...listGeneralNotes(row), ...listExerciseNotes(row, part)];
  return {
    learner: row.learner.id,
    name: row.learner.name,
    team: await getTeamView(course, found, files),
    exercise,
    status: describeProblem(cell) || words.status[cell.status],
    points: cell.points,
    of: cell.of,
    isDecided: isDecided(cell),
    percentOff: cell.percentOff,
    causes: [
      ...describeCauses(row, cell, fullRecord),
      ...(code ? [] : [codeMissingMessage]),
      ...(cell.override && cell.ignoredGroups ? [groupPointsIgnoredMessage] : []),
      ...lostComments.map(({ text }) => words.lostComment(text)),
    ],
    upload: getUploadId(row, cell),
    marked: cell.marked ?? false,
    overall: row.comment ?? null,
    history: history.filter((entry) => (entry.exercise ?? exercise) === exercise),
    questions: questions.map(({ text }) => text),
    override: cell.override && {
      points: cell.override.points!,
      reason: cell.override.reason,
      isFinal: !takesPenalty(cell),
    },
    excused: row.excused,
    deadline: course.formatDeadline(row),
    extended: row.extended ?? null,
    attempt: cell.attempt,
    attempts: await course.listAttempts(row.learner.id),
    chosen: row.choice?.value ?? null,
    withheld,
    notes: notes.filter((note) => !withheld.includes(note)),
    code: code ?? [],
    helpers: hasHelpers ? await course.readHelpers(cell.job) : [],
    own: findStudentLines(splitLines(stub), code ?? []),
    comments: Object.fromEntries(comments.map(({ line, text }) => [line, text])),
    groups: record
      ? getGroupRows({ ...part, record }).map(
          ({ group, passedCount, testCount, earned, worth }) => {
            const groupOverride = listAllGroups(cell).find((each) => each.group === group);
            const override = groupOverride
              ? {
                  points: scalePoints(groupOverride.points, cell.of),
                  reason: groupOverride.reason,
                  isFinal: false,
                }
              : null;
            return { group, good: passedCount, all: testCount, earned, worth, override };
          },
        )
      : [],
    failures: listFailures((record ?? heldRecord)?.tests ?? []).map((test) => ({
      title: `${test.group}: ${test.name}`,
      text: formatFailure(test),
    })),
    version,
  };
}

const groupPointsIgnoredMessage =
  'Points for test groups are ignored while the whole exercise has manual points.';

const codeMissingMessage =
  'The code is missing: the submissions folder was deleted from the class’s folder, or wasn’t copied with it.';

/** Reads the lines of a submitted file. Returns undefined if the file has been deleted. */
async function readCode(course: OpenedClass, job: string): Promise<string[] | undefined> {
  try {
    return splitLines(await course.readSubmittedFile(job));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function getNameKey({ learner: { name } }: GradebookRow): string {
  return listNameVariants(name).sort()[0] ?? name;
}

function describeProblem({ status, held, open }: GradebookCell): string {
  if (held || open) return 'waiting for your answer';
  return status === 'passed' || status === 'failed' ? '' : words.status[status];
}

/**
 * Returns the most used comments. Only the last version on each line counts, since earlier ones
 * were edited or half typed.
 */
function listCommonPhrases(comments: readonly LineComment[]): string[] {
  const latestByLine = new Map(
    comments.map((each) => [`${each.learner}\n${each.job}\n${each.line}`, each.text]),
  );
  const counts = new Map<string, number>();
  for (const text of latestByLine.values()) {
    if (text) counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  return [...counts]
    .sort(([, a], [, b]) => b - a)
    .slice(0, maxPhrases)
    .map(([text]) => text);
}
