import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { replaceClaim } from '../engine/testing/replace-claim.ts';

export const solution: GoalAttempt = (cluster) =>
  replaceClaim(cluster, 'milk', { storageClassName: '' });

/** The Pod starts, but with a new volume instead of the existing one. */
export const nearMiss: GoalAttempt = (cluster) =>
  replaceClaim(cluster, 'milk', { storageClassName: 'standard', accessModes: ['ReadWriteMany'] });
