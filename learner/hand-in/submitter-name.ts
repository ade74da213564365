import { createInterface } from 'node:readline/promises';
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
): Promise<string> {
  const path = statePath(dir, 'hand-in-from.txt');
  const savedName = readIfExists(path);
  const name = flag ?? savedName ?? (await promptForName());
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

/** Scripts can run in a terminal too, so the prompt must time out. */
const promptTimeoutMs = 60_000;

async function promptForName(): Promise<string | undefined> {
  const { stdin: input, stdout: output, env } = process;
  if (!input.isTTY || !output.isTTY || env.CI) return undefined;
  const readline = createInterface({ input, output, terminal: false });
  const closed = new Promise<undefined>((done) => readline.once('close', () => done(undefined)));
  const answer = readline.question(
    t(
      'Who is submitting this? Your answer is saved for next time. Press Enter to skip.\nYour full name and student ID: ',
    ),
    { signal: AbortSignal.timeout(promptTimeoutMs) },
  );
  const name = await Promise.race([answer.catch(() => undefined), closed]);
  readline.close();
  output.write('\n');
  return name;
}
