import type { ConformanceArea } from '../../conformance-check.ts';
import { dnsChecks } from './dns.ts';
import { endpointChecks } from './endpoints.ts';
import { ingressChecks } from './ingresses.ts';
import { manualSliceChecks } from './manual-slices.ts';
import { proxyChecks } from './proxies.ts';
import { serviceChecks } from './service-checks.ts';
import { serviceCidrChecks } from './service-cidrs.ts';
import { serviceObjectChecks } from './service-objects.ts';
import { trafficChecks } from './traffic.ts';

export const network: ConformanceArea = {
  name: 'sig-network',
  checks: [
    ...endpointChecks,
    ...manualSliceChecks,
    ...ingressChecks,
    ...dnsChecks,
    ...proxyChecks,
    ...serviceChecks,
    ...serviceCidrChecks,
    ...serviceObjectChecks,
    ...trafficChecks,
  ],
  leftOut: [],
};
