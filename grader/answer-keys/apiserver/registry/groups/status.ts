import type { Stored, Unstructured } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import type { Registry } from '#exercise/apiserver/registry';
import { callAll, copyBack } from '#suite';
import { catchApiError, deployments, expectApiError, named, web, webKey } from '../fixtures.ts';
import {
  concurrentWrite,
  createRegistry,
  etcd,
  invalidField,
  rawEtcd,
  relabel,
  seed,
} from './harness.ts';

/**
 * Tests `updateStatus`, which writes only an object's status (rule 7 in the exercise's brief.md).
 * `web(n)` is a Deployment with n replicas. It's stored at resourceVersion 2 before each test, and
 * every write adds 1.
 */
export function testStatus(): void {
  let registry: Registry;
  beforeEach(() => {
    registry = createRegistry();
    seed(web(1, { labels: { a: '1' } }));
  });

  it('updates the status and nothing else (rule 7)', () => {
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
    const why = 'What was written. If you modify `stored` itself, deepEqual finds no difference';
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

  it('keeps all other fields, even those outside metadata and spec (rule 7)', () => {
    seed({ ...named('kept', {}, 'dev'), data: { key: 'stored' } });
    const updated = registry.updateStatus({ ...named('kept', {}, 'dev'), status: { ready: 1 } });
    expect(updated).toMatchObject({ data: { key: 'stored' }, status: { ready: 1 } });
  });

  it("keeps an object's pending deletion and its finalizers (rule 7)", () => {
    const terminating = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x/y'] };
    seed({ metadata: { name: 'old', ...terminating } });
    const updated = registry.updateStatus({ ...named('old'), status: { ready: 0 } });
    expect(updated).toMatchObject({ metadata: terminating, status: { ready: 0 } });
  });

  it('replaces the old status completely (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1, message: 'starting' } });
    const updated = registry.updateStatus({ ...web(), status: { ready: 2 } });
    expect(updated.status, 'status, which had a message').toEqual({ ready: 2 });
  });

  it('clears the status if the sent object has none (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1 } });
    expect(registry.updateStatus(web()).status, 'status, which was { ready: 1 }').toBeUndefined();
  });

  it('throws 404 and 409 just as update does (rules 4 and 7)', () => {
    registry.update(web(2));
    const updateStatusWith = (metadata: object) => () =>
      registry.updateStatus({ ...web(2, metadata), status: { ready: 1 } });
    expectApiError(updateStatusWith({ name: 'b' }), 'NotFound', 'Status of b');
    expectApiError(
      updateStatusWith({ resourceVersion: '2' }),
      'Conflict',
      'Status with a stale version',
    );
    expectApiError(updateStatusWith({ uid: 'u9' }), 'Conflict', 'Status with a different uid');
    expect(updateStatusWith({ resourceVersion: '3', uid: 'u1' })().metadata.resourceVersion).toBe(
      '4',
    );
  });

  it('validates a status update like any other change (rule 7)', () => {
    const registry = createRegistry({
      ...deployments,
      validate: ({ status, spec }, old) =>
        old ? [{ ...invalidField(JSON.stringify(status)), badValue: spec }] : [],
    });
    registry.create(web());
    const sent = { ...web(5), status: { ready: -1 } };
    const error = catchApiError(
      () => registry.updateStatus(sent),
      'updateStatus of an invalid object',
    );
    expect(error.status.details?.causes).toMatchObject([
      {
        field: '{"ready":-1}',
        message: 'Invalid value: {"replicas":1}: must be positive',
      },
    ]);
  });

  it('skips the write if the status is unchanged (rules 5 and 7)', () => {
    const calls = [1, 1].map((ready) => ({ ...web(), status: { ready } }));
    const updated = callAll(
      calls.map((object) => ({ on: registry, method: 'updateStatus', args: [object] })),
    ) as Stored<Unstructured>[];
    expect(updated.map(({ metadata }) => metadata.resourceVersion)).toEqual(['3', '3']);
  });

  it('applies the status to the new state if it loses a race (rules 6 and 7)', () => {
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expect(registry.updateStatus({ ...web(), status: { ready: 1 } })).toMatchObject({
      status: { ready: 1 },
      metadata: { labels: { by: 'others' } },
    });
  });

  it("doesn't modify the object that was sent (rule 7)", () => {
    const sent = { ...web(9), status: { ready: 1 } };
    expect(copyBack([registry, 'updateStatus'], sent).args).toEqual([sent]);
  });
}
