import type { Stored, Unstructured } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import type { Registry } from '#exercise/apiserver/registry';
import { attachCalls, callAll, copyBack } from '#suite';
import { catchApiError, deployments, expectApiError, named, web, webKey } from '../fixtures.ts';
import {
  concurrentWrite,
  createRegistry,
  etcd,
  invalidField,
  rawEtcd,
  relabel,
  seed,
  storedAt,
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
    if (etcd.revision === 2)
      expect(
        storedAt(webKey).status,
        'The stored `web` has no status, and the sent one has { ready: 1 }, but nothing was written. If your `next` modifies `stored` in place, #change sees no difference and skips the write. Compared: the status in etcd after updateStatus',
      ).toEqual({ ready: 1 });
    expect(
      updated,
      'The stored `web` has 1 replica, the label `a` and no data. The sent one has 9 replicas, other metadata and data',
    ).toEqual({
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
    expect(registry.get('default', 'web'), 'get must return what updateStatus returned').toEqual(
      updated,
    );
  });

  it('keeps all other fields, even those outside metadata and spec (rule 7)', () => {
    seed({ ...named('kept', {}, 'dev'), data: { key: 'stored' } });
    const updated = registry.updateStatus({ ...named('kept', {}, 'dev'), status: { ready: 1 } });
    expect(updated, "The stored object has data, but the sent one doesn't").toMatchObject({
      data: { key: 'stored' },
      status: { ready: 1 },
    });
  });

  it("keeps an object's pending deletion and its finalizers (rule 7)", () => {
    const terminating = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x/y'] };
    seed({ metadata: { name: 'old', ...terminating } });
    const updated = registry.updateStatus({ ...named('old'), status: { ready: 0 } });
    expect(updated, 'Only the stored object has a deletionTimestamp and a finalizer').toMatchObject(
      { metadata: terminating, status: { ready: 0 } },
    );
  });

  it('replaces the old status completely (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1, message: 'starting' } });
    attachCalls(() => [
      'registry.updateStatus(web, with status { ready: 1, message: "starting" })',
      'registry.updateStatus(web, with status { ready: 2 })',
    ]);
    const updated = registry.updateStatus({ ...web(), status: { ready: 2 } });
    expect(
      updated.status,
      "The stored status has a message, but the sent one, { ready: 2 }, doesn't. Compared: the status that updateStatus returned",
    ).toEqual({ ready: 2 });
  });

  it('clears the status if the sent object has none (rule 7)', () => {
    registry.updateStatus({ ...web(), status: { ready: 1 } });
    attachCalls(() => [
      'registry.updateStatus(web, with status { ready: 1 })',
      'registry.updateStatus(web, with no status)',
    ]);
    expect(
      registry.updateStatus(web()).status,
      'The stored object has the status { ready: 1 }, and the sent object has none. Compared: the status that updateStatus returned',
    ).toBeUndefined();
  });

  it('throws 404 and 409 just as update does (rules 4 and 7)', () => {
    registry.update(web(2));
    const updateStatusWith = (metadata: object) => () =>
      registry.updateStatus({ ...web(2, metadata), status: { ready: 1 } });
    expectApiError(updateStatusWith({ name: 'b' }), 'NotFound', 'Rule 4: Nothing is named `b`');
    expectApiError(
      updateStatusWith({ resourceVersion: '2' }),
      'Conflict',
      'Rule 4: The sent object has the resourceVersion 2, but web is at 3',
    );
    expectApiError(
      updateStatusWith({ uid: 'u9' }),
      'Conflict',
      'Rule 4: The sent object has the uid u9, but web has u1',
    );
    expect(
      updateStatusWith({ resourceVersion: '3', uid: 'u1' })().metadata.resourceVersion,
      'Rule 7: This is the ordinary case: both preconditions hold. Compared: the resourceVersion that updateStatus returned',
    ).toBe('4');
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
      'The sent status is an invalid change, so prepareObject throws if it gets the stored object as its third argument',
    );
    expect(
      error.status.details?.causes,
      "prepareObject must get the sent status and the stored spec. The test's validator reports them as field and message. Compared: the causes of the Invalid error",
    ).toMatchObject([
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
    expect(
      updated.map(({ metadata }) => metadata.resourceVersion),
      'Rule 5: Both calls send the same status. Compared: the resourceVersion that each call returned',
    ).toEqual(['3', '3']);
  });

  it('applies the status to the new state if it loses a race (rules 6 and 7)', () => {
    rawEtcd.beforeNextTxn(concurrentWrite(webKey, relabel('others')));
    expect(
      registry.updateStatus({ ...web(), status: { ready: 1 } }),
      'Another client changes the labels just before your transaction',
    ).toMatchObject({
      status: { ready: 1 },
      metadata: { labels: { by: 'others' } },
    });
  });

  it("doesn't modify the object that was sent (rule 7)", () => {
    const sent = { ...web(9), status: { ready: 1 } };
    expect(
      copyBack([registry, 'updateStatus'], sent).args,
      'Compared: the arguments after the call',
    ).toEqual([sent]);
  });
}
