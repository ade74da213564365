import type { Stored, Unstructured } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import type { Registry } from '#exercise/apiserver/registry';
import { callAll, copyBack } from '#suite';
import { deployments, expectRefused, named, refused, web, webKey } from '../world.ts';
import { etcd, hidden, others, registryOf, relabel, seed, wrong } from './set-up.ts';

/** Rule 7. */
export function status(): void {
  let registry: Registry;
  beforeEach(() => {
    registry = registryOf();
    seed(web(1, { labels: { a: '1' } }));
  });

  it('updateStatus takes the status and nothing else (rule 7)', () => {
    const updated = registry.updateStatus({
      ...web(9, {
        labels: { no: 'no' },
        annotations: { no: 'no' },
        finalizers: ['x/y'],
        ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name: 'p', uid: 'u9' }],
      }),
      status: { ready: 1 },
      data: {},
    });
    const written = etcd.revision === 2 ? 'nothing' : 'the status';
    const why = 'What was written. If you change `stored` itself, deepEqual finds no difference';
    expect(written, why).toBe('the status');
    expect(updated).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      spec: { replicas: 1 },
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'u1',
        generation: 1,
        resourceVersion: '3',
        creationTimestamp: '2025-01-01T00:00:00Z',
        labels: { a: '1' },
      },
      status: { ready: 1 },
    });
    expect(registry.get('default', 'web')).toEqual(updated);
  });

  it('all the rest stays, also what is neither metadata nor spec (rule 7)', () => {
    seed({ ...named('kept', {}, 'dev'), data: { key: 'stored' } });
    const updated = registry.updateStatus({ ...named('kept', {}, 'dev'), status: { ready: 1 } });
    expect(updated).toMatchObject({ data: { key: 'stored' }, status: { ready: 1 } });
  });

  it('an object that is being deleted stays so, with its finalizers (rule 7)', () => {
    const leaving = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x/y'] };
    seed({ metadata: { name: 'old', ...leaving } });
    const updated = registry.updateStatus({ ...named('old'), status: { ready: 0 } });
    expect(updated).toMatchObject({ metadata: leaving, status: { ready: 0 } });
  });

  it('the new status replaces all of the old one (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1, message: 'starting' } });
    const updated = registry.updateStatus({ ...web(), status: { ready: 2 } });
    expect(updated.status, 'status, which had a message').toEqual({ ready: 2 });
  });

  it('an object without a status leaves none (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1 } });
    expect(registry.updateStatus(web()).status, 'status, which was { ready: 1 }').toBeUndefined();
  });

  it('404 and 409 are as in update (rules 4 and 7)', () => {
    registry.update(web(2));
    const status = (metadata: object) => () =>
      registry.updateStatus({ ...web(2, metadata), status: { ready: 1 } });
    expectRefused(status({ name: 'b' }), 'NotFound', 'Status of b');
    expectRefused(status({ resourceVersion: '2' }), 'Conflict', 'Status with a stale version');
    expectRefused(status({ uid: 'u9' }), 'Conflict', 'Status with another uid');
    expect(status({ resourceVersion: '3', uid: 'u1' })().metadata.resourceVersion).toBe('4');
  });

  it('a status is validated like any other change (rule 7)', () => {
    const registry = registryOf({
      ...deployments,
      validate: ({ status, spec }, old) =>
        old ? [{ ...wrong(JSON.stringify(status)), badValue: spec }] : [],
    });
    registry.create(web());
    const sent = { ...web(5), status: { ready: -1 } };
    const error = refused(() => registry.updateStatus(sent), 'updateStatus of what is invalid');
    expect(error.status.details?.causes).toMatchObject([
      {
        field: '{"ready":-1}',
        message: 'Invalid value: {"replicas":1}: must be positive',
      },
    ]);
  });

  it('the same status is not written again (rules 5 and 7)', () => {
    const calls = [1, 1].map((ready) => ({ ...web(), status: { ready } }));
    const updated = callAll(
      calls.map((object) => ({ on: registry, method: 'updateStatus', args: [object] })),
    ) as Stored<Unstructured>[];
    expect(updated.map(({ metadata }) => metadata.resourceVersion)).toEqual(['3', '3']);
  });

  it('if another client is faster, the status is added to the new state (rules 6 and 7)', () => {
    hidden.meanwhile(others(webKey, relabel('others')));
    expect(registry.updateStatus({ ...web(), status: { ready: 1 } })).toMatchObject({
      status: { ready: 1 },
      metadata: { labels: { by: 'others' } },
    });
  });

  it('the object that was sent stays as it is (rule 7)', () => {
    const sent = { ...web(9), status: { ready: 1 } };
    expect(copyBack([registry, 'updateStatus'], sent).args).toEqual([sent]);
  });
}
