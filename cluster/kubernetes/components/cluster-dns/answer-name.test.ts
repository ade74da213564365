import { beforeAll, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import type { NameReply } from './question.ts';

const test = new TestCluster(await loadReferences());
const domain = 'default.svc.cluster.local';
const ask = (name: string, type: string) =>
  test.cluster.ask('cluster DNS', { name, type }) as NameReply;

beforeAll(() => {
  const create = (name: string, spec: object) =>
    test.you.create('services', { metadata: { namespace: 'default', name }, spec });
  create('web', { clusterIP: '10.96.0.7', ports: [{ name: 'http', port: 80 }] });
  create('alias', { type: 'ExternalName', externalName: `web.${domain}` });
  create('outside', { type: 'ExternalName', externalName: 'example.com' });
  create('circle', { type: 'ExternalName', externalName: `circle.${domain}` });
  test.pass(3);
});

const web = { name: `web.${domain}`, type: 'A', data: '10.96.0.7' };

it('the address behind an alias comes along, if the cluster knows it', () => {
  const alias = { name: `alias.${domain}`, type: 'CNAME', data: `web.${domain}` };
  expect(ask(`alias.${domain}`, 'A').answers).toEqual([alias, web]);
  expect(ask(`alias.${domain}`, 'CNAME').answers).toEqual([alias]);
  const outside = { name: `outside.${domain}`, type: 'CNAME', data: 'example.com' };
  expect(ask(`outside.${domain}`, 'A')).toMatchObject({ status: 'NOERROR', answers: [outside] });
});

it('an alias of itself comes to an end', () => {
  expect(ask(`circle.${domain}`, 'A').answers.length).toBeLessThan(10);
});

it('the addresses behind a port come along', () => {
  const { answers, additionals } = ask(`_http._tcp.web.${domain}`, 'SRV');
  expect(answers).toMatchObject([{ type: 'SRV', data: { port: 80, target: `web.${domain}` } }]);
  expect(additionals).toEqual([web]);
});

it('an address leads back to its name', () => {
  const name = '7.0.96.10.in-addr.arpa';
  const pointer = { name, type: 'PTR', data: `web.${domain}` };
  expect(ask(name, 'PTR')).toMatchObject({ status: 'NOERROR', answers: [pointer] });
  expect(ask(name, 'A')).toMatchObject({ status: 'NOERROR', answers: [] });
  expect(ask('9.0.96.127.in-addr.arpa', 'PTR').status).toBe('NXDOMAIN');
  expect(ask('8.8.8.8.in-addr.arpa', 'PTR').status).toBe('REFUSED');
});
