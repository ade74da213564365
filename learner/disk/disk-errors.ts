import { getPermissionFixCommand, UsageError } from '../../platform/index.ts';
import { t } from '../../text/messages.ts';

type Advice = (dir: string, path: string) => { problem: string; fix: string };

const adviceByCode: Readonly<Record<string, Advice>> = {
  EACCES: adviseOnReadOnly,
  EPERM: adviseOnReadOnly,
  EROFS: () => ({
    problem: t('read-only file system'),
    fix: t('Copy the workspace to another disk, or make this one writable.'),
  }),
  ENOSPC: () => ({
    problem: t('the disk is full'),
    fix: t('Free up some space. Everything you saved earlier is still there.'),
  }),
  EDQUOT: () => ({
    problem: t('disk quota exceeded'),
    fix: t('Free up some space. Everything you saved earlier is still there.'),
  }),
  ENOENT: adviseOnMissing,
  ENOTDIR: adviseOnMissing,
};

/**
 * Runs a file operation in a workspace, converting known file system errors to a UsageError with
 * advice.
 */
export function withDiskErrors<T>(dir: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    const {
      code,
      syscall,
      path: source,
      dest,
    } = error as NodeJS.ErrnoException & { dest?: string };
    // For `symlink`, Node's `path` is the link's target, which for a lock isn't a file at all.
    const path = syscall === 'symlink' ? dest : source;
    const advice = code ? adviceByCode[code] : undefined;
    if (!advice) throw error;
    const { problem, fix } = advice(dir, path ?? dir);
    // An atomic write goes through a temporary file with a numeric suffix. Report the real name.
    const file = (path ?? dir).replace(/\.\d+$/, '');
    throw new UsageError(`${file}: ${problem} (${code}).`, fix, { cause: error });
  }
}

/** Returns whether `withDiskErrors` threw this because the workspace can only be read. */
export function isReadOnlyError(error: unknown): boolean {
  const { code = '' } = ((error as Error).cause ?? {}) as NodeJS.ErrnoException;
  return error instanceof UsageError && ['EACCES', 'EPERM', 'EROFS'].includes(code);
}

/** Runs `action`, and returns `fallback` if the workspace can only be read. */
export function unlessReadOnly<T>(action: () => T, fallback: T): T {
  try {
    return action();
  } catch (error) {
    if (isReadOnlyError(error)) return fallback;
    throw error;
  }
}

/** Runs `action`, and returns `fallback` if it fails because a file or directory doesn't exist. */
export function unlessMissing<T, U>(action: () => T, fallback: U): T | U {
  try {
    return action();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return fallback;
    throw error;
  }
}

function adviseOnReadOnly(dir: string, path: string): { problem: string; fix: string } {
  return {
    problem: t('not writable'),
    fix: t('Fix the permissions ({command}), or copy the workspace to a directory that you own.', {
      command: getPermissionFixCommand(path, dir),
    }),
  };
}

function adviseOnMissing(dir: string): { problem: string; fix: string } {
  return {
    problem: t('file::not found'),
    fix: t('If {dir} was moved or deleted, point to your workspace with --workspace DIR.', { dir }),
  };
}
