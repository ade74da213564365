import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const change =
  (settings: object): GoalAttempt =>
  async (cluster) => {
    const [resource, name] = ['validatingwebhookconfigurations', 'warehouse-inspector'] as const;
    const { webhooks = [] } = (await cluster.get(resource, name)) ?? {};
    await cluster.patch(resource, name, { webhooks: [{ ...webhooks[0], ...settings }] });
  };

export const solution = change({
  rules: [
    {
      operations: ['CREATE', 'UPDATE'],
      apiGroups: ['', 'networking.k8s.io'],
      apiVersions: ['v1'],
      resources: ['services', 'ingresses'],
    },
  ],
});

/** The Pods come back, but everything else gets in, too. */
export const nearMiss = change({ failurePolicy: 'Ignore' });
