import { addresses, podGateway, pods } from './network.ts';
import type { Call } from './possible-outcomes.ts';
import { externalIP, serviceAddresses } from './services.ts';

/** A batch of connections, along with every outcome that the packet tracer should allow. */
export interface CallCase extends Call {
  readonly title: string;
  readonly outcomes: readonly string[];
}

const { web, empty, here, elsewhere, inside, sticky } = serviceAddresses;
const clusterIP = (service: { clusterIP: string }) => ({ to: service.clusterIP, port: 80 });
const nodePort = (service: { nodePort: number }) => ({
  to: addresses.node,
  port: service.nodePort,
});

/** Returns one outcome per Pod, each reporting this source address. */
const allSaw = (address: string) => pods.map((pod) => `${pod} saw ${address}`);

export const calls: readonly CallCase[] = [
  {
    title: 'external client to a cluster IP: reaches any Pod, with the node as the source',
    from: 'client',
    ...clusterIP(web),
    times: 1000,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'Pod to a cluster IP: keeps its source IP, except for hairpin traffic',
    from: 'pod-1',
    ...clusterIP(web),
    times: 300,
    outcomes: [`pod-1 saw ${podGateway}`, 'pod-2 saw 10.244.0.1', 'pod-3 saw 10.244.0.1'],
  },
  {
    title: 'node to a cluster IP',
    from: 'node',
    ...clusterIP(web),
    times: 60,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'external client to a node port',
    from: 'client',
    ...nodePort(web),
    times: 60,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'external client to an external IP',
    from: 'client',
    to: externalIP,
    port: 80,
    times: 60,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'node to its own node port',
    from: 'node',
    ...nodePort(web),
    times: 60,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'external client to a cluster IP without endpoints',
    from: 'client',
    ...clusterIP(empty),
    times: 10,
    outcomes: ['refused'],
  },
  {
    title: 'Pod to a cluster IP without endpoints',
    from: 'pod-1',
    ...clusterIP(empty),
    times: 10,
    outcomes: ['refused'],
  },
  {
    title: 'node to a cluster IP without endpoints',
    from: 'node',
    ...clusterIP(empty),
    times: 10,
    outcomes: ['refused'],
  },
  {
    title: 'external client to a node port without endpoints',
    from: 'client',
    ...nodePort(empty),
    times: 10,
    outcomes: ['refused'],
  },
  {
    title:
      'external policy Local: an external client reaches the local Pod and keeps its source IP',
    from: 'client',
    ...nodePort(here),
    times: 20,
    outcomes: ['pod-1 saw 192.0.2.2'],
  },
  {
    title: 'external policy Local: a Pod reaches all endpoints, as with the cluster IP',
    from: 'pod-3',
    ...nodePort(here),
    times: 60,
    outcomes: ['pod-1 saw 10.244.0.3', 'pod-2 saw 10.244.0.3'],
  },
  {
    title: 'external policy Local, no local Pod: an external client times out',
    from: 'client',
    ...nodePort(elsewhere),
    times: 1,
    outcomes: ['silence'],
  },
  {
    title: 'external policy Local, no local Pod: the cluster IP works',
    from: 'client',
    ...clusterIP(elsewhere),
    times: 10,
    outcomes: [`pod-2 saw ${podGateway}`],
  },
  {
    title: 'external policy Local: the node reaches all endpoints',
    from: 'node',
    ...nodePort(here),
    times: 60,
    outcomes: [`pod-1 saw ${podGateway}`, `pod-2 saw ${podGateway}`],
  },
  {
    title: 'internal policy Local, no local Pod: a Pod times out',
    from: 'pod-1',
    ...clusterIP(inside),
    times: 1,
    outcomes: ['silence'],
  },
  {
    title: 'internal policy Local, no local Pod: the node times out',
    from: 'node',
    ...clusterIP(inside),
    times: 1,
    outcomes: ['silence'],
  },
  {
    title: 'internal policy Local, no local Pod: the node port works',
    from: 'client',
    ...nodePort(inside),
    times: 10,
    outcomes: [`pod-2 saw ${podGateway}`],
  },
  {
    title: 'session affinity: external client to a cluster IP',
    from: 'client',
    ...clusterIP(sticky),
    times: 30,
    outcomes: allSaw(podGateway),
  },
  {
    title: 'session affinity: Pod to a node port',
    from: 'pod-2',
    ...nodePort(sticky),
    times: 30,
    outcomes: allSaw(podGateway),
  },
];
