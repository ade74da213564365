import { type Choice, nextAfter, offer } from '#simulation';
import { type Cluster, clusterChanges } from './cluster/cluster.ts';
import { type Call, callers, callOf, type Sender } from './cluster/connection.ts';

/** How many connections are opened at once. */
export const crowd = 30;

/** What the choices look at. */
export interface ReaderView {
  readonly call: Call;
  readonly cluster: Cluster;
  readonly isProxyRunning: boolean;
}

/** What the reader may do: about the call, about kube-proxy, about the cluster. */
export function readerChoices({ call, cluster, isProxyRunning }: ReaderView): Choice[] {
  const isPort = otherDestination(call).destination === 'node-port';
  return [
    { id: 'sender', label: senderLabels[otherSender(call, cluster).sender] },
    offer(
      'destination',
      `connect to the ${isPort ? 'node port' : 'cluster IP'}`,
      call.sender === 'outside' && 'There is no route to a cluster IP from outside.',
    ),
    { id: 'crowd', label: `open ${crowd} connections like this` },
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

/** The same call by whoever is next. */
export function otherSender({ sender, destination }: Call, { pods }: Cluster): Call {
  return callOf(nextAfter(callers(pods), sender), destination);
}

/** The same call by the other address. */
export function otherDestination({ sender, destination }: Call): Call {
  return { sender, destination: destination === 'cluster-ip' ? 'node-port' : 'cluster-ip' };
}
