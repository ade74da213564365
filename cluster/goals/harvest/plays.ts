import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { startJob } from './start-job.ts';

const allow =
  (activeDeadlineSeconds: number | null): GoalAttempt =>
  async (cluster) => {
    const jobTemplate = { spec: { activeDeadlineSeconds } };
    await cluster.patch('cronjobs', 'harvest', { spec: { jobTemplate } });
    await startJob(cluster, 'again');
  };

export const solution = allow(600);

/** The work gets done, but nothing ends a Job that hangs. */
export const nearMiss = allow(null);
