import { type ReplicationController, replicaSetOf } from 'course/kit';
import { describe, expect, it } from 'vitest';

describe('replicaSetOf', () => {
  it('converts a ReplicationController, changing only its selector to matchLabels', () => {
    const template = { metadata: { labels: { app: 'web', tier: 'x' } } };
    const controller: ReplicationController = {
      metadata: { name: 'web', namespace: 'shop' },
      spec: { replicas: 2, minReadySeconds: 5, selector: { app: 'web' }, template },
      status: { replicas: 1 },
    };
    expect(replicaSetOf(controller)).toEqual({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: controller.metadata,
      spec: {
        replicas: 2,
        minReadySeconds: 5,
        selector: { matchLabels: { app: 'web' } },
        template,
      },
      status: { replicas: 1 },
    });
    const { spec } = replicaSetOf({ ...controller, spec: { template } });
    expect(spec?.selector, 'Without a selector').toEqual({
      matchLabels: { app: 'web', tier: 'x' },
    });
    for (const unlabeledSpec of [{ template: {} }, {}])
      expect(replicaSetOf({ spec: unlabeledSpec }).spec?.selector, 'Without labels').toEqual({
        matchLabels: {},
      });
  });
});
