import type { Assignment } from '../../inputs/assignment/assignment.ts';
import { formatTeam } from '../../inputs/assignment/team-names.ts';
import { postponeAuthors, type Question } from '../../store/questions.ts';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  LoadedAttempt,
} from '../attempts/class-submissions.ts';
import {
  describeAttemptProblems,
  describeSkippedFiles,
  describeUnrelatedFiles,
  describeUnusedFiles,
} from '../attempts/describe-attempt.ts';
import { hasOnlyUnrelatedFiles } from '../attempts/find-exercise-files.ts';
import { formatLearner, getAttemptKey } from '../attempts/format-learner.ts';
import { listNotes } from '../attempts/list-notes.ts';
import { listUnused } from '../stray-values/list-unused.ts';
import { listQuestions } from './list-questions.ts';

/** A submission that can't be graded, in whole or in part. */
export interface NotGraded {
  /** The ids of the students whose grades are affected. */
  readonly learners: readonly string[];
  /** One line that names the students, the problem and the fix. */
  readonly text: string;
}

/**
 * The problems and notes from reading the submissions directory, formatted for the teacher, one
 * line each. An entry is a file or folder in that directory, and an attempt is one upload of a
 * student's work.
 */
export interface Findings {
  readonly notGraded: readonly NotGraded[];
  /** Cases where a grade would depend on a guess. */
  readonly questions: readonly Question[];
  /** Entries whose owner is unclear. */
  readonly notMatched: readonly string[];
  /** Entries from people who aren't on the roster. They're graded, and each gets its own row. */
  readonly notInRoster: readonly string[];
  /**
   * The entry names for each item in `notMatched` and `notInRoster`, in the form that `--answer`
   * accepts.
   */
  readonly ignorable: readonly (readonly string[])[];
  /** Students on the roster with no submission, and no unmatched entry that could be theirs. */
  readonly noSubmission: readonly string[];
  /** Their teams, in the form that `--answer` accepts. */
  readonly teamsWithoutWork: readonly string[];
  readonly notes: readonly string[];
}

/** Collects everything that the teacher needs to know about the discovered submissions. */
export function listFindings(discovered: ClassSubmissions, assignment: Assignment): Findings {
  const { learners, hasRoster } = discovered;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const unknownLearners = learners.filter(({ inRoster }) => hasRoster && !inRoster);
  const rosterLearners = learners.filter(({ inRoster }) => inRoster);
  const ownedAttempts = groupByAttempt(learners);
  const questions = postponeAuthors(listQuestions(discovered, assignment));
  const withoutWork = rosterLearners.filter(
    ({ attempts, possibleMatches, person }) =>
      attempts.length === 0 && possibleMatches.length === 0 && !person.excused,
  );
  return {
    notGraded: ownedAttempts.flatMap((ownedAttempt) => describeNotGraded(ownedAttempt, exercises)),
    questions,
    notMatched: unknownLearners.flatMap(({ possibleMatches }) => possibleMatches),
    notInRoster: unknownLearners
      .filter(({ possibleMatches }) => possibleMatches.length === 0)
      .map(formatLearnerEntries),
    ignorable: unknownLearners.map(({ submissions }) => submissions.flatMap(({ names }) => names)),
    noSubmission: withoutWork.map(formatLearner),
    teamsWithoutWork: [...new Set(withoutWork.flatMap(({ person }) => person.group || []))].map(
      formatTeam,
    ),
    notes: [
      ...ownedAttempts.flatMap((ownedAttempt) =>
        describeUnusedFiles(ownedAttempt.attempt, exercises).map(
          (text) => `${formatEntry(ownedAttempt)}: ${text}`,
        ),
      ),
      ...listNotes(discovered, assignment),
      ...listUnused(discovered, exercises, questions),
    ],
  };
}

/** An attempt and all the students who share it. */
interface OwnedAttempt {
  readonly attempt: LoadedAttempt;
  readonly owners: readonly LearnerSubmissions[];
}

function groupByAttempt(learners: readonly LearnerSubmissions[]): OwnedAttempt[] {
  const ownedAttempts = new Map<string, { attempt: LoadedAttempt; owners: LearnerSubmissions[] }>();
  for (const learner of learners) {
    for (const attempt of learner.attempts) {
      const existing = ownedAttempts.get(getAttemptKey(attempt));
      if (existing) existing.owners.push(learner);
      else ownedAttempts.set(getAttemptKey(attempt), { attempt, owners: [learner] });
    }
  }
  return [...ownedAttempts.values()];
}

function describeNotGraded(ownedAttempt: OwnedAttempt, exercises: readonly string[]): NotGraded[] {
  const { attempt, owners } = ownedAttempt;
  const isLast = owners.some(
    ({ attempts }) => getAttemptKey(attempts.at(-1)!) === getAttemptKey(attempt),
  );
  const isUnrelated =
    isLast && owners.some(({ attempts }) => hasOnlyUnrelatedFiles(attempts, exercises));
  const texts = isUnrelated
    ? [describeUnrelatedFiles(attempt, exercises)]
    : [...describeAttemptProblems(attempt, exercises), ...describeSkippedFiles(attempt, exercises)];
  const learners = owners.map(({ person }) => person.id);
  return texts.map((text) => ({ learners, text: `${formatEntry(ownedAttempt)}: ${text}` }));
}

/**
 * Formats an entry's name with its owners. A single owner is omitted if the name already starts
 * with their id.
 */
function formatEntry({ attempt: { name }, owners }: OwnedAttempt): string {
  const [{ person }, ...others] = owners as [LearnerSubmissions, ...LearnerSubmissions[]];
  if (others.length === 0 && person.name === person.id && name.startsWith(person.id)) return name;
  return `${owners.map(formatLearner).join(', ')}, ${name}`;
}

function formatLearnerEntries({ person, attempts }: LearnerSubmissions): string {
  const names = [...new Set(attempts.map(({ name }) => name))];
  return names.length === 1 && names[0] === person.id
    ? person.id
    : `${person.id} (${names.join(', ')})`;
}
