import type { PolicyRule } from 'course/kit';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const rules: readonly PolicyRule[] = [
  {
    verbs: ['patch'],
    apiGroups: ['apps'],
    resources: ['deployments/scale'],
    resourceNames: ['rail'],
  },
  { verbs: ['deletecollection'], apiGroups: ['batch'], resources: ['jobs'] },
  { verbs: ['watch'], apiGroups: [''], resources: ['configmaps'], resourceNames: ['tickets'] },
];

export const solution: GoalAttempt = async (cluster) => {
  await cluster.patch('roles', 'bot', { rules });
  const { roleRef, subjects } = (await cluster.get('rolebindings', 'bot'))!;
  const metadata = { name: 'bot' };
  const lostProperty = cluster.inNamespace('lost-property');
  await lostProperty.create('roles', {
    metadata,
    rules: [{ verbs: ['list'], apiGroups: [''], resources: ['pods'] }],
  });
  await lostProperty.create('rolebindings', { metadata, roleRef, subjects });
};

/** Allows every request, but for objects of any name. */
export const nearMiss: GoalAttempt = async (cluster, harness) => {
  await solution(cluster, harness);
  await cluster.patch('roles', 'bot', {
    rules: rules.map((rule) => ({ ...rule, resourceNames: [] })),
  });
};

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /^authorize\(bot, patch deployments\/scale rail, cloakroom\) → .*bot\/cloakroom/,
  /^authorize\(bot, list pods, lost-property\) → .*bot\/lost-property/,
];
