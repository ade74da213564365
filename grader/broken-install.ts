import { existsSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { courseRoot } from './course-root.ts';
import { MachineFault } from './machine-fault.ts';
import { findPnpFile } from './require-package.ts';

/** Creates the error for a dependency that is missing or was installed for another platform. */
export function brokenInstallError(problem: string): MachineFault {
  return new MachineFault(
    problem,
    `Reinstall the course's packages:  ${getReinstallCommand(courseRoot)}`,
  );
}

/**
 * Returns the command that reinstalls the dependencies of a clone, a project-local install or a
 * global install.
 */
function getReinstallCommand(root: string): string {
  const pnpFile = findPnpFile(root);
  if (pnpFile) return `cd '${dirname(pnpFile)}' && yarn install`;
  const end = root.lastIndexOf(`${sep}node_modules${sep}`);
  const projectRoot = end < 0 ? root : root.slice(0, end);
  if (!existsSync(join(projectRoot, 'package.json')))
    return 'npm install --global my-cluster-course';
  return `cd '${projectRoot}' && npm install`;
}

/**
 * Converts Node's CommonJS or ESM error for a missing package to a MachineFault. Returns undefined
 * for any other error.
 */
export function toMissingPackageFault(error: unknown): MachineFault | undefined {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') return undefined;
  const [, name] =
    /^Cannot find (?:module|package) '((?:@[\w.-]+\/)?\w[\w.-]*)/.exec(message) ?? [];
  return name ? brokenInstallError(`The package ${name} is missing.`) : undefined;
}
