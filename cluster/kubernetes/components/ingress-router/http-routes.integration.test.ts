import { beforeEach, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const apiVersion = 'gateway.networking.k8s.io/v1';
let testCluster: TestCluster;
let api: TestApi;
beforeEach(() => {
  testCluster = new TestCluster(parts, testAccess);
  api = new TestApi(testCluster);
  for (const kind of ['Gateway', 'HTTPRoute']) {
    const group = 'gateway.networking.k8s.io';
    const plural = `${kind.toLowerCase()}s`;
    const schema = {
      openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    };
    const annotations = { 'api-approved.kubernetes.io': 'unapproved' };
    const versions = [{ name: 'v1', served: true, storage: true, schema }];
    api.request('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, annotations },
      spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
    });
  }
  for (const name of ['old', 'new'])
    testCluster.you.create('services', { metadata: { name }, spec: { ports: [{ port: 80 }] } });
});

function create(kind: string, namespace: string, name: string, spec: unknown): void {
  const url = `/apis/${apiVersion}/namespaces/${namespace}/${kind.toLowerCase()}s`;
  expect(api.request('POST', url, { apiVersion, kind, metadata: { name }, spec }).code).toBe(201);
}

function createGateway(namespace = 'default', listener = {}, gatewayClassName = 'course'): void {
  const listeners = [{ name: 'http', protocol: 'HTTP', port: 80, ...listener }];
  create('Gateway', namespace, 'door', { gatewayClassName, listeners });
}

function createRoute(rules: unknown[], parent = {}): void {
  const parentRefs = [{ name: 'door', ...parent }];
  create('HTTPRoute', 'default', 'shop', { parentRefs, hostnames: ['shop.example'], rules });
}

const ruleFor = (name: string, extra = {}) => ({ backendRefs: [{ name, port: 80 }], ...extra });

const queryRouter = (path = '/', host = 'shop.example') =>
  testCluster.cluster.queryComponent('ingress router', { host, path }) as Record<string, string>;

function resolve(path?: string, host?: string): string | undefined {
  const result = queryRouter(path, host);
  return result.service ?? result.message;
}

it('routes a request by the most specific HTTPRoute rule', () => {
  createGateway();
  const matches = [{ path: { value: '/cart' } }, { path: { type: 'Exact', value: '/help' } }];
  createRoute([ruleFor('old'), ruleFor('new', { matches })]);
  const results = ['/', '/cart/pay', '/carts', '/help', '/help/me'].map((path) => resolve(path));
  expect(results).toEqual(['old', 'new', 'old', 'new', 'old'].map((name) => `default/${name}`));
  expect(resolve('/', 'blog.example')).toBe(
    'No Ingress or HTTPRoute served by this router has a rule for blog.example/.',
  );
});

it.each([10, 0])(
  'sends a Service with weight %i out of 100 that share of the requests',
  (weight) => {
    createGateway();
    createRoute([
      {
        backendRefs: [
          { name: 'new', port: 80, weight },
          { name: 'old', port: 80, weight: 100 - weight },
        ],
      },
    ]);
    const results = Array.from({ length: 100 }, () => resolve());
    const count = results.filter((result) => result === 'default/new').length;
    expect(Math.abs(count - weight)).toBeLessThanOrEqual(weight / 10);
  },
);

it.each([
  [
    'in another namespace that allows all',
    true,
    'kube-public',
    { allowedRoutes: { namespaces: { from: 'All' } } },
    'course',
    {},
  ],
  ['in another namespace', false, 'kube-public', {}, 'course', {}],
  ['of another class', false, 'default', {}, 'office', {}],
  ['without HTTP', false, 'default', { protocol: 'TCP' }, 'course', {}],
  [
    'without the listener that the route names',
    false,
    'default',
    {},
    'course',
    { sectionName: 'other' },
  ],
])('a Gateway %s accepts the route: %s', (_, accepts, namespace, listener, className, parent) => {
  createGateway(namespace, listener, className);
  createRoute([ruleFor('old')], { namespace, ...parent });
  expect(resolve() === 'default/old').toBe(accepts);
});

it('ignores malformed objects and rules with unsupported features', () => {
  createGateway();
  create('HTTPRoute', 'default', 'broken', { rules: 7 });
  createRoute([
    ruleFor('new', { matches: [{ headers: [{ name: 'a', value: 'b' }] }] }),
    ruleFor('new', { filters: [{}] }),
    'x',
    ruleFor('old'),
  ]);
  expect(resolve()).toBe('default/old');
});

it('tells the client which route refers to a missing Service', () => {
  createGateway();
  createRoute([ruleFor('gone')]);
  expect(resolve()).toBe(
    "HTTPRoute default/shop sends this request to Service default/gone, but that Service doesn't exist.",
  );
});

const backend = { name: 'new', port: 80 };

it.each([
  ["that Service doesn't exist", [{ ...backend, name: 'gone' }]],
  ["doesn't have the port", [{ ...backend, port: 81 }]],
  ["doesn't have the port", [{ name: 'new' }]],
  ['kind Bucket, not Service', [{ ...backend, kind: 'Bucket' }]],
  ['kind Service.example.com, not Service', [{ ...backend, group: 'example.com' }]],
  ['other/new is in another namespace', [{ ...backend, namespace: 'other' }]],
  ['no backend', [{ ...backend, weight: 0 }]],
  ['no backend', []],
  ['no backend', undefined],
])('responds with 500 and "%s" for the backends %j', (message, backendRefs) => {
  createGateway();
  createRoute([ruleFor('old'), { matches: [{ path: { value: '/cart' } }], backendRefs }]);
  expect(queryRouter('/cart')).toEqual({ status: 500, message: expect.stringContaining(message) });
  expect(resolve()).toBe('default/old');
});

it("responds with 500 only for an invalid backend's share of the requests", () => {
  createGateway();
  const backendRefs = [
    { ...backend, namespace: 'default' },
    { ...backend, kind: 'Bucket' },
  ];
  createRoute([{ backendRefs }]);
  const results = Array.from({ length: 10 }, () => queryRouter());
  expect(results.filter(({ status }) => Number(status) === 500)).toHaveLength(5);
  expect(results.filter(({ service }) => service === 'default/new')).toHaveLength(5);
});
