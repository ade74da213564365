import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { publicFiles } from '../../exercises/index.ts';
import { formatFailure, getGroupRows, isFailure } from '../../grader/index.ts';
import { nameUpload, needsMarking } from '../adjustments/add-marking.ts';
import { listAttempts } from '../adjustments/choose-attempt.ts';
import { CommentedFiles } from '../adjustments/commented-files.ts';
import { tellDeadline } from '../adjustments/extend-learner.ts';
import { findLearnerCell } from '../adjustments/find-learner-row.ts';
import { linesOf } from '../adjustments/find-line.ts';
import { type HistoryEntry, readHistory } from '../adjustments/history.ts';
import { readKnownNames } from '../export/lms-table/known-names.ts';
import { type Cell, isDecided, takesPenalty } from '../gradebook/cell.ts';
import { scalePoints } from '../gradebook/points.ts';
import type { OpenedClass } from '../opened-class.ts';
import { chooseRecord, generalNotes, partNotes } from '../pages/feedback.ts';
import { words } from '../pages/wording.ts';
import type { LineComment } from '../store/by-hand.ts';
import { tellCauses } from './tell-causes.ts';
import { markTypedLines } from './typed-lines.ts';

/** An exercise of a learner in the list. */
export interface MarkedCell {
  readonly exercise: string;
  readonly needsMarking: boolean;
  readonly marked: boolean;
  /** Why the tests gave no verdict, in a few words; empty where they did. */
  readonly trouble: string;
  readonly points: number;
  readonly of: number;
  readonly isDecided: boolean;
  readonly comments: number;
  /** Points by hand, for it or for one of its groups. */
  readonly byHand: boolean;
}

/** What the page shows of everybody. */
export interface ClassView {
  readonly title: string;
  readonly exercises: readonly { readonly id: string; readonly title: string }[];
  readonly learners: readonly {
    readonly id: string;
    readonly name: string;
    /** Their group, where the roster names no section. */
    readonly section: string;
    readonly excused: boolean;
    readonly total: number;
    readonly cells: readonly MarkedCell[];
  }[];
  readonly of: number;
  /** Texts of comments, the most used ones first. */
  readonly phrases: readonly string[];
  /** Changes with every decision. */
  readonly version: number;
}

/** Points by hand. */
export interface GivenByHand {
  readonly points: number;
  readonly reason: string;
  /** Nothing is taken off them for lateness. */
  readonly isFinal: boolean;
}

/** One learner's one exercise, to be marked. */
export interface WorkView {
  readonly learner: string;
  readonly name: string;
  readonly exercise: string;
  readonly status: string;
  readonly points: number;
  readonly of: number;
  readonly isDecided: boolean;
  readonly percentOff: number;
  /** Why there is no grade, why no test ran, or why points do not count. */
  readonly causes: readonly string[];
  /** Names the work that counts. */
  readonly upload: string;
  readonly marked: boolean;
  /** The comment on all that the learner handed in. */
  readonly overall: string | null;
  readonly history: readonly HistoryEntry[];
  /** What the teacher has not answered yet about this learner. */
  readonly questions: readonly string[];
  /** Points for the whole by hand. */
  readonly override: GivenByHand | null;
  readonly excused: boolean;
  /** The learner's own, in words; null where the assignment has none. */
  readonly deadline: string | null;
  /** The extension by hand, as it was written. */
  readonly extended: string | null;
  readonly attempt: number | null;
  /** Numbers of the learner's attempts. */
  readonly attempts: readonly number[];
  /** The attempt that was chosen by hand. */
  readonly chosen: number | null;
  readonly notes: readonly string[];
  readonly code: readonly string[];
  /** For each line: false if it came with the stub. */
  readonly own: readonly boolean[];
  readonly comments: Readonly<Record<number, string>>;
  readonly groups: readonly {
    readonly group: string;
    readonly good: number;
    readonly all: number;
    readonly earned: number;
    readonly worth: number;
    readonly override: GivenByHand | null;
  }[];
  /** In full, whatever the learner sees of them. */
  readonly failures: readonly { readonly title: string; readonly text: string }[];
  readonly version: number;
}

const mostPhrases = 30;

