import { dirname } from 'node:path';
import { describeOutdatedOverrides } from './adjustments/outdated-overrides.ts';
import type { LearnerSubmissions, LoadedAttempt } from './discovery/class-submissions.ts';
import { describeOlderAddition } from './discovery/list-notes.ts';
import { loadStoredClass, type ReadClassOptions, readClass } from './discovery/read-class.ts';
import { listTakenFrom, rediscoverSubmissions } from './discovery/rediscover-submissions.ts';
import { saveUploadHistory } from './discovery/upload-history.ts';
import { createRows, readStoredTimes, saveQuestions } from './enroll.ts';
import { collectEvidence } from './gradebook/evidence.ts';
import type { Question } from './gradebook/questions.ts';
import { keepDates, keepResults } from './keep-results.ts';
import type { ClassStore } from './store/class-store.ts';
import { olderClassError } from './store/migration/unsaved-setup.ts';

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
  const [learners, works] = [await data.learners(), await data.works()];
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

  // Undated work has its student's time, which the addition is about to change.
  const times = new Map(learners.map(({ id, submittedMs }) => [id, submittedMs]));
  const enrolled = works.map((one) => ({
    ...one,
    submittedMs: one.submittedMs ?? times.get(one.learner) ?? null,
  }));
  const options = { ...inputs, data, enrolled, takenFrom: listTakenFrom(stored.uploads) };
  const rows = await keepResults(await createRows(changed, assignment), changed, options);
  await store.queue.put(rows.jobs);
  await data.transaction(async (data) => {
    await data.enroll(
      learners.map((old) => rows.learners.find(({ id }) => id === old.id) ?? old),
      [...works.filter(({ learner }) => !ids.has(learner)), ...rows.works],
    );
    const evidence = new Map(await data.facts.get('evidence'));
    for (const one of changed) evidence.set(one.person.id, collectEvidence(one, assignment));
    await data.facts.set('evidence', [...evidence]);
    await saveUploadHistory(data, changed, stored.uploads);
    const asked = (await data.facts.get('questions')) ?? [];
    await saveQuestions(data, replaceQuestions(asked, findings.questions, changed));
  });
  const notes = [
    ...changed.flatMap(describeOlderAddition),
    ...describeOutdatedOverrides(await data.adjustments.list('overrides'), works, rows.works),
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

/** Takes the `current` questions for the changed students, and the `asked` ones for the others. */
function replaceQuestions(
  asked: readonly Question[],
  current: readonly Question[],
  changed: readonly LearnerSubmissions[],
): Question[] {
  const isReplaced = (id: string, { about }: Question): boolean => {
    const learner = changed.find(({ person }) => person.id === id);
    // A question about the other files in an entry stays open if that entry can't be read again.
    const isRestored = !learner?.submissions.length && learner?.attempts.some((one) => !one.origin);
    return learner !== undefined && !(isRestored && about === 'unread');
  };
  const isIn = (questions: readonly Question[], { text, learners }: Question): boolean =>
    learners.length > 1 &&
    questions.some((one) => one.text === text && `${one.learners}` === `${learners}`);
  const limit = (question: Question, toReplaced: boolean): Question[] => {
    const learners = question.learners.filter((id) => isReplaced(id, question) === toReplaced);
    return learners.length > 0 ? [{ ...question, learners }] : [];
  };
  return [
    ...asked.flatMap((one) => (isIn(current, one) ? one : limit(one, false))),
    ...current.flatMap((one) => (isIn(asked, one) ? [] : limit(one, true))),
  ];
}
