import type { Replica } from './replica.ts';

/** Something that the reader can do to a replica. */
export interface Action {
  readonly verb: string;
  /** What happens, as the rest of a sentence that starts with the replica's name. */
  readonly effect: string;
  apply(replica: Replica): void;
}

/** A failure, and how to recover from it. */
export interface Failure {
  readonly cause: Action;
  readonly recover: Action;
  readonly needsProcess?: boolean;
  affects(replica: Replica): boolean;
}

export const failures: readonly Failure[] = [
  {
    cause: { verb: 'crash', effect: 'crashes', apply: (replica) => replica.crash() },
    recover: { verb: 'restart', effect: 'restarts', apply: (replica) => replica.start() },
    affects: ({ state }) => state === 'down',
  },
  {
    cause: { verb: 'partition', effect: 'is cut off from the apiserver', apply: togglePartition },
    recover: { verb: 'reconnect', effect: 'can reach the apiserver again', apply: togglePartition },
    affects: ({ isPartitioned }) => isPartitioned,
  },
  {
    cause: { verb: 'pause', effect: 'freezes', apply: (replica) => replica.pause() },
    recover: {
      verb: 'resume',
      effect: 'resumes where it left off',
      apply: (replica) => replica.resume(),
    },
    needsProcess: true,
    affects: ({ state }) => state === 'paused',
  },
];

export const shutDown: Action = {
  verb: 'shut down',
  effect: 'stops working and shuts down',
  apply: (replica) => replica.shutDown(),
};

function togglePartition(replica: Replica): void {
  replica.isPartitioned = !replica.isPartitioned;
}
