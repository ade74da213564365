import { ApiError, type Event } from 'course/kit';
import { describe, expect, it } from 'vitest';
import { SmallCluster } from '../../../exercises/small-cluster/small-cluster.ts';
import { ClusterEvents } from './event-recorder.ts';

function tellIn(cluster: SmallCluster) {
  const recorder = new ClusterEvents('kubelet', cluster.server, cluster.clock);
  const pod = cluster.server.create('pods', { metadata: { name: 'web' } });
  return (message: string) => recorder.event(pod, 'Warning', 'BackOff', message);
}

const countsOf = ({ server }: SmallCluster) =>
  server.list('events').items.map(({ message, count }: Event) => `${message} ${count}`);

describe('events', () => {
  it('say what happened to which object, when, and who says so', () => {
    const cluster = new SmallCluster();
    tellIn(cluster)('it waits');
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

  it('count what happens again', () => {
    const cluster = new SmallCluster();
    const tell = tellIn(cluster);
    for (const message of ['a', 'b', 'a']) {
      tell(message);
      cluster.clock.advance(1000);
    }
    expect(countsOf(cluster)).toEqual(['a 2', 'b 1']);
    const [{ firstTimestamp, lastTimestamp } = {} as Event] = cluster.server.list('events').items;
    expect([firstTimestamp, lastTimestamp]).toEqual([
      '2025-01-01T00:00:00Z',
      '2025-01-01T00:00:02Z',
    ]);
  });

  it('one that repeats itself without end is cut short', () => {
    const cluster = new SmallCluster();
    const tell = tellIn(cluster);
    for (let i = 0; i < 40; i++) tell('again');
    expect(countsOf(cluster)).toEqual(['again 25']);
    cluster.clock.advance(5 * 60 * 1000);
    tell('again');
    tell('again');
    expect(countsOf(cluster)).toEqual(['again 26']);
  });

  it('an Event that is gone is made anew, and a refusal does not stop who tells it', () => {
    const cluster = new SmallCluster();
    const tell = tellIn(cluster);
    tell('a');
    const [{ metadata }] = cluster.server.list('events').items as [Event];
    cluster.server.delete('events', 'default', metadata.name!);
    tell('a');
    tell('a');
    expect(countsOf(cluster)).toEqual(['a 1']);
    const refusing = {
      create: () => {
        throw new ApiError({ code: 403, reason: 'Forbidden', message: 'no' });
      },
    };
    const recorder = new ClusterEvents('x', refusing as never, cluster.clock);
    expect(() => recorder.event({}, 'Normal', 'Tested', 'a')).not.toThrow();
  });
});
