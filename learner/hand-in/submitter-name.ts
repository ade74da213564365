import { maxSignatureLength } from '../../classroom/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { withDiskErrors } from '../disk/disk-errors.ts';
import { replaceManagedFile } from '../disk/replace-file.ts';
import { readIfExists } from '../disk/try-read.ts';
import { syncMirror } from '../mirror/sync-mirror.ts';
import { statePath, type Workspace } from '../workspace.ts';

/**
 * Returns the submitter's name from `--from`, or else the name saved in the workspace, or else a
 * prompt. Returns an empty string if the learner gives no name or the session isn't interactive.
 * Throws UsageError if the name is too long.
 */
export async function resolveSubmitterName(
  { dir }: Workspace,
  flag: string | undefined,
  ask: (question: string) => Promise<string | undefined>,
): Promise<string> {
  const path = statePath(dir, 'hand-in-from.txt');
  const savedName = readIfExists(path);
  const question = t(
    'Who is submitting this? Your answer is saved for next time. Press Enter to skip.\nYour full name and student ID: ',
  );
  const name = flag ?? savedName ?? (await ask(question));
  if (name === undefined) return '';
  const from = name.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  if (from.length > maxSignatureLength)
    throw new UsageError(
      t('Your name is {length} characters long, but the limit is {limit}.', {
        length: from.length,
        limit: maxSignatureLength,
      }),
      t('Pass only your name and student ID to --from.'),
    );
  if (from !== savedName) withDiskErrors(dir, () => replaceManagedFile(path, from));
  syncMirror(dir, { logs: [] });
  return from;
}
