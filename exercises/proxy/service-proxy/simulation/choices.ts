import { type Choice, createChoice, msg, nextAfter, t } from '#simulation';
import { type Cluster, clusterChanges } from './cluster/cluster.ts';
import { availableSenders, createRoute, type Route, type Sender } from './cluster/connection.ts';

/** The number of connections in a burst. */
export const burstSize = 30;

/** The state that determines which choices are available. */
export interface ChoiceState {
  readonly route: Route;
  readonly cluster: Cluster;
  readonly isProxyRunning: boolean;
  readonly showsIpvs: boolean;
}

/**
 * Returns the user's choices: first for the connection, then for kube-proxy, then for the cluster.
 */
export function getChoices({ route, cluster, isProxyRunning, showsIpvs }: ChoiceState): Choice[] {
  const isNodePort = withOtherDestination(route).destination === 'node-port';
  return [
    { id: 'sender', label: t(senderLabels[withNextSender(route, cluster).sender]) },
    createChoice(
      'destination',
      isNodePort ? t('connect to the node port') : t('connect to the cluster IP'),
      route.sender === 'outside' && t('There is no route to a cluster IP from outside.'),
    ),
    { id: 'crowd', label: t('open {count} connections like this', { count: burstSize }) },
    { id: 'ipvs', label: showsIpvs ? t('show only iptables') : t('compare with IPVS') },
    { id: 'proxy', label: isProxyRunning ? t('stop kube-proxy') : t('restart kube-proxy') },
    ...clusterChanges(cluster).map(({ cluster: _, sentence, ...choice }) => choice),
  ];
}

const senderLabels: Readonly<Record<Sender, string>> = {
  shop: msg('connect from the Pod shop'),
  a: msg("connect from web's own Pod a"),
  node: msg('connect from the node itself'),
  outside: msg('connect from outside the cluster'),
};

/** Returns the same route from the next client. */
export function withNextSender({ sender, destination }: Route, { pods }: Cluster): Route {
  return createRoute(nextAfter(availableSenders(pods), sender), destination);
}

/** Returns the same route to the Service's other address. */
export function withOtherDestination({ sender, destination }: Route): Route {
  return { sender, destination: destination === 'cluster-ip' ? 'node-port' : 'cluster-ip' };
}
