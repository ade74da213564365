// Scripted attempts that test the checker of the `dairy` goal, a kubectl puzzle. Its Pod is Pending
// because the claim `milk` requests ReadWriteMany, while the volume meant for it only offers
// ReadWriteOnce.
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { replaceClaim } from '../engine/testing/replace-claim.ts';

/** Recreates the claim with the default ReadWriteOnce, so that it binds to the existing volume. */
export const solution: GoalAttempt = (cluster) =>
  replaceClaim(cluster, 'milk', { storageClassName: '' });

/** Must not pass: the Pod starts, but with a new volume instead of the existing one. */
export const nearMiss: GoalAttempt = (cluster) =>
  replaceClaim(cluster, 'milk', { storageClassName: 'standard', accessModes: ['ReadWriteMany'] });
