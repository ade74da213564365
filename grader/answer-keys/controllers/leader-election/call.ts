import type { Lease } from 'course/kit';
import type { LeaderElectionConfig } from '#exercise/controllers/leader-election';

export type Settings = Omit<
  LeaderElectionConfig,
  'client' | 'onStartedLeading' | 'onStoppedLeading'
>;

/** What has happened so far in one call to an elector. */
export interface Call {
  readonly method: 'tryAcquireOrRenew' | 'tick' | 'stop';
  /** On the replica's own clock. */
  readonly startTime: number;
  readonly requests: ('get' | 'create' | 'update')[];
  /** The result of the latest request, if that was a read. Null means that there's no Lease. */
  lastRead?: Lease | null;
  /** Whether the elector has been told that a write succeeded. */
  hasWritten?: boolean;
}
