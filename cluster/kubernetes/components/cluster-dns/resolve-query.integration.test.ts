import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import type { ClusterDnsResponse } from './query.ts';

const testCluster = new TestCluster(await loadReferences());
const domain = 'default.svc.cluster.local';
const query = (name: string, type: string) =>
  testCluster.cluster.queryComponent('cluster DNS', { name, type }) as ClusterDnsResponse;

beforeAll(() => {
  const create = (name: string, spec: object) =>
    testCluster.you.create('services', { metadata: { namespace: 'default', name }, spec });
  create('web', { clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }] });
  create('alias', { type: 'ExternalName', externalName: `web.${domain}` });
  create('outside', { type: 'ExternalName', externalName: 'example.com' });
  create('circle', { type: 'ExternalName', externalName: `circle.${domain}` });
  create('peers', { clusterIP: 'None', ports: [{ port: 7000 }] });
  testCluster.you.create('endpointslices', {
    metadata: { name: 'peers', labels: { 'kubernetes.io/service-name': 'peers' } },
    addressType: 'IPv4',
    ports: [{ port: 7000 }, { name: 'dns', port: 53 }, { name: 'udp', port: 53, protocol: 'UDP' }],
    endpoints: [
      { addresses: ['10.244.1.5'], hostname: 'db-0' },
      { addresses: ['10.244.1.6'] },
      { addresses: ['10.244.1.7'], hostname: 'db-2', conditions: { ready: false } },
    ],
  });
  testCluster.advance(3);
});

const web = { name: `web.${domain}`, type: 'A', data: '10.96.0.7' };

it("includes the address of a CNAME's target if it's in the cluster", () => {
  const alias = { name: `alias.${domain}`, type: 'CNAME', data: `web.${domain}` };
  expect(query(`alias.${domain}`, 'A').answers).toEqual([alias, web]);
  expect(query(`alias.${domain}`, 'CNAME').answers).toEqual([alias]);
  const outside = { name: `outside.${domain}`, type: 'CNAME', data: 'example.com' };
  expect(query(`outside.${domain}`, 'A')).toMatchObject({ status: 'NOERROR', answers: [outside] });
});

it('stops following a CNAME that points to itself', () => {
  expect(query(`circle.${domain}`, 'A').answers.length).toBeLessThan(10);
});

it('includes the addresses of SRV targets as additional records', () => {
  const { answers, additionals } = query(`_http._tcp.web.${domain}`, 'SRV');
  expect(answers).toMatchObject([{ type: 'SRV', data: { port: 80, target: `web.${domain}` } }]);
  expect(additionals).toEqual([web]);
});

it('resolves an address back to its name', () => {
  const name = '7.0.96.10.in-addr.arpa';
  const pointer = { name, type: 'PTR', data: `web.${domain}` };
  expect(query(name, 'PTR')).toMatchObject({ status: 'NOERROR', answers: [pointer] });
  expect(query(name, 'A')).toMatchObject({ status: 'NOERROR', answers: [] });
  expect(query('9.0.96.127.in-addr.arpa', 'PTR').status).toBe('NXDOMAIN');
  expect(query('8.8.8.8.in-addr.arpa', 'PTR').status).toBe('REFUSED');
});

it.each([
  ['web', ['80 web']],
  ['PEERS', ['7000 db-0.peers', '53 db-0.peers', '7000 10-244-1-6.peers', '53 10-244-1-6.peers']],
  ['db-0.peers', ['7000 db-0.peers', '53 db-0.peers']],
  ['db-2.peers', []],
  ['missing', []],
])('returns an SRV record for every port of %s', (name, expected) => {
  const { answers, additionals } = query(`${name}.${domain}`, 'SRV');
  const ports = answers.flatMap((each) => (each.type === 'SRV' ? each.data : []));
  expect(ports.map(({ port, target }) => `${port} ${target}`)).toEqual(
    expected.map((each) => `${each}.${domain}`),
  );
  expect(additionals.map((each) => each.name)).toEqual([
    ...new Set(ports.map((each) => each.target)),
  ]);
});
