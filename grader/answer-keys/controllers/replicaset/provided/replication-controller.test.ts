import { type ReplicationController, replicaSetOf } from 'course/kit';
import { describe, expect, it } from 'vitest';

describe('The older form', () => {
  it('only the selector is another: a plain map', () => {
    const template = { metadata: { labels: { app: 'web', tier: 'x' } } };
    const old: ReplicationController = {
      metadata: { name: 'web', namespace: 'shop' },
      spec: { replicas: 2, minReadySeconds: 5, selector: { app: 'web' }, template },
      status: { replicas: 1 },
    };
    expect(replicaSetOf(old)).toEqual({
      apiVersion: 'apps/v1',
      kind: 'ReplicaSet',
      metadata: old.metadata,
      spec: {
        replicas: 2,
        minReadySeconds: 5,
        selector: { matchLabels: { app: 'web' } },
        template,
      },
      status: { replicas: 1 },
    });
    const { spec } = replicaSetOf({ ...old, spec: { template } });
    expect(spec?.selector, 'Without a selector').toEqual({
      matchLabels: { app: 'web', tier: 'x' },
    });
    for (const bare of [{ template: {} }, {}])
      expect(replicaSetOf({ spec: bare }).spec?.selector, 'Without labels').toEqual({
        matchLabels: {},
      });
  });
});
