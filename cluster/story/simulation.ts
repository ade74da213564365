import { type ClusterParts, partNames } from '#cluster';
import { msg, type Simulation } from '#simulation';
import { StoryRun } from './story-run.ts';

/**
 * The `course story` simulation: all components together, from two empty machines to a rollout. It
 * belongs to no exercise, so `parts` holds all of them.
 */
export const simulation: Simulation<object, ClusterParts> = {
  title: msg('The story of a cluster'),
  about: msg(
    'Every component you build in this course, working together in one cluster. The arrow shows who talks to whom.',
  ),
  uses: partNames,
  needsSingleSandbox: true,
  begin: (_, seed, parts) => new StoryRun(parts, seed),
};
