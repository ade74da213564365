// The messages between `gradeProject` and the judge's process. The judge needs a cluster, so its
// source is in cluster/goals/concierge/class/.

/** A project's files, by their path in its directory. */
export type ProjectFiles = ReadonlyMap<string, Buffer>;

/** What a project may use. The watchdog enforces most of these, and the judge the last three. */
export const projectLimits = {
  minutes: 60,
  /** Counts the judge too, because a project decides how much work its requests are. */
  cpuSeconds: 1200,
  /** The judge's clock stands still for a process that has stopped itself. */
  stoppedSeconds: 30,
  memoryMiB: 1024,
  judgeMemoryMiB: 1024,
  /** Files and sockets take kernel memory, which no process's size shows. */
  files: 20_000,
  sockets: 1024,
  diskMiB: 256,
  outputMiB: 64,
  storedMiB: 32,
};

export type ProjectLimits = Readonly<typeof projectLimits>;

/** A link in the sandbox's root to its only writable file system, for the watchdog to measure. */
export const writableLink = '/.writable';

export interface JudgeRequest {
  readonly files: ProjectFiles;
  readonly packagesDir: string;
  /** An empty directory, which is removed when the judge ends. */
  readonly tempDir: string;
  readonly limits: ProjectLimits;
}

/** Why the stages that passed don't settle the grade. */
export type HoldCause =
  | { readonly reason: 'over-limit'; readonly limit: keyof ProjectLimits }
  | {
      readonly reason: 'no-sandbox' | 'missing-package' | 'unrepeatable' | 'judge-failed';
      /** An error message, a line of output or the title of a trial. */
      readonly detail: string;
    };

export interface Verdict {
  /** The feedback on the first stage that didn't pass. */
  readonly failure?: string;
  readonly hold?: HoldCause;
}

export type JudgeMessage =
  { readonly progress: string } | { readonly passedStages: number } | { readonly verdict: Verdict };
