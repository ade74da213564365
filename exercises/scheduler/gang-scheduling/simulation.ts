import { msg, type Simulation } from '#simulation';
import { type FitPart, fitId } from './simulation/placement.ts';
import { TrainingWorld } from './simulation/training-world.ts';

/** Simulates two jobs that compete for GPUs. It belongs to a lesson that has no exercise. */
export const simulation: Simulation<object, { [fitId]: FitPart }> = {
  title: msg('Two training jobs, eight GPUs'),
  about: msg(
    "A job can't train until all of its workers are running. Step until both jobs are stuck, then resubmit them as gangs.",
  ),
  uses: [fitId],
  begin: (_, seed, others) => new TrainingWorld(others[fitId], seed),
};
