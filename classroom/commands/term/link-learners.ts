import { resolve } from 'node:path';
import { type Doubt, People } from '../../authors/people/link-people.ts';
import {
  describeDoubt,
  describeWeakLinks,
  invalidAnswerError,
  listChoices,
} from '../../authors/people/wording.ts';
import {
  Answers,
  formatAnswerInstructions,
  type StoredAnswers,
} from '../../inputs/assignment/answers.ts';
import { formatIdentity, type Identity } from '../../inputs/assignment/identity.ts';
import type { GradebookRow } from '../../points/gradebook/gradebook.ts';
import type { Question } from '../../store/questions.ts';
import type { Week } from './week.ts';

/** One student's gradebook rows by week, earliest first. */
export type LearnerWeeks = ReadonlyMap<Week, GradebookRow>;

/** Who is who in a term. */
export interface TermLinks {
  readonly people: readonly LearnerWeeks[];
  readonly questions: readonly Pick<Question, 'text' | 'remedy'>[];
  /** Says who was linked by this run's answers, or on weak evidence. */
  readonly linkNotes: readonly string[];
  /** The rows of the students that the questions are about. */
  readonly doubtful: ReadonlySet<GradebookRow>;
  /** The `links` to store, for each week that got a new answer. */
  readonly answered: ReadonlyMap<Week, Week['links']>;
}

/** Answers many questions at once, for rosters that have only names in common. */
const namesSubject = 'equal names';
const namesChoice = { same: 'each is the same person as the one who left' };

/** Links each student's rows across all weeks. Throws ClassInputError for an invalid answer. */
export function linkLearners(weeks: readonly Week[], newAnswers: StoredAnswers = {}): TermLinks {
  const places = new Map<Identity, readonly [Week, GradebookRow]>();
  const rosters = weeks.map((week) =>
    (week.grades?.rows ?? []).map((row) => {
      const { learner } = row;
      const identity = {
        ...learner,
        ...week.namesOf(learner),
        former: week.formerOf?.(learner) ?? [],
      };
      places.set(identity, [week, row]);
      return identity;
    }),
  );
  const weekOf = (row: Identity) => places.get(row)![0];
  const { people, given } = applyAnswers(rosters, weekOf, new Answers(newAnswers));
  const answered = new Map<Week, Week['links']>();
  const linkNotes = describeWeakLinks(people.weakLinks, (row) => getSubject(row, weekOf));
  for (const [row, typed] of given) {
    // Store the full name and id, because a short name could fit someone else in other weeks.
    const named = people.answered.get(row);
    const answer = named ? formatIdentity(named) : typed;
    if (answer !== typed) linkNotes.push(`${getSubject(row, weekOf)} is ${answer}.`);
    const week = weekOf(row);
    answered.set(week, new Map(answered.get(week) ?? week.links).set(formatIdentity(row), answer));
  }
  const doubts = people.listDoubts();
  const doubtful = doubts.flatMap(({ joined, candidates }) => [joined, ...candidates]);
  return {
    people: people.list().map((rows) => new Map(rows.map((row) => places.get(row)!))),
    questions: listQuestions(doubts, weekOf),
    doubtful: new Set(doubtful.map((row) => places.get(row)![1])),
    answered,
    linkNotes,
  };
}

/**
 * Checks whether a week was graded with a roster. Without one, students who submitted nothing are
 * missing from it.
 */
export function hasRoster({ grades }: Week): boolean {
  return grades?.rows.some(({ learner }) => learner.inRoster) ?? false;
}

type WeekOf = (row: Identity) => Week;

/** Only new answers must be valid. A stored one may name someone from a week that's left out. */
function applyAnswers(
  rosters: readonly (readonly Identity[])[],
  weekOf: WeekOf,
  answers: Answers,
): { people: People; given: ReadonlyMap<Identity, string> } {
  const stored = new Map<Identity, string>();
  const given = new Map<Identity, string>();
  for (const row of rosters.flat()) {
    const before = weekOf(row).links?.get(formatIdentity(row));
    const now = answers.getText(getSubject(row, weekOf));
    if (before !== undefined) stored.set(row, before);
    if (now !== undefined) given.set(row, now);
  }
  for (const [subject, answer] of answers.list()) {
    const row = answers.wasQueried(subject) ? undefined : findSubject(subject, rosters, weekOf);
    if (row) given.set(row, answers.getText(subject) ?? answer);
  }
  const link = () => new People(rosters, new Map([...stored, ...given]));
  if (answers.getChoice(namesSubject, namesChoice)) {
    // Go week by week, because one link can leave a later week with a single candidate.
    for (const roster of rosters) {
      for (const { joined, namesake } of listEqualNames(link().listDoubts(), weekOf)) {
        if (roster.includes(joined) && !given.has(joined))
          given.set(joined, formatIdentity(namesake!));
      }
    }
  }
  answers.rejectUnused(new Answers());
  const people = link();
  for (const [row, matches] of people.misanswered) {
    if (given.has(row)) throw invalidAnswerError(getSubject(row, weekOf), given.get(row)!, matches);
  }
  return { people, given };
}

/** Finds the row for a shortened subject, such as `berg` or `berg in week-3`. */
function findSubject(
  subject: string,
  rosters: readonly (readonly Identity[])[],
  weekOf: WeekOf,
): Identity | undefined {
  const [, name = subject, folder] = /^(.+?) in (.+)$/.exec(subject) ?? [];
  const rows = rosters
    .flat()
    .filter((row) => !folder || resolve(weekOf(row).folder) === resolve(folder));
  return new People(rosters).findUncertain(name, rows);
}

/** Returns the doubts in which just one student who joined and one who left have the name. */
function listEqualNames(doubts: readonly Doubt[], weekOf: WeekOf): Doubt[] {
  const compete = (a: Doubt, b: Doubt) =>
    a !== b && a.namesake === b.namesake && weekOf(a.joined) === weekOf(b.joined);
  return doubts.filter((doubt) => doubt.namesake && !doubts.some((other) => compete(doubt, other)));
}

function listQuestions(doubts: readonly Doubt[], weekOf: WeekOf): TermLinks['questions'] {
  const questions = doubts.map((doubt) => ({
    text: describeDoubt(doubt, weekOf(doubt.joined).folder),
    remedy: formatAnswerInstructions(getSubject(doubt.joined, weekOf), listChoices(doubt), 'term'),
  }));
  const { length } = listEqualNames(doubts, weekOf);
  if (length > 1)
    questions.push({
      text: `${length} of these students have the same name as someone who left, so you can answer for them at once.`,
      remedy: formatAnswerInstructions(namesSubject, namesChoice, 'term'),
    });
  return questions;
}

function getSubject(row: Identity, weekOf: WeekOf): string {
  return `${formatIdentity(row)} in ${weekOf(row).folder}`;
}
