import { join, sep } from 'node:path';
import { loadUploadHistory } from '../../authors/attempts/upload-history.ts';
import { formatLearnerName } from '../../inputs/assignment/learner-name.ts';
import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { hashArchive } from '../../results/setup/unpack.ts';
import { readCorrectedUploads } from '../../store/corrections.ts';
import { identifyUpload } from '../../uploads/times/upload-record.ts';
import { packTree } from '../../uploads/unpacking/pack-tree.ts';
import { listNewSignatures } from '../../uploads/unpacking/signature.ts';
import type { OpenedClass } from '../opened-class.ts';
import { parseSubmitted } from './correct-time.ts';
import { findLearnerRow } from './find-learner-row.ts';
import { readWork, type Storage } from './read-work.ts';

/** Work that arrived outside the download. Null `work` takes back the student's last addition. */
export interface AddWorkOptions {
  readonly learner: string;
  readonly work: { readonly paths: readonly string[]; readonly submitted: string } | null;
  readonly reason: string;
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
    await adjustments.append('additions', { learner, work: null, reason });
    return `Took back "${last.work!.name}" for ${formatLearnerName(row.learner)}.`;
  }
  const submittedMs = parseSubmitted(work.submitted, row, course.rules());
  const paths = [...new Set(work.paths)].sort();
  const upload = await readWork(paths, course.rules(), storage);
  const { name, kind, goalReports, recordedScores, contents } = upload;
  const { tree, files } = contents;
  const isFolder = ['folder', 'clone', 'repository'].includes(kind);
  const source = isFolder ? tree : await hashArchive(paths[0]!);
  const base64 = packTree(join(storage.trees, tree)).toString('base64');
  const uploads =
    learners
      .find(({ id }) => id === learner)
      ?.uploads.filter(({ origin }) => origin !== 'commit') ?? [];
  const knownUploads = uploads.map(({ key }) => key);
  const takenFrom = [
    ...paths.flatMap((given) =>
      uploads
        .filter(({ path }) => (given + sep).startsWith(path + sep))
        .filter((one) => one.files.some(([, hash]) => [...files.values()].includes(hash)))
        .filter((one, _, all) => all.length === 1 || given.endsWith(one.upload))
        .map(({ key }) => key),
    ),
    ...additions.flatMap((one) => (one.work!.source === source ? one.work!.takenFrom : [])),
  ];
  await resetTime(course, learner, source);
  await adjustments.append('additions', {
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
      // A file's name can list its authors too.
      signatures: [...listNewSignatures(contents), name],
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
  await data.adjustments.append('time_corrections', {
    learner,
    upload: identifyUpload(upload),
    submittedMs: null,
    reason: '',
  });
}
