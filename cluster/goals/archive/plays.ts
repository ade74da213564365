import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const apiGroup = 'rbac.authorization.k8s.io';

const grantRead =
  (...resources: string[]): GoalAttempt =>
  async (cluster) => {
    const rules = [
      { apiGroups: [''], resources: ['pods'], verbs: ['get'] },
      { apiGroups: [''], resources, verbs: ['list', 'watch'] },
    ];
    await cluster.create('roles', { metadata: { name: 'reader' }, rules });
    await cluster.create('rolebindings', {
      metadata: { name: 'ada' },
      roleRef: { apiGroup, kind: 'Role', name: 'reader' },
      subjects: [{ apiGroup, kind: 'User', name: 'ada' }],
    });
  };

export const solution = grantRead('pods');

/** Ada can't get a Secret, but listing Secrets returns their data too. */
export const nearMiss = grantRead('pods', 'secrets');
