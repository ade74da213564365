import { ApiError, type EventRecorder, manualClock, type Pod, type Stored } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { type Relay, RelayClient } from '#kubernetes-logic';
import { SmallServer } from '../../../../libraries/small-cluster/store/small-server.ts';
import { DaemonPods } from './daemon-pods.ts';
import { FailedPodBackOff } from './failed-pod-back-off.ts';

const clock = manualClock();
const events: EventRecorder = { event: () => {} };
const part = { pinToNode: () => ({}) };
let server: SmallServer;
let pods: DaemonPods;

/** Fails any request to delete the Pod named `stubborn`. */
const relay: Relay = ({ verb, name }, execute) => {
  if (verb !== 'delete' || name !== 'stubborn') return execute();
  throw new ApiError({ code: 500, reason: 'InternalError', message: 'etcd is away' });
};

beforeEach(() => {
  server = new SmallServer(clock);
  const template = { spec: { containers: [] } };
  const set = server.create('daemonsets', {
    metadata: { name: 'agent' },
    spec: { selector: {}, template },
  });
  const client = new RelayClient(server, relay);
  pods = new DaemonPods({ client, clock, events, part }, new FailedPodBackOff(), set, 'agent-1');
});

it('continues after an API error and throws it from finish', () => {
  const [stubborn, gone, next] = ['stubborn', 'gone', 'next'].map((name) =>
    server.create('pods', { metadata: { name } }),
  ) as [Stored<Pod>, Stored<Pod>, Stored<Pod>];
  server.delete('pods', 'default', 'gone', { gracePeriodSeconds: 0 });
  pods.delete([stubborn, gone, next]);
  pods.create(['n1']);
  const names = server.list('pods').items.map(({ metadata }) => metadata.name);
  expect(names).toEqual(['stubborn', expect.stringMatching(/^agent-/)]);
  expect(() => pods.finish()).toThrow('etcd is away');
});
