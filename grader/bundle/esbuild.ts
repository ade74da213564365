import type * as Esbuild from 'esbuild';
import { brokenInstallError } from '../broken-install.ts';
import { MachineFault } from '../machine-fault.ts';
import { requirePackage } from '../require-package.ts';
import { findStartFault } from '../sandbox/start-fault.ts';

/**
 * esbuild, loaded when it is first needed, as the CommonJS that it is: an import would read all of it once more to find
 * its exports. Throws MachineFault where it is missing.
 */
export function loadEsbuild(): typeof Esbuild {
  try {
    return requirePackage('esbuild') as typeof Esbuild;
  } catch (error) {
    throw explainEsbuild(error);
  }
}

/** Reads nothing, to see whether esbuild runs here at all. Throws MachineFault. */
export async function proveEsbuild(): Promise<void> {
  try {
    await loadEsbuild().transform('');
  } catch (error) {
    throw explainEsbuild(error);
  }
}

/** What an error of esbuild's means: itself where it names places in the text, else the MachineFault that kept it from starting. */
export function explainEsbuild(error: unknown): unknown {
  if (error instanceof MachineFault || isAboutTheText(error)) return error;
  const [line = ''] = String((error as Error).message)
    .trim()
    .split('\n');
  if (line.includes('EACCES'))
    return new MachineFault(
      `esbuild can't start because programs aren't allowed to run from the course's package directory: ${line}`,
      'Move the course to another disk, or allow execution on this one:  sudo mount -o remount,exec <the disk>',
    );
  return (
    findStartFault() ??
    brokenInstallError(
      `The course needs esbuild to compile TypeScript, but esbuild failed to run: ${line}`,
    )
  );
}

/** True for an error that names places in the text. */
export function isAboutTheText(error: unknown): boolean {
  return ((error as Esbuild.TransformFailure).errors ?? []).length > 0;
}
