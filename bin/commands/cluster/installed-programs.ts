import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';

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
