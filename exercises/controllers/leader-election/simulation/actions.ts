import { msg } from '#simulation';
import type { Replica } from './replica.ts';

/** Something that the reader can do to a replica. */
export interface Action {
  /** The start of the choice's id. */
  readonly verb: string;
  /** The messages for the choice and for what happens. `{name}` is the replica. */
  readonly label: string;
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
    cause: {
      verb: 'crash',
      label: msg('replica::crash {name}'),
      effect: msg('Replica {name} crashes.'),
      apply: (replica) => replica.crash(),
    },
    recover: {
      verb: 'restart',
      label: msg('replica::restart {name}'),
      effect: msg('Replica {name} restarts.'),
      apply: (replica) => replica.start(),
    },
    affects: ({ state }) => state === 'down',
  },
  {
    cause: {
      verb: 'partition',
      label: msg('replica::partition {name}'),
      effect: msg('Replica {name} is cut off from the apiserver.'),
      apply: togglePartition,
    },
    recover: {
      verb: 'reconnect',
      label: msg('replica::reconnect {name}'),
      effect: msg('Replica {name} can reach the apiserver again.'),
      apply: togglePartition,
    },
    affects: ({ isPartitioned }) => isPartitioned,
  },
  {
    cause: {
      verb: 'pause',
      label: msg('replica::pause {name}'),
      effect: msg('Replica {name} freezes.'),
      apply: (replica) => replica.pause(),
    },
    recover: {
      verb: 'resume',
      label: msg('replica::resume {name}'),
      effect: msg('Replica {name} resumes where it left off.'),
      apply: (replica) => replica.resume(),
    },
    needsProcess: true,
    affects: ({ state }) => state === 'paused',
  },
];

export const shutDown: Action = {
  verb: 'shut-down',
  label: msg('shut down the leader'),
  effect: msg('Replica {name} stops working and shuts down.'),
  apply: (replica) => replica.shutDown(),
};

function togglePartition(replica: Replica): void {
  replica.isPartitioned = !replica.isPartitioned;
}
