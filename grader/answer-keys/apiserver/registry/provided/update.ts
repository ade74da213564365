import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { callAll, copyBack } from '#suite';
import { catchApiError, deployments, named, web, webKey } from '../fixtures.ts';
import {
  clock,
  concurrentWrite,
  createRegistry,
  createRegistryWithWeb,
  invalidField,
  summarizeError,
} from '../groups/harness.ts';

/** Tests which fields `update` takes from the object that the client sent. */
export function testUpdatedObjects(): void {
  it('preserves server-managed fields', () => {
    const { registry } = createRegistryWithWeb();
    concurrentWrite(webKey, (object) => ({ ...object, status: { ready: 1 } }))();
    clock.advance(60_000);
    const updated = registry.update({
      apiVersion: 'x/v9',
      kind: 'Odd',
      spec: { replicas: 2 },
      status: { ready: 9 },
      metadata: {
        name: 'web',
        generation: 40,
        creationTimestamp: '1999-01-01T00:00:00Z',
        deletionTimestamp: '1999-01-01T00:00:00Z',
        deletionGracePeriodSeconds: 0,
      },
    });
    expect(updated).toEqual({
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      spec: { replicas: 2 },
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'u1',
        generation: 2,
        resourceVersion: '4',
        creationTimestamp: '2025-01-01T00:00:00Z',
      },
      status: { ready: 1 },
    });
  });

  it('increments generation for changes to the desired state, but not metadata or status', () => {
    const { registry } = createRegistryWithWeb();
    const steps = [
      web(1, { labels: { c: '3' } }),
      web(2),
      web(2, { annotations: { d: '4' } }),
      { ...web(2), data: { key: 'value' } },
      { ...web(2), data: { key: 'value' }, status: { ready: 1 } },
    ];
    const calls = steps.map((object) => ({ on: registry, method: 'update', args: [object] }));
    const updated = callAll(calls) as Stored<Unstructured>[];
    expect(updated.map(({ metadata }) => metadata.generation)).toEqual([1, 2, 2, 3, 3]);
  });

  it('increments generation for a change made by a hook', () => {
    let extra = 1;
    const hooked = createRegistry({
      ...deployments,
      admit: (object) => ({ ...object, spec: { extra: extra++ } }),
    });
    hooked.create(web());
    expect(hooked.update(web()).metadata.generation).toBe(2);
  });

  it('passes the stored object to the hooks on update, but not on create', () => {
    const oldVersions: unknown[] = [];
    const recordOld = (old?: Stored<Unstructured>) =>
      oldVersions.push(old?.metadata.resourceVersion ?? 'none');
    const registry = createRegistry({
      ...deployments,
      admit: (object, old) => {
        recordOld(old);
        return object;
      },
      validate: (_object, old) => {
        recordOld(old);
        return [];
      },
    });
    registry.create(web());
    registry.update(web(2));
    registry.update(web(3));
    expect(oldVersions, 'resourceVersion of old in admit, validate, admit ...').toEqual([
      'none',
      'none',
      '2',
      '2',
      '3',
      '3',
    ]);
  });

  it('lets validate reject a change to an immutable field', () => {
    const registry = createRegistry({
      ...deployments,
      validate: ({ spec }, old) =>
        old && JSON.stringify(spec) !== JSON.stringify(old.spec) ? [invalidField('spec')] : [],
    });
    const created = registry.create(web());
    const error = catchApiError(() => registry.update(web(2)), 'update of an immutable field');
    expect(summarizeError(error)).toMatchObject({ code: 422, subject: 'Deployment apps web' });
    expect(registry.get('default', 'web'), 'What is stored').toEqual(created);
  });

  it("doesn't count defaulted fields as a change", () => {
    const registry = createRegistry({
      ...deployments,
      default: (object) => ({ ...object, spec: { replicas: 1, ...(object.spec as object) } }),
    });
    registry.create(named('web'));
    const updated = registry.update({ ...named('web'), spec: {} });
    expect(updated.metadata).toMatchObject({ generation: 1, resourceVersion: '2' });
  });

  it("doesn't modify its argument", () => {
    const { registry } = createRegistryWithWeb();
    const sent = { ...web(2), status: {} };
    expect(copyBack([registry, 'update'], sent).args).toEqual([sent]);
  });
}
