import { ApiError, type Event } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { SmallCluster } from '../../../libraries/small-cluster/small-cluster.ts';
import { ClusterEventRecorder } from './event-recorder.ts';

function createPodRecorder(cluster: SmallCluster) {
  const recorder = new ClusterEventRecorder('kubelet', cluster.server, cluster.clock);
  const pod = cluster.server.create('pods', { metadata: { name: 'web' } });
  return (message: string) => recorder.event(pod, 'Warning', 'BackOff', message);
}

const listCounts = ({ server }: SmallCluster) =>
  server.list('events').items.map(({ message, count }: Event) => `${message} ${count}`);

describe('ClusterEventRecorder', () => {
  it('records the object, message, time and source of an event', () => {
    const cluster = new SmallCluster();
    createPodRecorder(cluster)('it waits');
    const [event] = cluster.server.list('events').items;
    expect(event).toMatchObject({
      metadata: { namespace: 'default', name: expect.stringMatching(/^web\.[0-9a-f]+$/) },
      involvedObject: { kind: 'Pod', apiVersion: 'v1', name: 'web', uid: 'uid-1' },
      type: 'Warning',
      reason: 'BackOff',
      message: 'it waits',
      count: 1,
      firstTimestamp: '2025-01-01T00:00:00Z',
      source: { component: 'kubelet' },
    });
  });

  it('counts repeated events', () => {
    const cluster = new SmallCluster();
    const record = createPodRecorder(cluster);
    for (const message of ['a', 'b', 'a']) {
      record(message);
      cluster.clock.advance(1000);
    }
    expect(listCounts(cluster)).toEqual(['a 2', 'b 1']);
    const [{ firstTimestamp, lastTimestamp } = {} as Event] = cluster.server.list('events').items;
    expect([firstTimestamp, lastTimestamp]).toEqual([
      '2025-01-01T00:00:00Z',
      '2025-01-01T00:00:02Z',
    ]);
  });

  it('rate-limits an event that keeps repeating', () => {
    const cluster = new SmallCluster();
    const record = createPodRecorder(cluster);
    for (let i = 0; i < 40; i++) record('again');
    expect(listCounts(cluster)).toEqual(['again 25']);
    cluster.clock.advance(5 * 60 * 1000);
    record('again');
    record('again');
    expect(listCounts(cluster)).toEqual(['again 26']);
  });

  it("recreates a deleted Event and doesn't throw when a write is rejected", () => {
    const cluster = new SmallCluster();
    const record = createPodRecorder(cluster);
    record('a');
    const [{ metadata }] = cluster.server.list('events').items as [Event];
    cluster.server.delete('events', 'default', metadata.name!);
    record('a');
    record('a');
    expect(listCounts(cluster)).toEqual(['a 1']);
    const rejectingClient = {
      create: () => {
        throw new ApiError({ code: 403, reason: 'Forbidden', message: 'no' });
      },
    };
    const recorder = new ClusterEventRecorder('x', rejectingClient as never, cluster.clock);
    expect(() => recorder.event({}, 'Normal', 'Tested', 'a')).not.toThrow();
  });
});
