import { ApiError } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { ControllerHarness, type HarnessOptions } from '../harness.ts';
import { pod, slice, web, webLabels } from '../objects.ts';
import { EndpointSliceController } from '../reference.ts';

const apiError = (code: number) => new ApiError({ code, reason: 'Refused', message: 'no' });
const createHarness = (options: HarnessOptions = {}) =>
  new ControllerHarness(EndpointSliceController, { services: [web()], ...options });

describe('sync: writing slices', () => {
  it('creates, then updates, then deletes', () => {
    const slices = [
      slice('old', 'a', { owner: 'u-old' }),
      slice('s', 'ab', { labels: { ...webLabels, team: 'x' } }),
    ];
    const pods = [pod('a'), pod('b'), pod('c', { port: 9090 })];
    expect(createHarness({ slices, pods }).sync()).toEqual([
      'create a slice with c on port 9090',
      'update s with a, b',
      'delete old',
    ]);
  });

  it('ignores a 404 when deleting a slice', () => {
    const slices = [slice('s', 'a', { owner: 'u-old' }), slice('t', 'a', { owner: 'u-old' })];
    const harness = createHarness({ slices, pods: [pod('a')] });
    harness.cluster.fail({
      verb: 'delete',
      resource: 'endpointslices',
      nth: 1,
      error: apiError(404),
    });
    expect(harness.sync().map((line) => line.replace(/ [st]\b/, ''))).toEqual([
      'create a slice with a',
      'delete, rejected with 404',
      'delete',
    ]);
  });

  it('rethrows any other API error and stops writing', () => {
    const cases = [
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
    for (const [verb, lines] of cases) {
      const slices = [slice('old', 'a', { owner: 'u-old' }), slice('s', 'ab')];
      const pods = [pod('a'), pod('b', { ready: 'False' }), pod('c', { port: 9090 })];
      const harness = createHarness({ slices, pods });
      harness.cluster.fail({ verb, resource: 'endpointslices', error: apiError(500) });
      expect(harness.sync()).toEqual(lines);
    }
  });

  it('throws a conflict when updating from a stale cache', () => {
    const harness = createHarness({ slices: [slice('s', 'a')], pods: [pod('b')] });
    const { server } = harness.cluster;
    const stored = server.get('endpointslices', 'default', 's');
    server.update('endpointslices', { ...stored, endpoints: [] });
    expect(harness.sync(), 'the slice keeps its resourceVersion: 409').toEqual([
      'update s with b, rejected with 409',
      'throws 409',
    ]);
  });

  it('sets expectations before creating slices', () => {
    const harness = createHarness({ pods: [pod('a'), pod('b', { port: 9090 })] });
    harness.sync();
    expect(harness.expectationLog).toEqual(['expects 2 after 0 writes']);
  });

  it('sets no expectations when it creates nothing', () => {
    const harness = createHarness({ slices: [slice('s', 'ab')], pods: [pod('a')] });
    harness.expectationLog.splice(0);
    harness.sync();
    expect(harness.expectationLog).toEqual([]);
  });

  it('writes nothing until it has observed the slices it created', () => {
    const harness = createHarness({ pods: [pod('a')] });
    harness.sync();
    expect(harness.sync(), 'the cache is behind').toEqual([]);
    harness.cluster.server.place('pods', pod('b'));
    harness.cluster.deliver('pods');
    expect(harness.sync(), 'the slice cache is still behind').toEqual([]);
    expect(harness.deliverAndSync(), 'the cache has caught up').toEqual([
      expect.stringMatching(/^update web-\S+ with a, b$/),
    ]);
  });

  it("doesn't wait for creations that were rejected or never attempted", () => {
    const ports = [pod('a'), pod('b', { port: 9090 }), pod('c', { port: 7070 })];
    const harness = createHarness({ pods: ports });
    harness.cluster.fail({
      verb: 'create',
      resource: 'endpointslices',
      nth: 2,
      error: apiError(500),
    });
    expect(harness.sync()).toHaveLength(3);
    expect(
      harness.expectationLog.map((each) => each.replace(/ after.*/, '')),
      'one was created, two were not',
    ).toEqual(['expects 3', 'observes default/web', 'observes default/web']);
    harness.cluster.heal();
    expect(harness.deliverAndSync(), 'the next sync creates the rest').toHaveLength(2);
    expect(harness.summarizeSlices()).toEqual(['7070 c', '8080 a', '9090 b']);
  });

  it('creates no slices for a Service that is being deleted', () => {
    const terminatingMetadata = { deletionTimestamp: '2025-01-01T00:00:00Z', finalizers: ['x'] };
    const slices = [slice('s', 'ab'), slice('old', 'a', { owner: 'u-old' })];
    const pods = [pod('a'), pod('c', { port: 9090 })];
    const harness = createHarness({ services: [web({}, terminatingMetadata)], slices, pods });
    harness.expectationLog.splice(0);
    expect(harness.sync()).toEqual(['update s with a', 'delete old']);
    expect(harness.expectationLog, 'nothing is expected').toEqual([]);
  });
});
