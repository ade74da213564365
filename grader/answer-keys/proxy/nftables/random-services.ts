import {
  type Destination,
  type Endpoint,
  type ProxyState,
  proxiedPorts,
  type Random,
  seededRandom,
} from 'course/kit';
import { renderKey } from '#nftables';
import {
  type App,
  type AppPort,
  dnsTcp,
  dnsUdp,
  draining,
  http,
  metrics,
  pod,
  ready,
  starting,
  toState,
} from './objects.ts';

/**
 * Returns successive states of a cluster with up to `size` Services, which may be 200 at most. Cluster
 * IPs are in 10.96.0.0/24, external IPs in 192.0.2.0/24, and Pods from 10.244.0.2 to 10.244.0.7.
 */
export function randomStates(seed: number, count: number, size = 4): ProxyState[] {
  const random = seededRandom(seed);
  // Each slot has its own addresses, which pass from one Service to the next.
  let slots = Array.from({ length: size }, (_, slot): App | undefined => randomApp(random, slot));
  return Array.from({ length: count }, () => {
    const apps = slots.filter((app) => app !== undefined);
    slots = slots.map((app, slot) =>
      app ? changeApp(random, app, slot) : randomApp(random, slot),
    );
    return toState(random.intn(2) === 0 ? apps : apps.toReversed());
  });
}

/** Returns every destination in these states, followed by some that differ from them in one field. */
export function listProbes(...states: readonly ProxyState[]): Destination[] {
  const served = states.flatMap(proxiedPorts).flatMap((port) => port.destinations);
  const nearMisses = served.flatMap((each): Destination[] => [
    { ...each, port: each.port + 1 },
    { ...each, protocol: each.protocol === 'tcp' ? 'udp' : 'tcp' },
    { ...each, ip: '198.51.100.1' },
  ]);
  return [...new Map([...served, ...nearMisses].map((each) => [renderKey(each), each])).values()];
}

function changeApp(random: Random, app: App, slot: number): App | undefined {
  const other = randomApp(random, slot);
  return pick(random, [
    app,
    app,
    app,
    { ...app, pods: other.pods },
    { ...app, ports: other.ports },
    { ...other, name: app.name },
    other,
    undefined,
  ]);
}

function randomApp(random: Random, slot: number): App {
  return {
    name: `${pick(random, ['default', 'shop'])}/${pick(random, ['web', 'api'])}-${slot}`,
    clusterIP: `10.96.0.${slot + 20}`,
    ...(random.intn(3) === 0 && { externalIPs: [`192.0.2.${slot + 20}`] }),
    ports: pick<AppPort[]>(random, [
      [http],
      [{ ...http, name: '' }],
      [{ ...http, protocol: 'UDP' }],
      [http, metrics],
      [dnsUdp, dnsTcp],
    ]),
    pods: randomPods(random),
  };
}

function randomPods(random: Random): Endpoint[] {
  const first = 2 + random.intn(3);
  return Array.from({ length: random.intn(5) }, (_, i) =>
    pod(first + i, pick(random, [ready, ready, ready, starting, draining])),
  );
}

function pick<T>(random: Random, items: readonly T[]): T {
  return items[random.intn(items.length)]!;
}
