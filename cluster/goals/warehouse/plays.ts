import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const patchWebhook =
  (fields: object): GoalAttempt =>
  async (cluster) => {
    const resource = 'validatingwebhookconfigurations';
    const name = 'warehouse-inspector';
    const { webhooks = [] } = (await cluster.get(resource, name)) ?? {};
    await cluster.patch(resource, name, { webhooks: [{ ...webhooks[0], ...fields }] });
  };

export const solution = patchWebhook({
  rules: [
    {
      operations: ['CREATE', 'UPDATE'],
      apiGroups: ['', 'networking.k8s.io'],
      apiVersions: ['v1'],
      resources: ['services', 'ingresses'],
    },
  ],
});

/** The Pods come back, but everything else is admitted too. */
export const nearMiss = patchWebhook({ failurePolicy: 'Ignore' });
