import { existsSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { courseRoot } from './course-root.ts';
import { MachineFault } from './machine-fault.ts';
import { packageMapOf } from './require-package.ts';

/** A package that the course needs is missing, or was installed for another kind of computer. */
export function brokenInstall(what: string): MachineFault {
  return new MachineFault(what, `Reinstall the course's packages:  ${installCommand()}`);
}

/** How they are installed again: where the course was cloned, installed for a project, or for the whole computer. */
export function installCommand(root = courseRoot): string {
  const map = packageMapOf(root);
  if (map) return `cd '${dirname(map)}' && yarn install`;
  const end = root.lastIndexOf(`${sep}node_modules${sep}`);
  const home = end < 0 ? root : root.slice(0, end);
  if (!existsSync(join(home, 'package.json'))) return 'npm install --global my-cluster-course';
  return `cd '${home}' && npm install`;
}

/** An error that says that a package is missing, in either of node's ways to load one, as a fault; undefined for any other. */
export function tellMissingPackage(error: unknown): MachineFault | undefined {
  const { code, message } = error as NodeJS.ErrnoException;
  if (code !== 'MODULE_NOT_FOUND' && code !== 'ERR_MODULE_NOT_FOUND') return undefined;
  const [, name] =
    /^Cannot find (?:module|package) '((?:@[\w.-]+\/)?\w[\w.-]*)/.exec(message) ?? [];
  return name ? brokenInstall(`The package ${name} is missing.`) : undefined;
}
