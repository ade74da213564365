import { verifyApiOperations } from '../../api-operations.ts';
import type { ConformanceCheck } from '../../conformance-check.ts';

const suspect = 'apiserver/registry';

/** Upstream: test/e2e/network/ingress.go, ingressclass.go. */
export const ingressChecks: readonly ConformanceCheck[] = [
  {
    name: 'Ingress API should support creating Ingress API operations',
    suspect,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('ingresses'),
        build: () => ({
          spec: { defaultBackend: { service: { name: 'default-backend', port: { number: 80 } } } },
        }),
        status: { loadBalancer: { ingress: [{ ip: '169.1.1.1' }] } },
      }),
  },
  {
    name: 'IngressClass API should support creating IngressClass API operations',
    suspect,
    run: (cluster) =>
      verifyApiOperations(cluster, {
        url: cluster.url('ingressclasses'),
        build: () => ({ spec: { controller: 'example.com/controller' } }),
      }),
  },
];
