import type { ConfigMap } from 'course/kit';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const restoreAt =
  (marker: string, offset: number): GoalAttempt =>
  async (cluster) => {
    const { resourceVersion } = (await cluster.get('configmaps', marker))!.metadata;
    const url = `/api/v1/namespaces/chocolatier/configmaps?fieldSelector=metadata.name=recipe&resourceVersionMatch=Exact&resourceVersion=${Number(resourceVersion) + offset}`;
    const [recipe] = await cluster.listAt<ConfigMap>(url);
    await cluster.create('configmaps', { metadata: { name: 'recipe' }, data: recipe!.data! });
  };

export const solution = restoreAt('lock', 0);

/** The last version before the tombstone already has the wrong amounts. */
export const nearMiss = restoreAt('report', -2);

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^range\("\/registry\/configmaps\/chocolatier\/.* → recipe: {"amounts":"cocoa/,
];
