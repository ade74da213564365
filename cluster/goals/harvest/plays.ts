import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { startJob } from './start-job.ts';

const setDeadline =
  (activeDeadlineSeconds: number | null): GoalAttempt =>
  async (cluster) => {
    const jobTemplate = { spec: { activeDeadlineSeconds } };
    await cluster.patch('cronjobs', 'harvest', { spec: { jobTemplate } });
    await startJob(cluster, 'again');
  };

export const solution = setDeadline(600);

/** The Job completes, but nothing would stop one that hangs. */
export const nearMiss = setDeadline(null);
