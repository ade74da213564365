import { type Choice, createChoice, nextAfter } from '#simulation';
import { type Cluster, clusterChanges } from './cluster/cluster.ts';
import { availableSenders, createRoute, type Route, type Sender } from './cluster/connection.ts';

/** The number of connections in a burst. */
export const burstSize = 30;

/** The state that determines which choices are available. */
export interface ChoiceState {
  readonly route: Route;
  readonly cluster: Cluster;
  readonly isProxyRunning: boolean;
}

/**
 * Returns the user's choices: first for the connection, then for kube-proxy, then for the cluster.
 */
export function getChoices({ route, cluster, isProxyRunning }: ChoiceState): Choice[] {
  const isNodePort = withOtherDestination(route).destination === 'node-port';
  return [
    { id: 'sender', label: senderLabels[withNextSender(route, cluster).sender] },
    createChoice(
      'destination',
      `connect to the ${isNodePort ? 'node port' : 'cluster IP'}`,
      route.sender === 'outside' && 'There is no route to a cluster IP from outside.',
    ),
    { id: 'crowd', label: `open ${burstSize} connections like this` },
    { id: 'proxy', label: isProxyRunning ? 'stop kube-proxy' : 'restart kube-proxy' },
    ...clusterChanges(cluster).map(({ id, label }) => ({ id, label })),
  ];
}

const senderLabels: Readonly<Record<Sender, string>> = {
  shop: 'connect from the Pod shop',
  a: "connect from web's own Pod a",
  node: 'connect from the node itself',
  outside: 'connect from outside the cluster',
};

/** Returns the same route from the next client. */
export function withNextSender({ sender, destination }: Route, { pods }: Cluster): Route {
  return createRoute(nextAfter(availableSenders(pods), sender), destination);
}

/** Returns the same route to the Service's other address. */
export function withOtherDestination({ sender, destination }: Route): Route {
  return { sender, destination: destination === 'cluster-ip' ? 'node-port' : 'cluster-ip' };
}
