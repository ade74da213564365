import { ClassInputError } from '../../inputs/common/class-input-error.ts';
import { formatNameList } from '../../inputs/common/format-name-list.ts';
import { shortenPath } from '../../inputs/common/shorten-path.ts';
import type { StoredWork } from '../../store/parse-rows.ts';
import type { EnrollmentData } from '../enroll.ts';
import { assertNoCopiedWork } from './copied-work.ts';
import type { PreviousRun } from './previous-run.ts';
import { downloadFolder } from './submissions.ts';

/** Throws ClassInputError if the submissions in `dir` lack work that the previous run had. */
export async function assertNoLostWork(
  { inputs, uploads }: PreviousRun,
  dir: string,
  { previousWorks, works }: EnrollmentData,
): Promise<void> {
  const setup = inputs?.setup;
  const folder = setup?.download
    ? downloadFolder(setup.out, setup.download.hash)
    : setup?.submissions;
  if (setup?.download) {
    const old = { out: setup.out, folder: folder!, archive: setup.download.path };
    await assertNoCopiedWork(old, dir, uploads.additions);
  }
  const lost = listLostFiles(previousWorks, works);
  if (lost.length === 0) return;
  const source = folder ? shortenPath(folder) : 'the older download';
  throw new ClassInputError(
    `Some of the class's earlier work is missing from these submissions: ${formatNameList(lost)}. No grades were changed.`,
    `To keep it, copy it from ${source} into ${shortenPath(dir)}, and run the same command again.\nIf that work should no longer count, add --replace. For a different assignment, use a different --out.`,
  );
}

/** Lists the students who had a file for an exercise, and now have none. */
function listLostFiles(before: readonly StoredWork[], after: readonly StoredWork[]): string[] {
  const keyOf = ({ learner, exercise }: StoredWork) => `${learner} (${exercise})`;
  const listFiles = (works: readonly StoredWork[]) => works.filter(({ job }) => job !== null);
  const exerciseIds = new Set(after.map(({ exercise }) => exercise));
  const remaining = new Set(listFiles(after).map(keyOf));
  const lost = listFiles(before).filter(
    (one) => exerciseIds.has(one.exercise) && !remaining.has(keyOf(one)),
  );
  return [...new Set(lost.map(keyOf))];
}
