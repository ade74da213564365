import { basename, dirname } from 'node:path';
import type {
  ClassSubmissions,
  LearnerSubmissions,
  LoadedAttempt,
} from '../authors/attempts/class-submissions.ts';
import { collectEvidence } from '../authors/attempts/evidence.ts';
import { formatLearner } from '../authors/attempts/format-learner.ts';
import { isLate } from '../authors/attempts/grade-issues.ts';
import { describeOlderAddition } from '../authors/attempts/list-notes.ts';
import { describeOutdatedOverrides } from '../authors/attempts/outdated-overrides.ts';
import { saveUploadHistory } from '../authors/attempts/upload-history.ts';
import { settleOverrides } from '../authors/authorship/settle-changes.ts';
import {
  loadStoredClass,
  type ReadClassOptions,
  readClass,
} from '../authors/read-class/read-class.ts';
import {
  listTakenFrom,
  rediscoverSubmissions,
} from '../authors/read-class/rediscover-submissions.ts';
import { formatNameList } from '../inputs/common/format-name-list.ts';
import { createRows, readStoredTimes, saveQuestions } from '../results/enroll.ts';
import { keepDates, keepResults } from '../results/keep-results.ts';
import { restoreCells } from '../results/setup/saved-roster.ts';
import type { ClassStore } from '../store/class-store.ts';
import { olderClassError } from '../store/migration/unsaved-setup.ts';
import { getQuestionKey, type Question } from '../store/questions.ts';

/** The students whose added work was enrolled, and what to tell the teacher about them. */
export interface EnrolledAdditions {
  readonly ids: ReadonlySet<string>;
  readonly notes: readonly string[];
}

/**
 * Enrolls the work that was added or taken back since the last run. Only its students' rows are
 * replaced, and those keep their results, so neither new input nor a newer grader can change the
 * grade for any other solution.
 */
export async function enrollAdditions(
  store: ClassStore,
  inputs: ReadClassOptions,
): Promise<EnrolledAdditions> {
  const { data } = store;
  const { assignment, trees } = inputs;
  const learners = await data.learners();
  const works = await data.works();
  const stored = await loadStoredClass(store, trees);
  const { submitted, findings } = await readClass(
    inputs,
    stored,
    await readStoredTimes(data, assignment),
    (options) => rediscoverSubmissions(options, assignment, learners, stored.uploads),
  );
  const changed = submitted.learners.filter(hasNewAdditions).map(keepDates);
  const ids = new Set(changed.map(({ person }) => person.id));
  const lacksEarlierWork = ({ person, history, submissions }: LearnerSubmissions): boolean =>
    !history?.uploads.length &&
    submissions.length === 0 &&
    works.some(({ learner, job }) => learner === person.id && job !== null);
  if (changed.some(lacksEarlierWork)) throw olderClassError(dirname(trees));

  await saveAskedCells(data, inputs, findings.questions);

  // Undated work has its student's time, which the addition is about to change.
  const times = new Map(learners.map(({ id, submittedMs }) => [id, submittedMs]));
  const enrolled = works.map((one) => ({
    ...one,
    submittedMs: one.submittedMs ?? times.get(one.learner) ?? null,
  }));
  const isReplaced = (id: string, question: Question): boolean =>
    changed.some((one) => one.person.id === id && canRecheck(question, one, submitted, inputs));
  const options = { ...inputs, data, enrolled, takenFrom: listTakenFrom(stored.uploads) };
  const rows = await keepResults(await createRows(changed, assignment), changed, options);
  await store.queue.put(rows.jobs);
  await data.transaction(async (data) => {
    await data.enroll(
      learners.map((old) => rows.learners.find(({ id }) => id === old.id) ?? old),
      [...works.filter(({ learner }) => !ids.has(learner)), ...rows.works],
    );
    await data.saveAuthors(submitted.authors);
    await saveUploadHistory(data, changed, stored.uploads);
    const evidence = new Map(await data.facts.get('evidence'));
    for (const one of changed) evidence.set(one.person.id, collectEvidence(one, assignment));
    await data.facts.set('evidence', [...evidence]);
    const asked = (await data.facts.get('questions')) ?? [];
    await saveQuestions(data, replaceQuestions(asked, findings.questions, isReplaced));
  });
  const overrides = settleOverrides(await data.listCurrentChanges('overrides')).active;
  const notes = [
    ...changed.flatMap(describeOlderAddition),
    ...(await describeMissingRemarks(data, inputs, changed)),
    ...describeOutdatedOverrides(overrides, works, rows.works),
  ];
  return { ids, notes };
}

