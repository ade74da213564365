import { type Assignment, maxSignatureLength } from '../../classroom/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { readIfExists } from '../disk/try-read.ts';
import { syncMirror } from '../mirror/sync-mirror.ts';
import { statePath, type Workspace } from '../workspace.ts';

/** The names on an archive: one student's, or a whole team's. */
export interface SubmitterName {
  readonly from: string;
  /** Whether it was saved earlier, and isn't known to have been given for this assignment. */
  readonly isRemembered: boolean;
}

/**
 * Returns the submitter's name from `--from`, or else the name saved in the workspace, or else a
 * prompt. Returns an empty string if the learner gives no name or the session isn't interactive.
 * Throws UsageError if the name is too long.
 */
export async function resolveSubmitterName(
  { dir }: Workspace,
  assignment: Pick<Assignment, 'title' | 'exercises'> | null,
  flag: string | undefined,
  ask: (question: string) => Promise<string | undefined>,
): Promise<SubmitterName> {
  const path = statePath(dir, 'hand-in-from.txt');
  // Older versions read all of the other file as the name, and change it without updating this one.
  const originPath = statePath(dir, 'hand-in-for.json');
  const savedName = readIfExists(path);
  const question = t(
    'Who is submitting this? Your answer is saved for next time. Press Enter to skip.\nYour full name and student ID: ',
  );
  const name = flag ?? savedName ?? (await ask(question));
  if (name === undefined) return { from: '', isRemembered: false };
  const from = name.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  if (from.length > maxSignatureLength)
    throw new UsageError(
      t('Your name is {length} characters long, but the limit is {limit}.', {
        length: from.length,
        limit: maxSignatureLength,
      }),
      t('Pass only names and student IDs to --from.'),
    );
  if (from !== savedName) withDiskErrors(dir, () => replaceManagedFile(path, from));
  const ids = assignment?.exercises.map(({ exercise }) => exercise.id).sort();
  const origin = JSON.stringify({ from, title: assignment?.title, exercises: ids });
  const isNew = flag !== undefined || savedName === null;
  if (isNew) withDiskErrors(dir, () => replaceManagedFile(originPath, origin));
  syncMirror(dir, { logs: [] });
  const isCurrent = isNew || (assignment !== null && readIfExists(originPath) === origin);
  return { from, isRemembered: from !== '' && !isCurrent };
}
