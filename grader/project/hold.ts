import { escapeControlChars } from '../../text/index.ts';
import type { HoldCause, ProjectLimits } from './protocol.ts';

/** Why a project has no grade yet. */
export interface ProjectHold {
  readonly reason: HoldCause['reason'];
  /** Tells the teacher what happened and what to do. */
  readonly message: string;
  /** Whether the next `class grade` should run the project again. */
  readonly retry: boolean;
}

const maxDetailLength = 600;

const excesses: Readonly<Record<keyof ProjectLimits, string>> = {
  minutes: 'ran for more than # minutes',
  cpuSeconds: 'used more than # seconds of CPU time',
  stoppedSeconds: 'kept a process stopped for more than # seconds',
  memoryMiB: 'used more than # MiB of memory',
  judgeMemoryMiB: 'made the apiserver use more than # MiB of memory',
  files: 'created more than # files',
  sockets: 'had more than # sockets open',
  diskMiB: 'filled its # MiB of disk space',
  outputMiB: 'printed more than # MiB',
  storedMiB: 'wrote more than # MiB to the cluster',
};

export function toHold(cause: HoldCause, packagesDir: string, limits: ProjectLimits): ProjectHold {
  const { reason } = cause;
  if (reason === 'over-limit') {
    const excess = excesses[cause.limit].replace('#', String(limits[cause.limit]));
    const message = `The project ${excess}, so it was stopped. Mark it by hand.`;
    return { reason, message, retry: false };
  }
  const detail = escapeControlChars(cause.detail, maxDetailLength);
  const message = explain(reason, detail, packagesDir).join('\n');
  return { reason, message, retry: reason !== 'unrepeatable' };
}

function explain(
  reason: Exclude<HoldCause['reason'], 'over-limit'>,
  detail: string,
  packagesDir: string,
): string[] {
  switch (reason) {
    case 'no-sandbox':
      return [
        "A project only runs in bubblewrap, which doesn't work here.",
        'Mark it by hand, or grade again once the sandbox works.',
        detail,
      ];
    case 'missing-package':
      return [
        "The project may need a program or a package that's missing here.",
        detail,
        `Install programs under /usr, and packages in ${packagesDir}. Then grade again, or mark it by hand.`,
        'For TypeScript, run this there:  npm init -y && npm install @kubernetes/client-node',
        'For Python:  /usr/bin/python3 -m venv --clear .venv && .venv/bin/pip install kubernetes',
        'A `run` that names /usr/bin/python3 only sees the packages under /usr.',
      ];
    case 'unrepeatable':
      return [
        `The project failed the trial “${detail}”, but passed when it was repeated.`,
        'Read the failure, and mark the project by hand.',
      ];
    case 'judge-failed':
      return [`The judge failed: ${detail}`, 'Grade again, or mark the project by hand.'];
  }
}
