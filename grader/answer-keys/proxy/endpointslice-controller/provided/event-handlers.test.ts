import { describe, expect, it } from 'vitest';
import { ControllerHarness, type HarnessOptions } from '../harness.ts';
import { pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';

const createHarness = (options: HarnessOptions = {}) =>
  new ControllerHarness(EndpointSliceController, { services: [web()], ...options });

describe('event handlers', () => {
  const createWatchingHarness = () => {
    const namedService = (name: string, spec: object, namespace = 'default') =>
      web(spec, { name, uid: `u-${name}`, namespace });
    const { selector: _, ...spec } = web().spec ?? {};
    const harness = createHarness({
      services: [
        web(),
        namedService('db', { selector: { app: 'db' } }),
        namedService('other', {}, 'other'),
        namedService('ext', { type: 'ExternalName' }),
        { metadata: namedService('bare', {}).metadata, spec },
        namedService('all', { selector: {} }),
      ],
      pods: [pod('a')],
      deliversAllEvents: true,
    });
    harness.drainQueue();
    return harness;
  };

  it('enqueue the Services that select a new Pod', () => {
    const harness = createWatchingHarness();
    harness.cluster.server.place('pods', pod('b'));
    expect(harness.drainQueue()).toEqual(['default/web']);
  });

  it('enqueue the Services of a deleted Pod, even if the delete event was missed', () => {
    const harness = createWatchingHarness();
    harness.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    expect(harness.drainQueue()).toEqual(['default/web']);
    const missed = createWatchingHarness();
    missed.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    missed.cluster.informer('pods').relist();
    expect(missed.drainQueue(), 'a Tombstone').toEqual(['default/web']);
  });

  it('enqueue the Services of a Pod that becomes unready', () => {
    const harness = createWatchingHarness();
    harness.cluster.server.place('pods', pod('a', { ready: 'False' }));
    expect(harness.drainQueue()).toEqual(['default/web']);
  });

  it("enqueue the old and new Services when a Pod's labels change", () => {
    const harness = createWatchingHarness();
    harness.cluster.server.place('pods', pod('a', { labels: { app: 'db' } }));
    expect(harness.drainQueue()).toEqual(['default/db', 'default/web']);
  });

  it('enqueue a Service that is added, updated or deleted', () => {
    const harness = createWatchingHarness();
    const { server } = harness.cluster;
    server.place('services', web({ type: 'ExternalName' }, { name: 'x', uid: 'u-x' }));
    expect(harness.drainQueue()).toEqual(['default/x']);
    server.place('services', web({}, { name: 'x', uid: 'u-x' }));
    expect(harness.drainQueue()).toEqual(['default/x']);
    server.delete('services', 'default', 'x');
    expect(harness.drainQueue()).toEqual(['default/x']);
    server.delete('services', 'default', 'db');
    harness.cluster.informer('services').relist();
    expect(harness.drainQueue()).toContain('default/db');
  });

  it('enqueue the Service when one of its slices changes, and ignore unmanaged slices', () => {
    const harness = createWatchingHarness();
    const { server } = harness.cluster;
    for (const name of ['s', 't']) server.place('endpointslices', slice(name, 'a'));
    expect(harness.drainQueue()).toEqual(['default/web']);
    expect(harness.expectationLog, 'an added slice counts as an observed creation').toContain(
      'observes default/web after 0 writes',
    );
    const other = { ...webLabels, 'kubernetes.io/service-name': 'db' };
    server.place('endpointslices', slice('s', 'a', { labels: other }));
    expect(harness.drainQueue()).toEqual(['default/db', 'default/web']);
    server.delete('endpointslices', 'default', 's');
    expect(harness.drainQueue()).toEqual(['default/db']);
    server.delete('endpointslices', 'default', 't');
    harness.cluster.informer('endpointslices').relist();
    expect(harness.drainQueue()).toEqual(['default/web']);
    const count = harness.expectationLog.length;
    for (const letters of ['a', 'b'])
      server.place('endpointslices', slice('foreign', letters, { labels: {} }));
    harness.cluster.deliver();
    server.place('endpointslices', slice('foreign', 'c', { labels: {} }));
    harness.cluster.deliver();
    server.delete('endpointslices', 'default', 'foreign');
    expect(harness.drainQueue()).toEqual([]);
    expect(harness.expectationLog.length).toBe(count);
  });

  it('enqueue nothing when a relist returns unchanged Pods', () => {
    const harness = createWatchingHarness();
    harness.cluster.informer('pods').relist();
    expect(harness.drainQueue()).toEqual([]);
  });
});
