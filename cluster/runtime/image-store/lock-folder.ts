import { closeSync, openSync } from 'node:fs';
import { execa } from 'execa';
import { MachineFault } from '../../../grader/index.ts';
import { t } from '../../../text/messages.ts';
import { hostSearchPath, locateProgram } from '../images/has-program.ts';

export interface LockOptions {
  readonly signal?: AbortSignal | undefined;
  /** Called if another process has the lock. */
  readonly onWait?: (() => void) | undefined;
}

/**
 * Waits until no other process has locked this directory, and returns the function that unlocks it.
 * `flock` locks our descriptor and exits. The kernel's lock also holds between containers, is
 * released even if we're killed, and needs no room on the disk.
 */
export async function lockFolder(path: string, options: LockOptions): Promise<() => void> {
  const { signal, onWait } = options;
  const fd = openSync(path, 'r');
  const flock = (...flags: string[]) =>
    execa(locateProgram('flock', hostSearchPath()) ?? 'flock', [...flags, '0'], {
      stdin: fd as 0,
      ...(signal && { cancelSignal: signal }),
    });
  try {
    await flock('-n').catch((error) => {
      if (error.exitCode !== 1) throw error;
      onWait?.();
      return flock();
    });
    return () => closeSync(fd);
  } catch (error) {
    closeSync(fd);
    signal?.throwIfAborted();
    const detail = (error as { stderr?: string }).stderr || (error as Error).message;
    throw new MachineFault(
      t("Couldn't lock {path}: {detail}", { path, detail }),
      t('Run this command on Linux, where it uses `flock` from util-linux.'),
    );
  }
}
