import type { Ingress } from 'course/kit';
import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { noAccess } from '../../apiserver/access.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
let testCluster: TestCluster;
beforeEach(() => {
  testCluster = new TestCluster(parts, noAccess);
  const ports = [{ name: 'http', port: 80 }];
  testCluster.you.create('services', { metadata: { name: 'web' }, spec: { ports } });
});

function shopIngress(service: string, port: { name?: string; number?: number }): Ingress {
  const path = { path: '/', pathType: 'Prefix', backend: { service: { name: service, port } } };
  const rules = [{ host: 'shop.example', http: { paths: [path] } }];
  return { metadata: { name: 'shop' }, spec: { rules } };
}

const queryRouter = (host: string, path = '/cart?size=7') =>
  testCluster.cluster.queryComponent('ingress router', { host, path });

it("assigns the default class and the router's address to a new Ingress", () => {
  testCluster.you.create('ingresses', shopIngress('web', { number: 80 }));
  testCluster.advance(2);
  const { spec, status } = testCluster.you.get('ingresses', 'default', 'shop');
  expect(spec?.ingressClassName).toBe('course');
  expect(status).toEqual({ loadBalancer: { ingress: [{ ip: '127.0.0.1' }] } });
  testCluster.you.delete('ingressclasses', '', 'course');
  testCluster.advance(2);
  expect(
    testCluster.you.get('ingresses', 'default', 'shop').status?.loadBalancer?.ingress ?? [],
  ).toEqual([]);
});

it("routes requests to the Service's address as soon as the Ingress is stored", () => {
  testCluster.you.create('ingresses', shopIngress('web', { name: 'http' }));
  const address = testCluster.you.get('services', 'default', 'web').spec?.clusterIP;
  expect(queryRouter('shop.example')).toEqual({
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
])('rewrites the path %s to %s like ingress-nginx', (path, target, forwardedPath) => {
  const { spec } = shopIngress('web', { number: 80 });
  const [rule] = spec!.rules!;
  const [first] = rule!.http!.paths;
  const annotations = { 'nginx.ingress.kubernetes.io/rewrite-target': target };
  const http = { paths: [{ ...first!, path, pathType: 'ImplementationSpecific' }] };
  testCluster.you.create('ingresses', {
    metadata: { name: 'shop', annotations },
    spec: { rules: [{ ...rule, http }] },
  });
  const requestPath = forwardedPath === '/' ? '/cart' : '/cart/size?old';
  const expected = forwardedPath
    ? { service: 'default/web', path: forwardedPath }
    : { status: 404 };
  expect(queryRouter('shop.example', requestPath)).toMatchObject(expected);
});

it('tells the client which object is misconfigured', () => {
  expect(queryRouter('shop.example')).toEqual({
    status: 404,
    message: 'No Ingress served by this router has a rule for shop.example/cart.',
  });
  testCluster.you.create('ingresses', shopIngress('old', { number: 80 }));
  const messagePrefix = 'Ingress default/shop sends this request to Service default';
  expect(queryRouter('shop.example')).toEqual({
    status: 503,
    message: `${messagePrefix}/old, but that Service doesn't exist.`,
  });
  testCluster.you.delete('ingresses', 'default', 'shop');
  testCluster.you.create('ingresses', shopIngress('web', { number: 81 }));
  expect(queryRouter('shop.example')).toEqual({
    status: 503,
    message: `${messagePrefix}/web, but that Service doesn't have the port that the Ingress specifies.`,
  });
});

it("prefers an exact host's certificate over a wildcard, using the current Secrets", () => {
  const addTlsIngress = (name: string, host: string, ingressClassName = 'course') => {
    const data = { 'tls.crt': btoa(name), 'tls.key': btoa('key') };
    testCluster.you.create('secrets', { metadata: { name }, data });
    const tls = [{ hosts: [host], secretName: name }];
    const spec = { ...shopIngress('web', { number: 80 }).spec, tls, ingressClassName };
    testCluster.you.create('ingresses', { metadata: { name }, spec });
  };
  const getCertificate = (serverName: string) =>
    testCluster.cluster.queryComponent('ingress router', { serverName });
  addTlsIngress('any', '*.example.org');
  addTlsIngress('own', 'shop.example.org');
  addTlsIngress('foreign', 'example.org', 'other');
  expect(getCertificate('shop.example.org')).toEqual({
    certificate: btoa('own'),
    key: btoa('key'),
  });
  expect(getCertificate('blog.example.org')).toMatchObject({ certificate: btoa('any') });
  expect(getCertificate('example.org')).toBeNull();
  testCluster.you.delete('secrets', 'default', 'own');
  expect(getCertificate('shop.example.org')).toMatchObject({ certificate: btoa('any') });
});

it('keeps serving the class nginx after uninstalling ingress-nginx has deleted it', () => {
  const ingress = shopIngress('web', { number: 80 });
  const spec = { ...ingress.spec, ingressClassName: 'nginx' };
  testCluster.you.create('ingresses', { ...ingress, spec });
  testCluster.you.delete('ingressclasses', '', 'nginx');
  testCluster.advance(1);
  expect(queryRouter('shop.example')).toMatchObject({ service: 'default/web' });
});

it.each([
  ['nginx', true],
  ['traefik', false],
])('serves an Ingress whose annotation names the class %s: %s', (name, isServed) => {
  const metadata = { name: 'shop', annotations: { 'kubernetes.io/ingress.class': name } };
  testCluster.you.create('ingresses', { ...shopIngress('web', { number: 80 }), metadata });
  testCluster.advance(2);
  const { status } = testCluster.you.get('ingresses', 'default', 'shop');
  expect(status?.loadBalancer?.ingress ?? []).toHaveLength(isServed ? 1 : 0);
  expect(queryRouter('shop.example')).toMatchObject(isServed ? { port: 80 } : { status: 404 });
});
