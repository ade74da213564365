import { ApiError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';
import { type Beginning, World } from '../world.ts';

const refusal = (code: number) => new ApiError({ code, reason: 'Refused', message: 'no' });
const world = (beginning: Beginning = {}) =>
  new World(EndpointSliceController, { services: [web()], ...beginning });

describe('Writing', () => {
  it('creates, then updates, then deletes', () => {
    const slices = [
      slice('old', 'a', { owner: 'u-old' }),
      slice('s', 'ab', { labels: { ...webLabels, team: 'x' } }),
    ];
    const pods = [pod('a'), pod('b'), pod('c', { port: 9090 })];
    expect(world({ slices, pods }).sync()).toEqual([
      'create a slice with c on port 9090',
      'update s with a, b',
      'delete old',
    ]);
  });

  it('a slice that is gone already is deleted enough', () => {
    const slices = [slice('s', 'a', { owner: 'u-old' }), slice('t', 'a', { owner: 'u-old' })];
    const w = world({ slices, pods: [pod('a')] });
    w.cluster.fail({ verb: 'delete', resource: 'endpointslices', nth: 1, error: refusal(404) });
    expect(w.sync().map((line) => line.replace(/ [st]\b/, ''))).toEqual([
      'create a slice with a',
      'delete, rejected with 404',
      'delete',
    ]);
  });

  it('any other refusal goes through, and nothing more is written', () => {
    const plans = [
      ['create', ['create a slice with c on port 9090, rejected with 500', 'throws 500']],
      [
        'update',
        [
          'create a slice with c on port 9090',
          'update s with a, b (not ready), rejected with 500',
          'throws 500',
        ],
      ],
      [
        'delete',
        [
          'create a slice with c on port 9090',
          'update s with a, b (not ready)',
          'delete old, rejected with 500',
          'throws 500',
        ],
      ],
    ] as const;
    for (const [verb, lines] of plans) {
      const slices = [slice('old', 'a', { owner: 'u-old' }), slice('s', 'ab')];
      const pods = [pod('a'), pod('b', { ready: 'False' }), pod('c', { port: 9090 })];
      const w = world({ slices, pods });
      w.cluster.fail({ verb, resource: 'endpointslices', error: refusal(500) });
      expect(w.sync()).toEqual(lines);
    }
  });

  it('an update from an old cache is refused', () => {
    const w = world({ slices: [slice('s', 'a')], pods: [pod('b')] });
    const { server } = w.cluster;
    const stored = server.get('endpointslices', 'default', 's');
    server.update('endpointslices', { ...stored, endpoints: [] });
    expect(w.sync(), 'the slice keeps its resourceVersion: 409').toEqual([
      'update s with b, rejected with 409',
      'throws 409',
    ]);
  });

  it('expects what it creates, before it does', () => {
    const w = world({ pods: [pod('a'), pod('b', { port: 9090 })] });
    w.sync();
    expect(w.expected).toEqual(['expects 2 after 0 writes']);
  });

  it('expects nothing where nothing is created', () => {
    const w = world({ slices: [slice('s', 'ab')], pods: [pod('a')] });
    w.expected.splice(0);
    w.sync();
    expect(w.expected).toEqual([]);
  });

  it('does nothing until it has seen what it created', () => {
    const w = world({ pods: [pod('a')] });
    w.sync();
    expect(w.sync(), 'the cache is behind').toEqual([]);
    w.cluster.server.place('pods', pod('b'));
    w.cluster.deliver('pods');
    expect(w.sync(), 'still').toEqual([]);
    expect(w.step(), 'now it is there').toEqual([
      expect.stringMatching(/^update web-\S+ with a, b$/),
    ]);
  });

  it('does not wait for what was refused or never tried', () => {
    const ports = [pod('a'), pod('b', { port: 9090 }), pod('c', { port: 7070 })];
    const w = world({ pods: ports });
    w.cluster.fail({ verb: 'create', resource: 'endpointslices', nth: 2, error: refusal(500) });
    expect(w.sync()).toHaveLength(3);
    expect(
      w.expected.map((each) => each.replace(/ after.*/, '')),
      'one was created, two were not',
    ).toEqual(['expects 3', 'observes default/web', 'observes default/web']);
    w.cluster.heal();
    expect(w.step(), 'then it goes on').toHaveLength(2);
    expect(w.shown()).toEqual(['7070 c', '8080 a', '9090 b']);
  });

  it('for a Service that is being deleted nothing is created', () => {
    const leaving = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x'] };
    const slices = [slice('s', 'ab'), slice('old', 'a', { owner: 'u-old' })];
    const pods = [pod('a'), pod('c', { port: 9090 })];
    const w = world({ services: [web({}, leaving)], slices, pods });
    w.expected.splice(0);
    expect(w.sync()).toEqual(['update s with a', 'delete old']);
    expect(w.expected, 'nothing is expected').toEqual([]);
  });
});
