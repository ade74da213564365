import { addresses, podGateway, pods } from './network.ts';
import type { Call } from './possible-ends.ts';
import { externalIP, found } from './services.ts';

/** Connections, and all ways in which some of them must end. */
export interface KnownCall extends Call {
  readonly about: string;
  readonly ends: readonly string[];
}

const { web, empty, here, elsewhere, inside, sticky } = found;
const clusterIP = (service: { clusterIP: string }) => ({ to: service.clusterIP, port: 80 });
const nodePort = (service: { nodePort: number }) => ({
  to: addresses.node,
  port: service.nodePort,
});

/** Every Pod answers, and has seen this address. */
const allSaw = (address: string) => pods.map((pod) => `${pod} saw ${address}`);

export const calls: readonly KnownCall[] = [
  {
    about: 'a client outside, to a cluster IP: any Pod, which sees the node',
    from: 'client',
    ...clusterIP(web),
    times: 1000,
    ends: allSaw(podGateway),
  },
  {
    about:
      'a Pod, to a cluster IP: it is seen itself, but where it comes back to itself, it sees the node',
    from: 'pod-1',
    ...clusterIP(web),
    times: 300,
    ends: [`pod-1 saw ${podGateway}`, 'pod-2 saw 10.244.0.1', 'pod-3 saw 10.244.0.1'],
  },
  {
    about: 'the node itself, to a cluster IP',
    from: 'node',
    ...clusterIP(web),
    times: 60,
    ends: allSaw(podGateway),
  },
  {
    about: 'a client outside, to a node port',
    from: 'client',
    ...nodePort(web),
    times: 60,
    ends: allSaw(podGateway),
  },
  {
    about: 'a client outside, to an external address',
    from: 'client',
    to: externalIP,
    port: 80,
    times: 60,
    ends: allSaw(podGateway),
  },
  {
    about: 'the node itself, to its own node port',
    from: 'node',
    ...nodePort(web),
    times: 60,
    ends: allSaw(podGateway),
  },
  {
    about: 'a client outside, to a cluster IP without endpoints',
    from: 'client',
    ...clusterIP(empty),
    times: 10,
    ends: ['refused'],
  },
  {
    about: 'a Pod, to a cluster IP without endpoints',
    from: 'pod-1',
    ...clusterIP(empty),
    times: 10,
    ends: ['refused'],
  },
  {
    about: 'the node itself, to a cluster IP without endpoints',
    from: 'node',
    ...clusterIP(empty),
    times: 10,
    ends: ['refused'],
  },
  {
    about: 'a client outside, to a node port without endpoints',
    from: 'client',
    ...nodePort(empty),
    times: 10,
    ends: ['refused'],
  },
  {
    about: 'external policy Local: a client outside comes to the Pod here, and is seen itself',
    from: 'client',
    ...nodePort(here),
    times: 20,
    ends: ['pod-1 saw 192.0.2.2'],
  },
  {
    about: 'external policy Local: a Pod comes to all, as with the cluster IP',
    from: 'pod-3',
    ...nodePort(here),
    times: 60,
    ends: ['pod-1 saw 10.244.0.3', 'pod-2 saw 10.244.0.3'],
  },
  {
    about: 'external policy Local, no Pod here: a client outside hears nothing',
    from: 'client',
    ...nodePort(elsewhere),
    times: 1,
    ends: ['silence'],
  },
  {
    about: 'external policy Local, no Pod here: the cluster IP works',
    from: 'client',
    ...clusterIP(elsewhere),
    times: 10,
    ends: [`pod-2 saw ${podGateway}`],
  },
  {
    about: 'external policy Local: the node itself comes to all',
    from: 'node',
    ...nodePort(here),
    times: 60,
    ends: [`pod-1 saw ${podGateway}`, `pod-2 saw ${podGateway}`],
  },
  {
    about: 'internal policy Local, no Pod here: a Pod hears nothing',
    from: 'pod-1',
    ...clusterIP(inside),
    times: 1,
    ends: ['silence'],
  },
  {
    about: 'internal policy Local, no Pod here: the node itself hears nothing',
    from: 'node',
    ...clusterIP(inside),
    times: 1,
    ends: ['silence'],
  },
  {
    about: 'internal policy Local, no Pod here: the node port works',
    from: 'client',
    ...nodePort(inside),
    times: 10,
    ends: [`pod-2 saw ${podGateway}`],
  },
  {
    about: 'session affinity: a client outside',
    from: 'client',
    ...clusterIP(sticky),
    times: 30,
    ends: allSaw(podGateway),
  },
  {
    about: 'session affinity: a Pod, to a node port',
    from: 'pod-2',
    ...nodePort(sticky),
    times: 30,
    ends: allSaw(podGateway),
  },
];
