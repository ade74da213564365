import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const allowDns =
  (...protocols: readonly ('TCP' | 'UDP')[]): GoalAttempt =>
  (cluster) =>
    cluster.create('networkpolicies', {
      metadata: { name: 'names' },
      spec: {
        podSelector: { matchLabels: { app: 'sender' } },
        policyTypes: ['Egress'],
        egress: [
          {
            to: [
              { namespaceSelector: {}, podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } } },
            ],
            ports: protocols.map((protocol) => ({ port: 53, protocol })),
          },
        ],
      },
    });

export const solution = allowDns('UDP', 'TCP');

/** A port without a protocol defaults to TCP, but DNS lookups use UDP. */
export const nearMiss = allowDns('TCP');