function hasNewAdditions({ attempts, history }: LearnerSubmissions): boolean {
  const format = (uploads: readonly Pick<LoadedAttempt, 'key' | 'origin' | 'evidence'>[]): string =>
    uploads
      .filter(({ origin }) => origin === 'added')
      .map(({ key, evidence }) => `${key} ${evidence.stated?.ms}`)
      .join();
  return format(attempts) !== format(history?.uploads ?? []);
}

/** An open question must not depend on the teacher's file. */
async function saveAskedCells(
  { facts }: ClassStore['data'],
  { roster }: ReadClassOptions,
  questions: readonly Question[],
): Promise<void> {
  if (!roster) return;
  const setup = (await facts.get('set-up'))!;
  const columns = new Set(questions.map(({ subject }) => subject));
  await facts.set('set-up', { ...setup, roster: restoreCells(setup.roster!, roster, columns) });
}

/** The class only has a hash of a remark that didn't matter yet, so it can't tell whose it was. */
async function describeMissingRemarks(
  { facts }: ClassStore['data'],
  { roster, assignment }: ReadClassOptions,
  changed: readonly LearnerSubmissions[],
): Promise<string[]> {
  const late = changed.filter((learner) => isLate(learner, assignment));
  if (!roster || late.length === 0) return [];
  const { path, trimmed } = restoreCells((await facts.get('set-up'))!.roster!, roster);
  if (!trimmed?.omitted.length) return [];
  return [
    `Some remarks in ${basename(path)} were edited or removed after this week was graded, so they weren't checked. If one was about ${formatNameList(late.map(formatLearner))}, use \`class extend\` or \`class excuse\`.`,
  ];
}

/** Stored uploads lack the files around them, and don't say which teammate handed them in. */
function canRecheck(
  { about, subject, basis }: Question,
  learner: LearnerSubmissions,
  { unparsed, learners }: ClassSubmissions,
  { assignment }: ReadClassOptions,
): boolean {
  const { attempts, isRestored } = learner;
  if (!isRestored) return true;
  const unmatched = learners.flatMap((one) => (one.inRoster ? [] : one.attempts));
  if (about === 'owner') return !unmatched.some(({ name }) => basis?.includes(name));
  if (about !== 'unread' || !subject) return about !== 'groups';
  if (unparsed.some((one) => one.origin === 'roster' && one.subject === subject)) return true;
  // Work that's on time settles why there was none.
  return attempts.length > 0 && attempts.every((one) => one.origin) && !isLate(learner, assignment);
}

/** Takes the `current` questions where `isReplaced`, and otherwise the `asked` ones. */
function replaceQuestions(
  asked: readonly Question[],
  current: readonly Question[],
  isReplaced: (id: string, question: Question) => boolean,
): Question[] {
  const findIn = (questions: readonly Question[], question: Question): Question | undefined =>
    questions.find(
      (one) => one.learners.length > 1 && getQuestionKey(one) === getQuestionKey(question),
    );
  const limit = (question: Question, toReplaced: boolean): Question[] => {
    const learners = question.learners.filter((id) => isReplaced(id, question) === toReplaced);
    return learners.length > 0 ? [{ ...question, learners }] : [];
  };
  return [
    ...asked.flatMap((one) => findIn(current, one) ?? limit(one, false)),
    ...current.flatMap((one) => (findIn(asked, one) ? [] : limit(one, true))),
  ];
}
