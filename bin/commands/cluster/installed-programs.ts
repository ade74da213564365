import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { isWindows } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';

const installHints: Partial<Record<NodeJS.Platform, string>> = {
  darwin: 'brew install kubectl',
  linux: 'https://kubernetes.io/docs/tasks/tools/install-kubectl-linux/',
};

/** Returns whether a program is on the PATH. */
export function isInstalled(program: string): boolean {
  return (process.env.PATH ?? '').split(delimiter).some((folder) => {
    try {
      accessSync(join(folder, program), constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}

/** Returns how to install kubectl, or null if it's already installed. */
export function getKubectlInstallHint(): string | null {
  if (isInstalled('kubectl')) return null;
  return installHints[process.platform] ?? 'https://kubernetes.io/docs/tasks/tools/';
}

/** Says what this computer lacks to play goals and how to get it, or returns null. */
export function findGoalObstacle(): string | null {
  if (isWindows)
    return t('On Windows, this goal needs WSL: run `wsl --install`, and install the course there.');
  const hint = getKubectlInstallHint();
  return hint && t('To play this goal, install kubectl first: {hint}', { hint });
}
