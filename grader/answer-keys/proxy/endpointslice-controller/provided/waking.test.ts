import { describe, expect, it } from 'vitest';
import { pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';
import { type Beginning, World } from '../world.ts';

const world = (beginning: Beginning = {}) =>
  new World(EndpointSliceController, { services: [web()], ...beginning });

describe('Waking up', () => {
  const hearing = () => {
    const named = (name: string, spec: object, namespace = 'default') =>
      web(spec, { name, uid: `u-${name}`, namespace });
    const { selector: _, ...spec } = web().spec ?? {};
    const w = world({
      services: [
        web(),
        named('db', { selector: { app: 'db' } }),
        named('other', {}, 'other'),
        named('ext', { type: 'ExternalName' }),
        { metadata: named('bare', {}).metadata, spec },
        named('all', { selector: {} }),
      ],
      pods: [pod('a')],
      hears: true,
    });
    w.woken();
    return w;
  };

  it('a new Pod wakes the Services that select it', () => {
    const w = hearing();
    w.cluster.server.place('pods', pod('b'));
    expect(w.woken()).toEqual(['default/web']);
  });

  it('one that is gone as well, even if its end was missed', () => {
    const w = hearing();
    w.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    expect(w.woken()).toEqual(['default/web']);
    const missed = hearing();
    missed.cluster.server.delete('pods', 'default', 'a', { gracePeriodSeconds: 0 });
    missed.cluster.informer('pods').relist();
    expect(missed.woken(), 'a Tombstone').toEqual(['default/web']);
  });

  it('one that is not ready any more wakes its Services', () => {
    const w = hearing();
    w.cluster.server.place('pods', pod('a', { ready: 'False' }));
    expect(w.woken()).toEqual(['default/web']);
  });

  it('other labels wake the Services of before and of now', () => {
    const w = hearing();
    w.cluster.server.place('pods', pod('a', { labels: { app: 'db' } }));
    expect(w.woken()).toEqual(['default/db', 'default/web']);
  });

  it('a Service that is new, has changed or is gone is looked at', () => {
    const w = hearing();
    const { server } = w.cluster;
    server.place('services', web({ type: 'ExternalName' }, { name: 'x', uid: 'u-x' }));
    expect(w.woken()).toEqual(['default/x']);
    server.place('services', web({}, { name: 'x', uid: 'u-x' }));
    expect(w.woken()).toEqual(['default/x']);
    server.delete('services', 'default', 'x');
    expect(w.woken()).toEqual(['default/x']);
    server.delete('services', 'default', 'db');
    w.cluster.informer('services').relist();
    expect(w.woken()).toContain('default/db');
  });

  it('a slice of ours that somebody touches is looked at, others are not', () => {
    const w = hearing();
    const { server } = w.cluster;
    for (const name of ['s', 't']) server.place('endpointslices', slice(name, 'a'));
    expect(w.woken()).toEqual(['default/web']);
    expect(w.expected, 'a slice that arrives is a creation seen').toContain(
      'observes default/web after 0 writes',
    );
    const other = { ...webLabels, 'kubernetes.io/service-name': 'db' };
    server.place('endpointslices', slice('s', 'a', { labels: other }));
    expect(w.woken()).toEqual(['default/db', 'default/web']);
    server.delete('endpointslices', 'default', 's');
    expect(w.woken()).toEqual(['default/db']);
    server.delete('endpointslices', 'default', 't');
    w.cluster.informer('endpointslices').relist();
    expect(w.woken()).toEqual(['default/web']);
    const count = w.expected.length;
    for (const letters of ['a', 'b'])
      server.place('endpointslices', slice('foreign', letters, { labels: {} }));
    w.cluster.deliver();
    server.place('endpointslices', slice('foreign', 'c', { labels: {} }));
    w.cluster.deliver();
    server.delete('endpointslices', 'default', 'foreign');
    expect(w.woken()).toEqual([]);
    expect(w.expected.length).toBe(count);
  });

  it('what a new list repeats is no change', () => {
    const w = hearing();
    w.cluster.informer('pods').relist();
    expect(w.woken()).toEqual([]);
  });
});
