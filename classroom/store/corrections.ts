import type { CorrectedUpload } from '../uploads/times/decide-time.ts';
import { findUpload, type UploadRecord } from '../uploads/times/upload-record.ts';
import type { ClassData } from './class-data.ts';

/**
 * Returns each student's uploads with the times that the teacher has set, by student id. A team
 * shares its uploads, and therefore their times.
 */
export async function readCorrectedUploads(
  data: ClassData,
): Promise<ReadonlyMap<string, readonly CorrectedUpload[]>> {
  const learners = await data.facts.get('uploads');
  const corrections = await data.adjustments.list('time_corrections');
  const uploadsById = new Map(learners.map(({ id, uploads }) => [id, uploads]));
  if (corrections.length === 0) return uploadsById;
  const times = new Map<string, number | undefined>();
  for (const { learner, upload, submittedMs } of corrections) {
    const own = uploadsById.get(learner) ?? [];
    const found = findUpload(own, upload);
    // Several downloads of a repository can have the same graded work.
    const commit = found?.evidence.found?.commit;
    for (const one of own) {
      if (one === found || (commit && one.evidence.found?.commit === commit))
        times.set(getLocation(one), submittedMs ?? undefined);
    }
  }
  const correct = (one: UploadRecord): CorrectedUpload => ({
    ...one,
    correctedMs: times.get(getLocation(one)),
  });
  return new Map(learners.map(({ id, uploads }) => [id, uploads.map(correct)]));
}

/** Two students can submit the same files, but only teammates have them in the same place. */
export function getLocation({ key, path, upload, relativePath }: UploadRecord): string {
  return [key, path, upload, relativePath].join('\n');
}
