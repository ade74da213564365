import { resolve } from 'node:path';
import { defaultWorkspace, formatCd, npxResolvesCourse } from '../learner/index.ts';
import { quoteShellArg } from '../platform/index.ts';
import { t } from '../text/messages.ts';

/**
 * Returns a warning if `npx course` in this directory would run an unrelated package, or else
 * undefined. That happens when the user started the course by its path, with Yarn or as
 * `npx my-cluster-course`.
 */
export function getNpxWarning(folder: string, program: string): string | undefined {
  if (npxResolvesCourse(folder)) return undefined;
  const workspace = resolve(folder, defaultWorkspace);
  const advice = npxResolvesCourse(workspace)
    ? t('Go to your workspace first: {command}', { command: formatCd(workspace, folder) })
    : t('Run it from your workspace, or use this here instead: node {program}', {
        program: quoteShellArg(program),
      });
  const warning = t(
    'In this directory, `npx course` runs an unrelated npm package, not this course.',
  );
  return `${warning}\n${advice}\n`;
}
