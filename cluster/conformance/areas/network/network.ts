import type { ConformanceArea } from '../../conformance-check.ts';
import { dnsChecks } from './dns.ts';
import { endpointChecks } from './endpoints.ts';
import { ingressChecks } from './ingresses.ts';
import { proxyChecks } from './proxies.ts';
import { serviceChecks } from './service-checks.ts';
import { serviceObjectChecks } from './service-objects.ts';
import { trafficChecks } from './traffic.ts';

export const network: ConformanceArea = {
  name: 'sig-network',
  checks: [
    ...endpointChecks,
    ...ingressChecks,
    ...dnsChecks,
    ...proxyChecks,
    ...serviceChecks,
    ...serviceObjectChecks,
    ...trafficChecks,
  ],
  leftOut: [],
};
