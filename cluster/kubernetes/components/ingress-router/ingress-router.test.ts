import type { Ingress } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { noAccess } from '../../apiserver/access.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let test: TestCluster;
beforeEach(() => {
  test = new TestCluster(parts, noAccess);
  const ports = [{ name: 'http', port: 80 }];
  test.you.create('services', { metadata: { name: 'web' }, spec: { ports } });
});

function shop(service: string, port: { name?: string; number?: number }): Ingress {
  const path = { path: '/', pathType: 'Prefix', backend: { service: { name: service, port } } };
  const rules = [{ host: 'shop.example', http: { paths: [path] } }];
  return { metadata: { name: 'shop' }, spec: { rules } };
}

const ask = (host: string, path = '/cart?size=7') =>
  test.cluster.ask('ingress router', { host, path });

it('a new Ingress gets the default class, and the address of the router', () => {
  test.you.create('ingresses', shop('web', { number: 80 }));
  test.pass(2);
  const { spec, status } = test.you.get('ingresses', 'default', 'shop');
  expect(spec?.ingressClassName).toBe('course');
  expect(status).toEqual({ loadBalancer: { ingress: [{ ip: '127.0.0.1' }] } });
  test.you.delete('ingressclasses', '', 'course');
  test.pass(2);
  expect(test.you.get('ingresses', 'default', 'shop').status?.loadBalancer?.ingress ?? []).toEqual(
    [],
  );
});

it('a request is sent to the address of the Service, as soon as the Ingress is stored', () => {
  test.you.create('ingresses', shop('web', { name: 'http' }));
  const address = test.you.get('services', 'default', 'web').spec?.clusterIP;
  expect(ask('shop.example')).toEqual({
    ingress: 'default/shop',
    service: 'default/web',
    address,
    port: 80,
  });
});

it.each([
  ['/cart', '/', '/'],
  ['/cart(/|$)(.*)', '/$2', '/size?old'],
  ['/other', '/', undefined],
])('the path %s is rewritten to %s as by ingress-nginx', (path, target, sent) => {
  const { spec } = shop('web', { number: 80 });
  const [rule] = spec!.rules!;
  const [first] = rule!.http!.paths;
  const annotations = { 'nginx.ingress.kubernetes.io/rewrite-target': target };
  const http = { paths: [{ ...first!, path, pathType: 'ImplementationSpecific' }] };
  test.you.create('ingresses', {
    metadata: { name: 'shop', annotations },
    spec: { rules: [{ ...rule, http }] },
  });
  const asked = sent === '/' ? '/cart' : '/cart/size?old';
  const answer = sent ? { service: 'default/web', path: sent } : { status: 404 };
  expect(ask('shop.example', asked)).toMatchObject(answer);
});

it('a client learns which object is wrong', () => {
  expect(ask('shop.example')).toEqual({
    status: 404,
    message: 'No Ingress served by this router has a rule for shop.example/cart.',
  });
  test.you.create('ingresses', shop('old', { number: 80 }));
  const sends = 'Ingress default/shop sends this request to Service default';
  expect(ask('shop.example')).toEqual({
    status: 503,
    message: `${sends}/old, but that Service doesn't exist.`,
  });
  test.you.delete('ingresses', 'default', 'shop');
  test.you.create('ingresses', shop('web', { number: 81 }));
  expect(ask('shop.example')).toEqual({
    status: 503,
    message: `${sends}/web, but that Service doesn't have the port that the Ingress specifies.`,
  });
});

it('a host gets the certificate of its own name before that of a wildcard, as its Secret is now', () => {
  const offer = (name: string, host: string, ingressClassName = 'course') => {
    const data = { 'tls.crt': btoa(name), 'tls.key': btoa('key') };
    test.you.create('secrets', { metadata: { name }, data });
    const tls = [{ hosts: [host], secretName: name }];
    const spec = { ...shop('web', { number: 80 }).spec, tls, ingressClassName };
    test.you.create('ingresses', { metadata: { name }, spec });
  };
  const shown = (serverName: string) => test.cluster.ask('ingress router', { serverName });
  offer('any', '*.example.org');
  offer('own', 'shop.example.org');
  offer('foreign', 'example.org', 'other');
  expect(shown('shop.example.org')).toEqual({ certificate: btoa('own'), key: btoa('key') });
  expect(shown('blog.example.org')).toMatchObject({ certificate: btoa('any') });
  expect(shown('example.org')).toBeNull();
  test.you.delete('secrets', 'default', 'own');
  expect(shown('shop.example.org')).toMatchObject({ certificate: btoa('any') });
});
