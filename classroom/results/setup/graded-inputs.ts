import type { GroupMeaning } from '../../authors/attempts/class-submissions.ts';
import type { GradingRules } from '../../inputs/assignment/grading-rules.ts';
import { isSameAssignment } from '../../inputs/assignment/is-different-assignment.ts';
import type { Decision } from '../../store/adjustments.ts';
import type { ClassData } from '../../store/class-data.ts';
import { type ClassSetup, relocateSetup } from '../../store/class-setup.ts';
import type { StoredLearner, StoredWork } from '../../store/parse-rows.ts';
import type { Question } from '../../store/questions.ts';

/** What a class was graded with. */
export interface WeekInputs {
  readonly setup: ClassSetup;
  readonly rules: GradingRules;
  /** When the class was first graded, which is the same in every copy of it. */
  readonly createdMs: number;
  readonly groups?: GroupMeaning | undefined;
  /** Text that was read from those files, which shows what encoding they were read in. */
  readonly knownTexts: readonly string[];
}

/** Returns whether two folders hold the same week, such as the teacher's and an assistant's. */
export function isCopy(a: WeekInputs, b: WeekInputs): boolean {
  // A copy can also be the start of another week, with `--replace`.
  return a.createdMs === b.createdMs && isSameAssignment(a.rules, b.rules);
}

/** Adds what's needed to tell whether a change to those inputs matters. */
export interface GradedInputs extends WeekInputs {
  readonly learners: readonly StoredLearner[];
  readonly works: readonly StoredWork[];
  readonly decisions: readonly Decision[];
  readonly questions: readonly Question[];
  /** The suites' hashes. Added work may have been graded with a newer suite than the rest. */
  readonly suites: readonly { readonly exercise: string; readonly suite: string }[];
}

/** How one input differs from the class's copy. */
export interface InputChange {
  /** Whether regrading could change the result. If not, the teacher only gets a note. */
  readonly isStale: boolean;
  readonly text: string;
  /** The file that changed, if the class has a copy to fall back on. */
  readonly input?: 'assignment' | 'roster' | 'download';
  /** What `class grade` needs besides `--out`, because of this change. */
  readonly argument?: string | undefined;
}

/** What the grades are needed for, which determines the changes that matter. */
export interface GradeUse {
  /** For a term, the weeks after this one. They may have reused its files. */
  readonly laterWeeks?: readonly WeekInputs[];
  readonly usesEmail?: boolean;
}

/** Returns null if the class has no saved setup. `out` defaults to where it was graded. */
export async function readWeekInputs(data: ClassData, out?: string): Promise<WeekInputs | null> {
  const setup = await data.facts.get('set-up');
  if (!setup) return null;
  const rules = (await data.facts.get('rules'))!;
  const students = (await data.learners()).flatMap(({ id, name, group }) => [id, name, group]);
  const answers = Object.entries(setup.answers).flat(2);
  const questions = ((await data.facts.get('questions')) ?? []).map(({ text }) => text);
  return {
    setup: relocateSetup(setup, out ?? setup.out),
    rules,
    knownTexts: [rules.title, ...rules.excused, ...students, ...answers, ...questions],
    createdMs: await data.raw.getCreatedMs(),
    groups: await data.facts.get('groups'),
  };
}

/** Like `readWeekInputs`, with the students and their work. */
export async function readGradedInputs(
  data: ClassData,
  out?: string,
): Promise<GradedInputs | null> {
  const week = await readWeekInputs(data, out);
  if (!week) return null;
  return {
    ...week,
    learners: await data.learners(),
    decisions: await data.adjustments.list('decisions'),
    questions: (await data.facts.get('questions')) ?? [],
    works: await data.works(),
    suites: await data.listSuites(),
  };
}
