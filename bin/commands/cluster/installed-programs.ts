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

/** Says what this computer needs before any goal can be played, or returns null if it's ready. */
export function describeGoalObstacle(): string | null {
  if (isWindows)
    return t('On Windows, goals need WSL. To install it, run `wsl --install` in PowerShell.');
  const kubectlHint = getKubectlInstallHint();
  return kubectlHint && t("kubectl isn't installed. To install it: {kubectlHint}", { kubectlHint });
}
