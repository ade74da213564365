import type { Play } from '../engine/testing/play.ts';

const apiGroup = 'rbac.authorization.k8s.io';

const letRead =
  (...resources: string[]): Play =>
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

export const solution = letRead('pods');

/** Ada cannot get a Secret, but a list of Secrets has their data, too. */
export const nearMiss = letRead('pods', 'secrets');
