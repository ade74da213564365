import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';

const suspect = 'apiserver/registry';
const condition = {
  type: 'Checked',
  status: 'True',
  lastTransitionTime: '2026-12-24T12:00:00Z',
  reason: 'Check',
  message: 'Set by a check',
};

/** Upstream: test/e2e/network/service_cidrs.go. */
export const serviceCidrChecks: readonly ConformanceCheck[] = [
  {
    name: 'ServiceCIDR and IPAddress API should support ServiceCIDR API operations',
    suspect,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('servicecidrs'),
        build: () => ({ spec: { cidrs: ['192.0.2.0/24'] } }),
        status: { conditions: [condition] },
        statusIgnoresMetadata: true,
      }),
  },
  {
    name: 'ServiceCIDR and IPAddress API should support IPAddress API operations',
    suspect,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('ipaddresses'),
        names: ['192.0.2.1', '192.0.2.2', '192.0.2.3'],
        build: () => ({ spec: { parentRef: { resource: 'services', name: 'web' } } }),
      }),
  },
];
