import { canReachDns } from '../engine/network/policy-queries.ts';
import type { GoalAttempt } from '../engine/testing/goal-attempt.ts';
import { listReadyPods } from '../engine/workload-pods.ts';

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

export const solution: GoalAttempt = async (cluster, harness) => {
  await harness.advanceSeconds(5);
  // A simulated container doesn't look up any names, so do that for it.
  await canReachDns(cluster, (await listReadyPods(cluster, 'sender'))[0]!);
  await allowDns('UDP', 'TCP')(cluster, harness);
};

/** A port without a protocol defaults to TCP, but DNS lookups use UDP. */
export const nearMiss = allowDns('TCP');

/** The calls that are shown after the solution, with their results. */
export const expectedCalls: RegExp[] = [
  /sender → coredns:53\/UDP.*"isolatedBy":\["secrecy"\]/,
  /sender → coredns:53\/UDP.*"allowed":true/,
  /sender → newspaper:8080\/TCP.*"allowed":false/,
];
