import type * as Esbuild from 'esbuild';
import { brokenInstallError } from '../broken-install.ts';
import { MachineFault } from '../machine-fault.ts';
import { requirePackage } from '../require-package.ts';
import { findStartError } from '../sandbox/start-error.ts';

/**
 * Loads esbuild on first use. It uses `require`, because `import` would parse this CommonJS package
 * a second time to find its exports. Throws MachineFault if esbuild is missing.
 */
export function loadEsbuild(): typeof Esbuild {
  try {
    return requirePackage('esbuild') as typeof Esbuild;
  } catch (error) {
    throw translateEsbuildError(error);
  }
}

/**
 * Transforms an empty string to verify that esbuild runs on this machine. Throws MachineFault if
 * not.
 */
export async function verifyEsbuild(): Promise<void> {
  try {
    await loadEsbuild().transform('');
  } catch (error) {
    throw translateEsbuildError(error);
  }
}

/**
 * Returns a compile error unchanged, and converts any other esbuild error to a MachineFault that
 * explains why it couldn't start.
 */
export function translateEsbuildError(error: unknown): unknown {
  if (error instanceof MachineFault || isCompileError(error)) return error;
  const [line = ''] = String((error as Error).message)
    .trim()
    .split('\n');
  if (line.includes('EACCES'))
    return new MachineFault(
      `esbuild can't start because programs aren't allowed to run from the course's package directory: ${line}`,
      'Move the course to another disk, or allow execution on this one:  sudo mount -o remount,exec <the disk>',
    );
  return (
    findStartError() ??
    brokenInstallError(
      `The course needs esbuild to compile TypeScript, but esbuild failed to run: ${line}`,
    )
  );
}

/** Returns whether an esbuild error is about the source code, rather than about esbuild itself. */
export function isCompileError(error: unknown): boolean {
  return ((error as Esbuild.TransformFailure).errors ?? []).length > 0;
}
