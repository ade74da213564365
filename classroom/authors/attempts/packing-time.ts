import type { TimeEvidence } from '../../uploads/times/time-evidence.ts';
import { chooseTime, type SourcedTime } from '../../uploads/unpacking/sourced-time.ts';
import type { UploadFiles } from './class-submissions.ts';

/**
 * Finds when an upload was packed, by the student's clock. `hand-in` writes that time into its
 * note, where it has a zone and survives repacking. For other archives, the newest file has to do.
 * `savedMs` is the time of the archive itself, which nothing inside can be newer than.
 */
export function dateByPacking(
  { contents, upload }: UploadFiles,
  savedMs: number,
): Pick<TimeEvidence, 'found' | 'packedMs' | 'handInMs'> {
  const found = contents.time ?? undefined;
  const newest = chooseTime(
    [...contents.files.keys()].map((path) => contents.times.get(path) ?? null),
  );
  const archivedMs = newest?.source === 'archive' ? newest.ms : undefined;
  const [note] = [...contents.handIns]
    .filter(([path]) => upload === '' || contents.times.has(path))
    .sort(([, a], [, b]) => b - a);
  if (!note || contents.commits.size > 0) return { found, packedMs: archivedMs };
  const [path, handInMs] = note;
  // A file that is newer than the note was put into the archive afterwards.
  const editedAfterMs = (archivedMs ?? 0) - (contents.times.get(path)?.ms ?? Infinity);
  const packedMs = editedAfterMs > repackingMs ? archivedMs! : handInMs;
  return { found: found && combine(found, packedMs, savedMs), packedMs, handInMs };
}

function combine(time: SourcedTime, packedMs: number, savedMs: number): SourcedTime {
  if (time.source === 'files') return { ...time, notBefore: { ms: packedMs, source: 'archive' } };
  return time.source === 'archive' ? { ...time, ms: Math.min(packedMs, savedMs) } : time;
}

/** Files that are repacked together can get times this far apart. */
const repackingMs = 60_000;
