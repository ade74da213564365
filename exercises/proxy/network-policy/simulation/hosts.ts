import type { Connection, End } from '#exercise/proxy/network-policy';

/** A Pod or an external machine, and the one port that it listens on. */
export interface Host {
  readonly name: string;
  readonly end: End;
  readonly protocol: string;
  readonly port: number;
}

/** The label that holds every namespace's name. */
export const nameLabel = 'kubernetes.io/metadata.name';

function podHost(namespace: string, app: string, ip: string, port: number, protocol = 'TCP'): Host {
  const pod = { metadata: { name: app, namespace, labels: { app } } };
  const end = { ip, pod, namespaceLabels: { [nameLabel]: namespace } };
  return { name: `${namespace}/${app}`, end, protocol, port };
}

const web = podHost('shop', 'web', '10.244.1.7', 80);
const db = podHost('shop', 'db', '10.244.2.5', 5432);
const backup = podHost('ops', 'backup', '10.244.1.8', 80);
const chat = podHost('ops', 'chat', '10.244.2.6', 80);
const dns = podHost('kube-system', 'dns', '10.244.1.2', 53, 'UDP');
const internet: Host = { name: 'internet', end: { ip: '203.0.113.9' }, protocol: 'TCP', port: 443 };

export const hosts: readonly Host[] = [web, db, backup, chat, dns, internet];

/** A client and the server that it connects to. */
export type HostPair = readonly [from: Host, to: Host];

/** The connections that successive steps cycle through. */
export const samplePairs: readonly HostPair[] = [
  [internet, web],
  [web, dns],
  [web, db],
  [chat, db],
  [backup, db],
  [web, internet],
];

export function toConnection([from, to]: HostPair): Connection {
  return { from: from.end, to: to.end, protocol: to.protocol, port: to.port };
}
