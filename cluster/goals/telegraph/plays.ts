import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';

const allowNames =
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

export const solution = allowNames('UDP', 'TCP');

/** A port without a protocol is TCP, but names are looked up over UDP. */
export const nearMiss = allowNames('TCP');
