import type { Assignment } from '../assignment/assignment.ts';
import type { Question } from '../gradebook/questions.ts';
import { listUnused } from '../unparsed/list-unused.ts';
import type { ClassSubmissions, LearnerSubmissions, LoadedAttempt } from './class-submissions.ts';
import { hasOnlyUnrelatedFiles } from './find-exercise-files.ts';
import { listNotes } from './list-notes.ts';
import { listQuestions } from './list-questions.ts';
import { keyOfAttempt, nameLearner } from './name-learner.ts';
import { tellAttempt, tellInstead, tellLeftOut, tellPassedOver } from './tell-attempt.ts';

/** Something that was handed in and cannot be graded, or not wholly. */
export interface NotGraded {
  /** Ids of the learners whose grade it concerns. */
  readonly learners: readonly string[];
  /** Who, what and what to do, in a line. */
  readonly text: string;
}

/** What a teacher must settle, and what is only good to know. A line each. */
export interface Findings {
  readonly notGraded: readonly NotGraded[];
  /** Where a grade would rest on a guess. */
  readonly questions: readonly Question[];
  /** Entries of which it is not clear whose they are. */
  readonly notMatched: readonly string[];
  /** Entries that the roster does not know; they are graded, and each has a row of its own. */
  readonly strangers: readonly string[];
  /** For each of both kinds, the names of its entries, as `--answer` takes them. */
  readonly ignorable: readonly (readonly string[])[];
  /** Learners of the roster without anything, also nothing that could be theirs. */
  readonly without: readonly string[];
  readonly notes: readonly string[];
}

/** Sums up what came of a class's folder. */
export function listFindings(arrivals: ClassSubmissions, assignment: Assignment): Findings {
  const { learners, hasRoster } = arrivals;
  const exercises = assignment.exercises.map(({ exercise }) => exercise.id);
  const strangers = learners.filter(({ inRoster }) => hasRoster && !inRoster);
  const known = learners.filter(({ inRoster }) => inRoster);
  const entries = listEntries(learners);
  const questions = listQuestions(arrivals, assignment);
  return {
    notGraded: entries.flatMap((entry) => tellNotGraded(entry, exercises)),
    questions,
    notMatched: strangers.flatMap(({ perhaps }) => perhaps),
    strangers: strangers.filter(({ perhaps }) => perhaps.length === 0).map(nameEntries),
    ignorable: strangers.map(({ handIns }) => handIns.flatMap(({ names }) => names)),
    without: known
      .filter(
        ({ attempts, perhaps, person }) =>
          attempts.length === 0 && perhaps.length === 0 && !person.excused,
      )
      .map(nameLearner),
    notes: [
      ...entries.flatMap((entry) =>
        tellPassedOver(entry.attempt, exercises).map((text) => `${nameEntry(entry)}: ${text}`),
      ),
      ...listNotes(arrivals, assignment),
      ...listUnused(arrivals, exercises, questions),
    ],
  };
}

/** An attempt with all who share it. */
interface Entry {
  readonly attempt: LoadedAttempt;
  readonly owners: readonly LearnerSubmissions[];
}

function listEntries(learners: readonly LearnerSubmissions[]): Entry[] {
  const entries = new Map<string, { attempt: LoadedAttempt; owners: LearnerSubmissions[] }>();
  for (const learner of learners)
    for (const attempt of learner.attempts) {
      const known = entries.get(keyOfAttempt(attempt));
      if (known) known.owners.push(learner);
      else entries.set(keyOfAttempt(attempt), { attempt, owners: [learner] });
    }
  return [...entries.values()];
}

function tellNotGraded(entry: Entry, exercises: readonly string[]): NotGraded[] {
  const { attempt, owners } = entry;
  const isLast = owners.some(
    ({ attempts }) => keyOfAttempt(attempts.at(-1)!) === keyOfAttempt(attempt),
  );
  const isLost =
    isLast && owners.some(({ attempts }) => hasOnlyUnrelatedFiles(attempts, exercises));
  const texts = isLost
    ? [tellInstead(attempt, exercises)]
    : [...tellAttempt(attempt, exercises), ...tellLeftOut(attempt, exercises)];
  const learners = owners.map(({ person }) => person.id);
  return texts.map((text) => ({ learners, text: `${nameEntry(entry)}: ${text}` }));
}

/** The name of an entry; with its learners, unless it begins with the id of the only one. */
function nameEntry({ attempt: { name }, owners }: Entry): string {
  const [{ person }, ...more] = owners as [LearnerSubmissions, ...LearnerSubmissions[]];
  if (more.length === 0 && person.name === person.id && name.startsWith(person.id)) return name;
  return `${owners.map(nameLearner).join(', ')}, ${name}`;
}

function nameEntries({ person, attempts }: LearnerSubmissions): string {
  const names = [...new Set(attempts.map(({ name }) => name))];
  return names.length === 1 && names[0] === person.id
    ? person.id
    : `${person.id} (${names.join(', ')})`;
}
