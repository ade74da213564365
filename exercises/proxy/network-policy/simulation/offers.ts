import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicySpec } from 'course/kit';
import { nameLabel } from './hosts.ts';

/** A policy that the reader can add and delete. */
export interface Offer {
  readonly name: string;
  /** What it says, short enough for one line of the picture. */
  readonly says: string;
  readonly policy: NetworkPolicy;
}

const pods = (app: string) => ({ podSelector: { matchLabels: { app } } });
const namespace = (name: string) => ({ namespaceSelector: { matchLabels: { [nameLabel]: name } } });

function offer(name: string, says: string, spec: NetworkPolicySpec): Offer {
  return { name, says, policy: { metadata: { name, namespace: 'shop' }, spec } };
}

function intoDb(...from: NetworkPolicyPeer[]): NetworkPolicySpec {
  return { ...pods('db'), policyTypes: ['Ingress'], ingress: [{ from, ports: [{ port: 5432 }] }] };
}

export const offers: readonly Offer[] = [
  offer('db-from-web', 'db accepts connections from web', intoDb(pods('web'))),
  offer(
    'backup-and',
    'db accepts one peer: backup Pods in the ops namespace',
    intoDb({ ...namespace('ops'), ...pods('backup') }),
  ),
  offer(
    'backup-or',
    'db accepts two peers: the ops namespace, or backup Pods',
    intoDb(namespace('ops'), pods('backup')),
  ),
  offer('web-to-db', 'web can connect to the db Pods', {
    ...pods('web'),
    policyTypes: ['Egress'],
    egress: [{ to: [pods('db')] }],
  }),
  offer('web-to-dns', 'web can connect to port 53 in kube-system', {
    ...pods('web'),
    policyTypes: ['Egress'],
    egress: [
      {
        to: [namespace('kube-system')],
        ports: ['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53 })),
      },
    ],
  }),
  offer('deny-ingress', 'all Pods in shop are isolated for ingress', {
    podSelector: {},
    policyTypes: ['Ingress'],
  }),
];
