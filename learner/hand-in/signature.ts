import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline/promises';
import { maxSignatureLength } from '../../classroom/index.ts';
import { UsageError } from '../../platform/index.ts';
import { onDisk, unlessMissing } from '../disk/disk-trouble.ts';
import { replaceOwnFile } from '../disk/replace-file.ts';
import { statePath, type Workspace } from '../workspace.ts';

/**
 * Whose hand-in it is: what `--from` says, else what the workspace remembers, else the answer to a question. Empty where the
 * learner gives no name, and in a script. Throws UsageError for a text that is too long.
 */
export async function findSignature({ dir }: Workspace, flag: string | undefined): Promise<string> {
  const path = statePath(dir, 'hand-in-from.txt');
  const known = unlessMissing(() => readFileSync(path, 'utf8'), undefined);
  const given = flag ?? known ?? (await askForName());
  if (given === undefined) return '';
  const from = given.replace(/[\s\p{Cc}]+/gu, ' ').trim();
  if (from.length > maxSignatureLength)
    throw new UsageError(
      `Your name is ${from.length} characters long, but the limit is ${maxSignatureLength}.`,
      'Pass only your name and student ID to --from.',
    );
  if (from !== known) onDisk(dir, () => replaceOwnFile(path, from));
  return from;
}

/** A script can run in a terminal too, so the question waits only for some time. */
const patienceMs = 60_000;

async function askForName(): Promise<string | undefined> {
  const { stdin: input, stdout: output, env } = process;
  if (!input.isTTY || !output.isTTY || env.CI) return undefined;
  const lines = createInterface({ input, output, terminal: false });
  const closed = new Promise<undefined>((done) => lines.once('close', () => done(undefined)));
  const answer = lines.question(
    'Who is submitting this? Your answer is saved for next time. Press Enter to skip.\nYour full name and student ID: ',
    { signal: AbortSignal.timeout(patienceMs) },
  );
  const given = await Promise.race([answer.catch(() => undefined), closed]);
  lines.close();
  output.write('\n');
  return given;
}
