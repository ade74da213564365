import { UsageError } from '../../platform/index.ts';
import { commandForRights } from './rights.ts';

type Advice = (dir: string, path: string) => { problem: string; fix: string };

const known: Readonly<Record<string, Advice>> = {
  EACCES: adviseOnReadOnly,
  EPERM: adviseOnReadOnly,
  EROFS: () => ({
    problem: 'read-only file system',
    fix: 'Copy the workspace to another disk, or make this one writable.',
  }),
  ENOSPC: () => ({
    problem: 'the disk is full',
    fix: 'Free up some space. Everything you saved earlier is still there.',
  }),
  EDQUOT: () => ({
    problem: 'disk quota exceeded',
    fix: 'Free up some space. Everything you saved earlier is still there.',
  }),
  ENOENT: adviseOnMissing,
  ENOTDIR: adviseOnMissing,
};

/** Does something in a workspace; what the disk refuses becomes a UsageError with advice. */
export function onDisk<T>(dir: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    const {
      code,
      syscall,
      path: source,
      dest,
    } = error as NodeJS.ErrnoException & { dest?: string };
    // For a symbolic link, Node's `path` is what the link points to, which for a lock isn't a file at all.
    const path = syscall === 'symlink' ? dest : source;
    const advice = code ? known[code] : undefined;
    if (!advice) throw error;
    const { problem, fix } = advice(dir, path ?? dir);
    // What is written lies beside its place for a moment, under a name with a number.
    const file = (path ?? dir).replace(/\.\d+$/, '');
    throw new UsageError(`${file}: ${problem} (${code}).`, fix);
  }
}

/** Runs `act`; gives `otherwise` when the file it needs, or a folder above it, is not there. */
export function unlessMissing<T, U>(act: () => T, otherwise: U): T | U {
  try {
    return act();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return otherwise;
    throw error;
  }
}

function adviseOnReadOnly(dir: string, path: string): { problem: string; fix: string } {
  return {
    problem: 'not writable',
    fix: `Fix the permissions (${commandForRights(path, dir)}), or copy the workspace to a directory that you own.`,
  };
}

function adviseOnMissing(dir: string): { problem: string; fix: string } {
  return {
    problem: 'not found',
    fix: `If ${dir} was moved or deleted, point to your workspace with --workspace DIR.`,
  };
}
