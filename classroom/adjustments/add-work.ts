import { existsSync, realpathSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import type { Exercise } from '../../exercises/index.ts';
import { Answers } from '../assignment/answers.ts';
import { ClassInputError } from '../assignment/class-input-error.ts';
import type { LoadedAttempt } from '../discovery/class-submissions.ts';
import { describeAttemptProblems } from '../discovery/describe-attempt.ts';
import { readUploads } from '../discovery/read-uploads.ts';
import { loadUploadHistory } from '../discovery/upload-history.ts';
import { getEntryKind } from '../intake/entry.ts';
import { packTree } from '../intake/pack-tree.ts';
import type { OpenedClass } from '../opened-class.ts';
import { formatLearnerName } from '../people/learner-name.ts';
import { hashArchive } from '../setup/unpack.ts';
import { readCorrectedUploads } from '../times/corrections.ts';
import { identifyUpload } from '../times/upload-record.ts';
import { parseSubmitted } from './correct-time.ts';
import { findLearnerRow } from './find-learner-row.ts';

/** Work that arrived outside the download. Null `work` takes back the student's last addition. */
export interface AddWorkOptions {
  readonly learner: string;
  readonly work: { readonly path: string; readonly submitted: string } | null;
  readonly reason: string;
}

interface Storage {
  readonly trees: string;
  readonly catalog: readonly Exercise[];
}

/**
 * Stores one more upload for a student, which counts from the next enrollment. Returns what
 * happened, for the teacher. Throws ClassInputError.
 */
export async function addWork(
  course: OpenedClass,
  { work, reason, ...options }: AddWorkOptions,
  storage: Storage,
): Promise<string> {
  const row = await findLearnerRow(course, options.learner);
  const learner = row.learner.id;
  const { adjustments } = course.store.data;
  const { additions, learners } = await loadUploadHistory(course.store, storage.trees);
  if (!work) {
    const last = additions.findLast((one) => one.learner === learner);
    if (!last)
      throw new ClassInputError(
        `${formatLearnerName(row.learner)} has no added work to take back.`,
        'Run `class history` to see what was added, and for whom.',
      );
    await resetTime(course, learner, last.work!.source);
    await adjustments.add({ learner, work: null, reason });
    return `Took back "${last.work!.name}" for ${formatLearnerName(row.learner)}.`;
  }
  const submittedMs = parseSubmitted(work.submitted, row, course.rules());
  const {
    name,
    kind,
    goalReports,
    recordedScores,
    contents: { tree, files },
  } = await readWork(course, work.path, storage);
  const isFolder = ['folder', 'clone', 'repository'].includes(kind);
  const source = isFolder ? tree : await hashArchive(work.path);
  const base64 = packTree(join(storage.trees, tree)).toString('base64');
  const uploads =
    learners
      .find(({ id }) => id === learner)
      ?.uploads.filter(({ origin }) => origin !== 'commit') ?? [];
  const knownUploads = uploads.map(({ key }) => key);
  const takenFrom = [
    ...uploads
      .filter(({ path }) => (work.path + sep).startsWith(path + sep))
      .filter((one) => one.files.some(([, hash]) => [...files.values()].includes(hash)))
      .filter((one, _, all) => all.length === 1 || work.path.endsWith(one.upload))
      .map(({ key }) => key),
    ...additions.flatMap((one) => (one.work!.source === source ? one.work!.takenFrom : [])),
  ];
  await resetTime(course, learner, source);
  await adjustments.add({
    learner,
    reason,
    work: {
      name,
      kind,
      submittedMs,
      source,
      tree,
      files: [...files],
      base64,
      knownUploads,
      takenFrom,
      goalReports,
      recordedScores,
    },
  });
  const choice = row.choice?.value
    ? ' The attempt that you chose still counts. To change that, use `class attempt`.'
    : '';
  return `Added "${name}" for ${formatLearnerName(row.learner)}.${choice}`;
}

/** Adding work again gives it a new time, which an earlier correction must not hide. */
async function resetTime(
  { store: { data } }: OpenedClass,
  learner: string,
  key: string,
): Promise<void> {
  const upload = (await readCorrectedUploads(data)).get(learner)?.find((one) => one.key === key);
  if (upload?.correctedMs === undefined) return;
  await data.adjustments.correctTime({
    learner,
    upload: identifyUpload(upload),
    submittedMs: null,
    reason: '',
  });
}

async function readWork(
  course: OpenedClass,
  given: string,
  storage: Storage,
): Promise<LoadedAttempt> {
  if (!existsSync(given))
    throw new ClassInputError(`There is no file or folder ${given}.`, 'Check the path.');
  const [path, name] = [realpathSync(given), basename(given)];
  const entry = { name, stem: name, path, kind: getEntryKind(path, name), modifiedMs: 0 };
  const exercises = course.rules().exercises.map(({ id }) => id);
  const { combined, uploads } = await readUploads(
    { path, parts: [{ entry, file: '' }] },
    { ...storage, dir: path, answers: new Answers() },
    exercises,
  );
  const problems = describeAttemptProblems(combined, exercises);
  if (uploads.length > 1) problems.push('It contains several versions of the work.');
  if (problems.length === 0 && exercises.some((id) => combined.matches.files.has(id)))
    return combined;
  throw new ClassInputError(
    `Can't add "${name}": ${problems.join(' ') || "it has none of the assignment's exercises."}`,
    "Pass one zip file or folder with the student's work, or a .ts file named after its exercise.",
  );
}
