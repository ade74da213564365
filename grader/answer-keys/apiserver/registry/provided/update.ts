import type { Stored, Unstructured } from 'course/kit';
import { expect, it } from 'vitest';
import { callAll, copyBack } from '#suite';
import { catchApiError, deployments, named, web, webKey } from '../fixtures.ts';
import { clock, holdWeb, others, registryOf, shapeOf, wrong } from '../groups/set-up.ts';

/** What an update takes from what was sent. */
export function updatedObjects(): void {
  it('keeps what only the server may say', () => {
    const { registry } = holdWeb();
    others(webKey, (object) => ({ ...object, status: { ready: 1 } }))();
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

  it('generation counts what is wanted, not labels and not status', () => {
    const { registry } = holdWeb();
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

  it('a change that a hook makes counts as well', () => {
    let extra = 1;
    const hooked = registryOf({
      ...deployments,
      admit: (object) => ({ ...object, spec: { extra: extra++ } }),
    });
    hooked.create(web());
    expect(hooked.update(web()).metadata.generation).toBe(2);
  });

  it('old is absent for a create, and what is stored for an update', () => {
    const olds: unknown[] = [];
    const note = (old?: Stored<Unstructured>) => olds.push(old?.metadata.resourceVersion ?? 'none');
    const registry = registryOf({
      ...deployments,
      admit: (object, old) => {
        note(old);
        return object;
      },
      validate: (_object, old) => {
        note(old);
        return [];
      },
    });
    registry.create(web());
    registry.update(web(2));
    registry.update(web(3));
    expect(olds, 'resourceVersion of old in admit, validate, admit ...').toEqual([
      'none',
      'none',
      '2',
      '2',
      '3',
      '3',
    ]);
  });

  it('a field that must not change is refused at update, with old at hand', () => {
    const registry = registryOf({
      ...deployments,
      validate: ({ spec }, old) =>
        old && JSON.stringify(spec) !== JSON.stringify(old.spec) ? [wrong('spec')] : [],
    });
    const created = registry.create(web());
    const error = catchApiError(() => registry.update(web(2)), 'update of an immutable field');
    expect(shapeOf(error)).toMatchObject({ code: 422, subject: 'Deployment apps web' });
    expect(registry.get('default', 'web'), 'What is stored').toEqual(created);
  });

  it('what default fills in is no change', () => {
    const registry = registryOf({
      ...deployments,
      default: (object) => ({ ...object, spec: { replicas: 1, ...(object.spec as object) } }),
    });
    registry.create(named('web'));
    const updated = registry.update({ ...named('web'), spec: {} });
    expect(updated.metadata).toMatchObject({ generation: 1, resourceVersion: '2' });
  });

  it('the argument is not changed', () => {
    const { registry } = holdWeb();
    const sent = { ...web(2), status: {} };
    expect(copyBack([registry, 'update'], sent).args).toEqual([sent]);
  });
}
