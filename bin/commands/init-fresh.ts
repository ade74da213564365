import { resolve } from 'node:path';
import { readCatalog } from '../../exercises/index.ts';
import { courseRoot } from '../../grader/index.ts';
import {
  courseContents,
  createWorkspace,
  defaultWorkspace,
  findWorkspaceDir,
  quotePath,
  startFresh,
} from '../../learner/index.ts';
import { UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';
import { printText } from '../terminal.ts';
import { confirmIfAttended } from './confirm.ts';
import { printWithNextStep } from './print-next-step.ts';

/** Clears a workspace's code and progress once that's confirmed, for example in a fork. */
export async function initFresh(
  name: string | undefined,
  { yes }: { readonly yes?: boolean },
): Promise<void> {
  const from = process.cwd();
  const dir = resolve(name ?? findWorkspaceDir(from) ?? defaultWorkspace);
  const effect = t(
    'Starting fresh resets every exercise in {dir} to its stub, and clears all progress.',
    { dir },
  );
  const question = `${effect}\n${t('Start fresh? A copy will be saved.')}`;
  const answer = yes ? 'yes' : await confirmIfAttended(question);
  if (answer === 'unanswered') throw new UsageError(effect, t('Add --yes to confirm.'));
  if (answer !== 'yes') return printText(`${t('Nothing was changed.')}\n`);
  const catalog = readCatalog(courseRoot);
  const { workspace } = createWorkspace(dir, courseContents(catalog));
  const files = startFresh(workspace, catalog);
  printWithNextStep(dir, [
    ...files.map((file) => t('Reset {file} to the stub.', { file })),
    t('Cleared the progress. If you use git, commit these changes with `git add -A`.'),
    t(
      'If another computer has opened this workspace, run the same command there before you start.',
    ),
    t('To get the earlier work back, run `npx course init {dir} --restore`.', {
      dir: quotePath(dir, from),
    }),
  ]);
}
