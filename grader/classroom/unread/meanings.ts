import type { Arrival, Arrivals, ReadAttempt } from '../arrivals/arrival.ts';
import { keyOfAttempt } from '../arrivals/name-learner.ts';
import type { Assignment } from '../assignment/assignment.ts';
import { suggests } from '../assignment/column-hints.ts';
import { dueFor } from '../assignment/late.ts';
import { labels } from './read-value.ts';
import type { Statement } from './statement.ts';

/** What a teacher can say of a field in a side file. */
export const meanings = {
  submitted: 'it is the time of submission',
  late: 'it tells whether the work was late, or how late',
  extension: "it is the learner's own deadline, or their extra time",
  excused: 'these learners get no grade',
  ignore: 'it changes no grade',
} as const;
export type Meaning = keyof typeof meanings;

/** The learner under each meaning that a statement can have. */
export function listReadings(
  statement: Statement,
  learner: Arrival,
  { dueMs, timeZone }: Assignment,
): Partial<Record<Meaning, Arrival>> {
  const { value, label } = statement;
  const { person, attempts } = learner;
  const attempt = attempts.find((one) => keyOfAttempt(one) === statement.attempt);
  if (value.is === 'status' && value.says === 'excused')
    return { excused: { ...learner, person: { ...person, excused: true } } };
  if (value.is === 'status' || value.is === 'choice' || !attempt || dueMs === null) return {};
  const ownDue = dueFor(dueMs, person.extension, timeZone)!;
  const until = (ms: number): Arrival => {
    return { ...learner, person: { ...person, extension: { untilMs: Math.max(ms, ownDue) } } };
  };
  // What the platform or the roster has told stands above a side file.
  const isTold = attempt.time?.source === 'platform' || person.submittedMs !== null;
  const change = (how: Partial<ReadAttempt>): Arrival => {
    const changed = attempts.map((one) => (one === attempt && !isTold ? { ...one, ...how } : one));
    return { ...learner, attempts: changed };
  };
  const at = (ms: number) => {
    const time = { ms, source: 'platform' } as const;
    return change({ time, made: time });
  };
  if (value.is === 'mark') return { late: change({ late: value.late }) };
  const isDue = labels.extension.test(label);
  const isMade = !isDue && (suggests(label, 'submitted') || labels.made.test(label));
  if (value.is === 'duration')
    return {
      ...(!isDue && { late: at(dueMs + value.ms) }),
      ...(!isMade && { extension: until(dueMs + value.ms) }),
    };
  return {
    ...(!isDue && { submitted: at(value.ms) }),
    ...(!isMade && !isSameClock(value.ms, attempt) && { extension: until(value.ms) }),
  };
}

/** A receipt repeats the time of its attempt, perhaps in another zone. */
function isSameClock(ms: number, { time }: ReadAttempt): boolean {
  if (time?.source !== 'platform') return false;
  const minutes = Math.abs(Math.floor(ms / 60_000) - Math.floor(time.ms / 60_000));
  return minutes % 30 === 0 && minutes <= 14 * 60;
}

/** The learner as the teacher's answer says; undefined while there is none, or where the statement cannot mean that. */
export function readAsAnswered(
  statement: Statement,
  learner: Arrival,
  { answers }: Arrivals,
  assignment: Assignment,
): Arrival | undefined {
  const meaning = answers.to(statement.subject, meanings);
  if (meaning === undefined || meaning === 'ignore') return meaning && learner;
  const { value } = statement;
  const isClear = value.is !== 'moment' || value.exact;
  return isClear ? listReadings(statement, learner, assignment)[meaning] : undefined;
}

/** Lets the statements count that the teacher has given a meaning. */
export function applyAnswers(arrivals: Arrivals, assignment: Assignment): Arrivals {
  const byId = new Map(arrivals.learners.map((learner) => [learner.person.id, learner]));
  for (const statement of arrivals.statements) {
    const learner = byId.get(statement.learner)!;
    byId.set(
      statement.learner,
      readAsAnswered(statement, learner, arrivals, assignment) ?? learner,
    );
  }
  return { ...arrivals, learners: [...byId.values()] };
}
