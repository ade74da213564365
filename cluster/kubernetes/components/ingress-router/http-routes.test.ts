import { beforeEach, expect, it } from 'vitest';
import { testAccess } from '../../../client/fake-access.ts';
import { loadReferences } from '../../../client/load-references.ts';
import { TestApi } from '../../testing/test-api.ts';
import { TestCluster } from '../../testing/test-cluster.ts';

const parts = await loadReferences();
const apiVersion = 'gateway.networking.k8s.io/v1';
let test: TestCluster;
let api: TestApi;
beforeEach(() => {
  test = new TestCluster(parts, testAccess);
  api = new TestApi(test);
  for (const kind of ['Gateway', 'HTTPRoute']) {
    const [group, plural] = ['gateway.networking.k8s.io', `${kind.toLowerCase()}s`];
    const schema = {
      openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    };
    const annotations = { 'api-approved.kubernetes.io': 'unapproved' };
    const versions = [{ name: 'v1', served: true, storage: true, schema }];
    api.ask('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: `${plural}.${group}`, annotations },
      spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
    });
  }
  for (const name of ['old', 'new'])
    test.you.create('services', { metadata: { name }, spec: { ports: [{ port: 80 }] } });
});

function create(kind: string, namespace: string, name: string, spec: unknown): void {
  const url = `/apis/${apiVersion}/namespaces/${namespace}/${kind.toLowerCase()}s`;
  expect(api.ask('POST', url, { apiVersion, kind, metadata: { name }, spec }).code).toBe(201);
}

function open(namespace = 'default', listener = {}, gatewayClassName = 'course'): void {
  const listeners = [{ name: 'http', protocol: 'HTTP', port: 80, ...listener }];
  create('Gateway', namespace, 'door', { gatewayClassName, listeners });
}

function route(rules: unknown[], parent = {}): void {
  const parentRefs = [{ name: 'door', ...parent }];
  create('HTTPRoute', 'default', 'shop', { parentRefs, hostnames: ['shop.example'], rules });
}

const to = (name: string, more = {}) => ({ backendRefs: [{ name, port: 80 }], ...more });

const askRouter = (path = '/', host = 'shop.example') =>
  test.cluster.ask('ingress router', { host, path }) as Record<string, string>;

function ask(path?: string, host?: string): string | undefined {
  const answer = askRouter(path, host);
  return answer.service ?? answer.message;
}

it('the most specific rule of an HTTPRoute gets the request', () => {
  open();
  const matches = [{ path: { value: '/cart' } }, { path: { type: 'Exact', value: '/help' } }];
  route([to('old'), to('new', { matches })]);
  const answers = ['/', '/cart/pay', '/carts', '/help', '/help/me'].map((path) => ask(path));
  expect(answers).toEqual(['old', 'new', 'old', 'new', 'old'].map((name) => `default/${name}`));
  expect(ask('/', 'blog.example')).toBe(
    'No Ingress or HTTPRoute served by this router has a rule for blog.example/.',
  );
});

it.each([10, 0])('a Service with the weight %i of 100 gets this share', (weight) => {
  open();
  route([
    {
      backendRefs: [
        { name: 'new', port: 80, weight },
        { name: 'old', port: 80, weight: 100 - weight },
      ],
    },
  ]);
  const answers = Array.from({ length: 100 }, () => ask());
  const count = answers.filter((answer) => answer === 'default/new').length;
  expect(Math.abs(count - weight)).toBeLessThanOrEqual(weight / 10);
});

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
  open(namespace, listener, className);
  route([to('old')], { namespace, ...parent });
  expect(ask() === 'default/old').toBe(accepts);
});

it('rules that ask for more than the router knows, and broken objects, are left out', () => {
  open();
  create('HTTPRoute', 'default', 'broken', { rules: 7 });
  route([
    to('new', { matches: [{ headers: [{ name: 'a', value: 'b' }] }] }),
    to('new', { filters: [{}] }),
    'x',
    to('old'),
  ]);
  expect(ask()).toBe('default/old');
});

it('a client learns which route names a missing Service', () => {
  open();
  route([to('gone')]);
  expect(ask()).toBe(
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
])('a rule keeps its requests, and answers 500 with "%s" for %j', (why, backendRefs) => {
  open();
  route([to('old'), { matches: [{ path: { value: '/cart' } }], backendRefs }]);
  expect(askRouter('/cart')).toEqual({ status: 500, message: expect.stringContaining(why) });
  expect(ask()).toBe('default/old');
});

it('only the share of an invalid backend gets 500', () => {
  open();
  const backendRefs = [
    { ...backend, namespace: 'default' },
    { ...backend, kind: 'Bucket' },
  ];
  route([{ backendRefs }]);
  const answers = Array.from({ length: 10 }, () => askRouter());
  expect(answers.filter(({ status }) => Number(status) === 500)).toHaveLength(5);
  expect(answers.filter(({ service }) => service === 'default/new')).toHaveLength(5);
});
