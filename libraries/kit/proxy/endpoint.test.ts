import { expect, it } from 'vitest';
import type { Endpoint, EndpointSlice, Service } from '../kubernetes.ts';
import { endpointInfos } from './endpoint.ts';
import { servicePortInfos } from './service-port.ts';

const service: Service = {
  metadata: { namespace: 'ns1', name: 'web' },
  spec: { clusterIP: '10.96.0.1', ports: [{ name: 'http', port: 80 }] },
};
const [port] = servicePortInfos([service]);

function slice(endpoints: Endpoint[], overrides: Partial<EndpointSlice> = {}): EndpointSlice {
  const labels = { 'kubernetes.io/service-name': 'web' };
  return {
    metadata: { namespace: 'ns1', name: 'web-1', labels },
    addressType: 'IPv4',
    ports: [{ name: 'http', port: 8080, protocol: 'TCP' }],
    endpoints,
    ...overrides,
  };
}

const infos = (...slices: EndpointSlice[]) => endpointInfos(port!, slices, 'n1');
const addresses = (...slices: EndpointSlice[]) => infos(...slices).map(({ address }) => address);

it('defaults unset conditions to those of a healthy endpoint', () => {
  const healthy = { ready: true, serving: true, terminating: false };
  expect(infos(slice([{ addresses: ['10.0.0.1'], nodeName: 'n1' }]))).toEqual([
    { address: '10.0.0.1:8080', ...healthy, local: true },
  ]);
  const conditions = { ready: false, serving: false, terminating: true };
  expect(infos(slice([{ addresses: ['10.0.0.1'], conditions, nodeName: 'n2' }]))).toEqual([
    { address: '10.0.0.1:8080', ...conditions, local: false },
  ]);
});

it('ignores slices of other Services, ports, protocols and address types', () => {
  const oneEndpoint = [{ addresses: ['10.0.0.1'] }];
  const labels = { 'kubernetes.io/service-name': 'other' };
  const others: Partial<EndpointSlice>[] = [
    { metadata: { namespace: 'ns1', labels } },
    { metadata: { namespace: 'ns2', labels: { 'kubernetes.io/service-name': 'web' } } },
    { ports: [{ name: 'https', port: 8080, protocol: 'TCP' }] },
    { ports: [{ name: 'http', port: 8080, protocol: 'UDP' }] },
    { ports: [{ name: 'http', protocol: 'TCP' }] },
    { addressType: 'IPv6' },
  ];
  expect(addresses(...others.map((overrides) => slice(oneEndpoint, overrides)))).toEqual([]);
});

it('deduplicates endpoints across slices and sorts them by address', () => {
  const first = slice([{ addresses: ['10.0.0.2'] }, { addresses: ['10.0.0.1'] }]);
  const second = slice([{ addresses: ['10.0.0.2'], nodeName: 'n1' }]);
  expect(infos(first, second).map(({ address, local }) => [address, local])).toEqual([
    ['10.0.0.1:8080', false],
    ['10.0.0.2:8080', true],
  ]);
});
