import type { NetworkPolicy, NetworkPolicyPeer, NetworkPolicySpec } from 'course/kit';
import { msg } from '#simulation';
import { nameLabel } from './hosts.ts';

/** A NetworkPolicy that the user can add and delete. */
export interface SamplePolicy {
  readonly name: string;
  /** A summary that fits on one line of the picture. */
  readonly summary: string;
  readonly policy: NetworkPolicy;
}

const pods = (app: string) => ({ podSelector: { matchLabels: { app } } });
const namespace = (name: string) => ({ namespaceSelector: { matchLabels: { [nameLabel]: name } } });

function samplePolicy(name: string, summary: string, spec: NetworkPolicySpec): SamplePolicy {
  return { name, summary, policy: { metadata: { name, namespace: 'shop' }, spec } };
}

function dbIngress(...from: NetworkPolicyPeer[]): NetworkPolicySpec {
  return { ...pods('db'), policyTypes: ['Ingress'], ingress: [{ from, ports: [{ port: 5432 }] }] };
}

export const samplePolicies: readonly SamplePolicy[] = [
  samplePolicy('db-from-web', msg('db accepts connections from web'), dbIngress(pods('web'))),
  samplePolicy(
    'backup-and',
    msg('db accepts one peer: backup Pods in the ops namespace'),
    dbIngress({ ...namespace('ops'), ...pods('backup') }),
  ),
  samplePolicy(
    'backup-or',
    msg('db accepts two peers: the ops namespace, or backup Pods'),
    dbIngress(namespace('ops'), pods('backup')),
  ),
  samplePolicy('web-to-db', msg('web can connect to the db Pods'), {
    ...pods('web'),
    policyTypes: ['Egress'],
    egress: [{ to: [pods('db')] }],
  }),
  samplePolicy('web-to-dns', msg('web can connect to port 53 in kube-system'), {
    ...pods('web'),
    policyTypes: ['Egress'],
    egress: [
      {
        to: [namespace('kube-system')],
        ports: ['UDP', 'TCP'].map((protocol) => ({ protocol, port: 53 })),
      },
    ],
  }),
  samplePolicy('deny-ingress', msg('all Pods in shop are isolated for ingress'), {
    podSelector: {},
    policyTypes: ['Ingress'],
  }),
];