/** Everybody with their points. */
export async function viewClass(course: OpenedClass): Promise<ClassView> {
  const { byHand } = course.store.book;
  const version = await byHand.count();
  const grades = await course.gradebook();
  const { rules, rows, of } = grades;
  const comments = await CommentedFiles.read(course);
  const placed = new Map<string, number>();
  for (const { learner, cells } of rows)
    for (const cell of cells)
      placed.set(
        `${learner.id}\n${cell.exercise}`,
        (await comments.place(learner.id, cell)).length,
      );
  const known = readKnownNames(await course.store.book.fact('names'));
  const stopped = await course.listStopped(grades);
  return {
    title: rules.title,
    exercises: rules.exercises.map(({ id, title }) => ({ id, title })),
    learners: rows.map((row) => ({
      id: row.learner.id,
      name: row.learner.name,
      section: known(row.learner).section || (known(row.learner).group ?? ''),
      excused: row.excused,
      total: row.total,
      cells: row.cells.map((cell) => ({
        exercise: cell.exercise,
        needsMarking: needsMarking(row, cell),
        marked: cell.marked ?? false,
        trouble:
          tellTrouble(cell) ||
          (stopped.some((one) => one.learner === row.learner && one.exercise === cell.exercise)
            ? 'no tests ran'
            : ''),
        points: cell.points,
        of: cell.of,
        isDecided: isDecided(cell),
        comments: placed.get(`${row.learner.id}\n${cell.exercise}`)!,
        byHand: cell.override !== null || cell.groups.length > 0,
      })),
    })),
    of,
    phrases: countPhrases(await byHand.comments()),
    version,
  };
}

/** A learner's exercise with its code. Throws ClassInputError for an unknown name. */
export async function viewWork(
  course: OpenedClass,
  learner: string,
  exercise: string,
): Promise<WorkView> {
  const version = await course.store.book.byHand.count();
  const { row, cell, questions } = await findLearnerCell(course, learner, exercise);
  const comments = await (await CommentedFiles.read(course)).place(row.learner.id, cell);
  const whole = cell.job === null ? null : await course.store.book.recordOf(cell.job);
  const part = { exercise: course.exercise(exercise), cell, record: whole };
  const stub = readFileSync(join(part.exercise.dir, publicFiles.stub), 'utf8');
  const history = await readHistory(course, row.learner.id);
  const record = chooseRecord(part);
  const code = cell.job === null ? [] : await readCode(course, cell.job);
  return {
    learner: row.learner.id,
    name: row.learner.name,
    exercise,
    status: tellTrouble(cell) || words.status[cell.status],
    points: cell.points,
    of: cell.of,
    isDecided: isDecided(cell),
    percentOff: cell.percentOff,
    causes: [
      ...tellCauses(row, cell, whole),
      ...(code ? [] : [codeIsGone]),
      ...(cell.override && cell.groups.length > 0 ? [groupsDoNotCount] : []),
    ],
    upload: nameUpload(row, cell),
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
    deadline: tellDeadline(row, course.rules()),
    extended: row.extended ?? null,
    attempt: cell.attempt,
    attempts: await listAttempts(course, row.learner.id),
    chosen: row.choice?.value ?? null,
    notes: [...generalNotes(row), ...partNotes(row, part)],
    code: code ?? [],
    own: markTypedLines(linesOf(stub), code ?? []),
    comments: Object.fromEntries(comments.map(({ line, text }) => [line, text])),
    groups: record
      ? getGroupRows({ ...part, record }).map(
          ({ group, passedCount, testCount, earned, worth }) => {
            const given = cell.groups.find((each) => each.group === group);
            const override = given
              ? { points: scalePoints(given.points, cell.of), reason: given.reason, isFinal: false }
              : null;
            return { group, good: passedCount, all: testCount, earned, worth, override };
          },
        )
      : [],
    failures: (record?.tests ?? []).filter(isFailure).map((test) => ({
      title: `${test.group}: ${test.name}`,
      text: formatFailure(test),
    })),
    version,
  };
}

const groupsDoNotCount =
  'Points for test groups are ignored while the whole exercise has manual points.';

const codeIsGone =
  'The code is missing: the submissions folder was deleted from the class’s folder, or wasn’t copied with it.';

/** The lines of a file that was handed in; undefined where it was deleted since. */
async function readCode(course: OpenedClass, job: string): Promise<string[] | undefined> {
  try {
    return linesOf(await course.readHandedIn(job));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw error;
  }
}

function tellTrouble({ status, held, open }: Cell): string {
  if (held || open) return 'waiting for your answer';
  return status === 'passed' || status === 'failed' ? '' : words.status[status];
}

/** Of each line only what stands there at last: the others were changed, or not written to their end. */
function countPhrases(comments: readonly LineComment[]): string[] {
  const last = new Map(
    comments.map((each) => [`${each.learner}\n${each.job}\n${each.line}`, each.text]),
  );
  const counts = new Map<string, number>();
  for (const text of last.values()) if (text) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [...counts]
    .sort(([, one], [, other]) => other - one)
    .slice(0, mostPhrases)
    .map(([text]) => text);
}
