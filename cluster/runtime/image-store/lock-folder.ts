import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { MachineFault } from '../../../grader/index.ts';
import { t } from '../../../text/messages.ts';
import { hostSearchPath, locateProgram } from '../images/has-program.ts';

const busyExitCode = 1;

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
  const program = locateProgram('flock', hostSearchPath());
  if (!program) throw lockError(path);
  const fd = openSync(path, 'r');
  const flock = async (...flags: string[]) => {
    const child = spawn(program, [...flags, '0'], { stdio: [fd, 'ignore', 'inherit'], signal });
    const [code] = await once(child, 'exit');
    return code;
  };
  try {
    let code = await flock('-n');
    if (code === busyExitCode) {
      onWait?.();
      code = await flock();
    }
    if (code !== 0) throw lockError(path);
    return () => closeSync(fd);
  } catch (error) {
    closeSync(fd);
    signal?.throwIfAborted();
    throw error;
  }
}

function lockError(path: string): MachineFault {
  return new MachineFault(
    t("Couldn't lock {path}.", { path }),
    t('Run this command on Linux, with `flock` from util-linux and a disk that supports locks.'),
  );
}
