import { expect, it } from 'vitest';
import type { Service } from '../kubernetes.ts';
import { servicePortInfos } from './service-port.ts';

type Spec = NonNullable<Service['spec']>;

function infos(spec: Spec, status?: Service['status']) {
  const metadata = { namespace: 'ns1', name: 'web' };
  return servicePortInfos([{ metadata, spec, ...(status && { status }) }]);
}

const minimalSpec = { clusterIP: '10.96.0.1', ports: [{ port: 80 }] };

it('uses the Service defaults for unset fields', () => {
  expect(infos(minimalSpec)).toEqual([
    {
      name: 'ns1/web',
      protocol: 'tcp',
      clusterIP: '10.96.0.1',
      port: 80,
      externalIPs: [],
      internalPolicy: 'Cluster',
      externalPolicy: 'Cluster',
    },
  ]);
});

it('uses the values that the Service specifies', () => {
  const [info] = infos(
    {
      ...minimalSpec,
      type: 'LoadBalancer',
      externalIPs: ['5.6.7.8'],
      sessionAffinity: 'ClientIP',
      ports: [{ name: 'dns', port: 53, nodePort: 30_053, protocol: 'UDP' }],
      internalTrafficPolicy: 'Local',
      externalTrafficPolicy: 'Local',
    },
    { loadBalancer: { ingress: [{ ip: '1.2.3.4' }, { hostname: 'lb.example.com' }] } },
  );
  expect(info).toEqual({
    name: 'ns1/web:dns',
    protocol: 'udp',
    clusterIP: '10.96.0.1',
    port: 53,
    nodePort: 30_053,
    externalIPs: ['5.6.7.8', '1.2.3.4'],
    internalPolicy: 'Local',
    externalPolicy: 'Local',
    affinitySeconds: 10_800,
  });
  const clientIP = { timeoutSeconds: 60 };
  const sticky = { sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP } };
  expect(infos({ ...minimalSpec, ...sticky })[0]?.affinitySeconds).toBe(60);
});

it('returns no ports for headless and ExternalName Services', () => {
  const skipped = [{ clusterIP: 'None' }, { clusterIP: '' }, { type: 'ExternalName' }];
  expect(skipped.flatMap((overrides) => infos({ ...minimalSpec, ...overrides }))).toEqual([]);
});
