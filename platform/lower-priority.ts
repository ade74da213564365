import { setPriority } from 'node:os';

const niceness = 10;

/** Lowers a background process's priority, because a grading that runs meanwhile matters more. */
export function lowerPriority(pid: number | undefined): void {
  try {
    if (pid !== undefined) setPriority(pid, niceness);
  } catch {
    // The process just keeps its normal priority.
  }
}
