import { beforeEach, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../client/load-references.ts';
import { testAccess } from '../../../client/test-access.ts';
import { TestCluster } from '../../testing/test-cluster.ts';
import { ApiFrontend } from '../api-frontend.ts';

const parts = await loadReferences();
const deployments = '/apis/apps/v1/namespaces/default/deployments';
let front: ApiFrontend;

beforeEach(() => {
  front = new ApiFrontend(new TestCluster(parts, testAccess).cluster.apiserver, {
    onRequest() {},
    hasUnconfinedPods: true,
    isolationAdvice: 'Use the dev container.',
  });
});

function warningsOf(method: string, url: string, type: string, object: object): string {
  const headers = { authorization: ['Bearer you'], 'content-type': [`application/${type}`] };
  const response = front.handle({
    method,
    url: `${url}?fieldManager=me`,
    headers,
    body: JSON.stringify(object),
  });
  expect(response.status, response.body).toBeLessThan(300);
  return String(response.headers.warning ?? '');
}

function deployment(podFields: object = {}, containerFields: object = {}): object {
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'web', ...containerFields }];
  const template = { metadata: { labels }, spec: { containers, ...podFields } };
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template },
  };
}

describe.each([
  ['PUT', 'json'],
  ['PATCH', 'merge-patch+json'],
  ['PATCH', 'apply-patch+yaml'],
])('an update using %s with %s', (method, type) => {
  const edit = (object: object) => warningsOf(method, `${deployments}/web`, type, object);

  it('warns only about newly added ignored fields', () => {
    warningsOf('POST', deployments, 'json', deployment({ hostIPC: true }));
    const changed = deployment({ hostIPC: true, hostPID: true });
    expect(edit(changed)).toContain('"this cluster ignores spec.template.spec.hostPID"');
    expect(edit(changed)).toBe('');
  });

  it("warns once about a variable that an image's substitute ignores", () => {
    const image = 'hello-app:1.0';
    warningsOf('POST', deployments, 'json', deployment({}, { image }));
    const changed = deployment({}, { image, env: [{ name: 'PORT', value: '81' }] });
    expect(edit(changed)).toContain(`npx course cluster load ${image}`);
    expect(edit(changed)).toBe('');
  });

  it("warns once about a volume type that can't be mounted", () => {
    const cache = { name: 'cache', emptyDir: {} };
    expect(warningsOf('POST', deployments, 'json', deployment({ volumes: [cache] }))).toBe('');
    const shared = { name: 'shared', nfs: { server: 'files', path: '/' } };
    const changed = deployment({ volumes: [cache, shared] });
    expect(edit(changed)).toContain("can't mount nfs volumes, so the Pod won't start");
    expect(edit(changed)).toBe('');
  });

  it('warns about a field that is dropped', () => {
    warningsOf('POST', deployments, 'json', deployment());
    expect(edit(deployment({ hostnameOverride: 'db' }))).toContain(
      'drops spec.template.spec.hostnameOverride, because its feature gate is off',
    );
  });

  it('accepts null in place of an ignored field', () => {
    warningsOf('POST', deployments, 'json', deployment({}, { image: 'nginx' }));
    const term = {
      topologyKey: 'zone',
      labelSelector: {},
      namespaceSelector: { matchLabels: null },
    };
    const affinity = { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } };
    const securityContext = { capabilities: { add: null, drop: null } };
    const container = { image: 'nginx', securityContext, volumeMounts: null };
    expect(edit(deployment({ os: null, affinity }, container))).toBe('');
  });

  it('warns once about an unsandboxed command', () => {
    expect(warningsOf('POST', deployments, 'json', deployment())).toBe('');
    const changed = deployment({}, { command: ['date'], workingDir: '/tmp' });
    expect(edit(changed)).toMatch(/aren't sandboxed.*containers.workingDir/);
    expect(edit(changed)).toBe('');
  });
});

it.each([
  ['ebs.csi.aws.com', true],
  ['rancher.io/local-path', false],
  ['kubernetes.io/no-provisioner', false],
])('StorageClass with provisioner %s (warning expected: %s)', (provisioner, expectsWarning) => {
  const object = {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast' },
    provisioner,
  };
  const warnings = warningsOf('POST', '/apis/storage.k8s.io/v1/storageclasses', 'json', object);
  expect(warnings.includes("doesn't support the provisioner")).toBe(expectsWarning);
});

it("warns about a NetworkPolicy when Pods aren't sandboxed", () => {
  const url = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';
  const policy = { metadata: { name: 'deny' }, spec: { podSelector: {} } };
  expect(warningsOf('POST', url, 'json', policy)).toMatch(
    /blocks no traffic.*bubblewrap.*dev container/,
  );
});

it('warns about an object that no component acts on', () => {
  const spec = { group: 'a.example', version: 'v1', groupPriorityMinimum: 1, versionPriority: 1 };
  const service = { metadata: { name: 'v1.a.example' }, spec };
  const url = '/apis/apiregistration.k8s.io/v1/apiservices';
  expect(warningsOf('POST', url, 'json', service)).toContain('but no component acts on them');
});

it.each([
  [{}, /^$/],
  [{ lendablePercent: 50 }, /ignores spec.limited.lendablePercent"/],
  [{ borrowingLimitPercent: 0 }, /ignores spec.limited.borrowingLimitPercent"/],
])(
  'warns about a priority level with %o only if it sets lending or borrowing limits',
  (limits, warning) => {
    const url = '/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations';
    const level = {
      metadata: { name: 'mine' },
      spec: { type: 'Limited', limited: { limitResponse: { type: 'Reject' }, ...limits } },
    };
    expect(warningsOf('POST', url, 'json', level)).toMatch(warning);
  },
);

it.each([
  [{ runAsUser: 1000, runAsGroup: 3000 }, /runAsGroup 3000, so .* won't show fsGroup 2000/],
  [{}, /no non-root runAsUser/],
  [{ runAsUser: 1000 }, /^$/],
  [{ runAsGroup: 2000 }, /^$/],
])(
  'warns about fsGroup with %o only if the container would need a second group',
  (user, warning) => {
    front = new ApiFrontend(new TestCluster(parts, testAccess).cluster.apiserver, {
      onRequest() {},
    });
    const object = deployment({ securityContext: { fsGroup: 2000 } }, { securityContext: user });
    expect(warningsOf('POST', deployments, 'json', object)).toMatch(warning);
    expect(warningsOf('PUT', `${deployments}/web`, 'json', object)).toBe('');
  },
);

it.each([
  ['Ignore', /^$/],
  ['Honor', /ignores \S+nodeTaintsPolicy"/],
])(
  'warns about nodeTaintsPolicy: %s unless the scheduler behaves that way',
  (nodeTaintsPolicy, warning) => {
    const spread = {
      maxSkew: 1,
      topologyKey: 'zone',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: {},
    };
    const object = deployment({ topologySpreadConstraints: [{ ...spread, nodeTaintsPolicy }] }, {});
    expect(warningsOf('POST', deployments, 'json', object)).toMatch(warning);
  },
);

it.each([
  [true, 'Default', /^$/],
  [false, 'Unmasked', /ignores \S+hostUsers, \S+procMount"/],
])(
  'warns about hostUsers: %s and procMount: %s unless they are the defaults',
  (hostUsers, procMount, warning) => {
    const object = deployment({ hostUsers }, { securityContext: { procMount } });
    expect(warningsOf('POST', deployments, 'json', object)).toMatch(warning);
  },
);

const affinity = (fields: object) => ({ affinity: { podAntiAffinity: fields } });
const requiring = (matchLabels: object) =>
  affinity({
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'zone', namespaceSelector: { matchLabels } },
    ],
  });
const preferred = [{ weight: 1, podAffinityTerm: { topologyKey: 'zone', labelSelector: {} } }];
const spread = { maxSkew: 1, topologyKey: 'zone', labelSelector: {} };
const localProfile = { type: 'Localhost', localhostProfile: 'audit' };
const restartPolicyRules = [{ action: 'Restart', exitCodes: { operator: 'In', values: [42] } }];

it.each([
  [
    /drops \S+restartPolicy,.*drops \S+restartPolicyRules,/,
    {},
    { restartPolicy: 'Never', restartPolicyRules },
  ],
  [/drops \S+stopSignal/, {}, { lifecycle: { stopSignal: 'SIGUSR1' } }],
  [/ignores \S+ephemeral-storage/, {}, { resources: { limits: { 'ephemeral-storage': '1Gi' } } }],
  [/ignores \S+seccompProfile/, { securityContext: { seccompProfile: localProfile } }, {}],
  [/ignores \S+appArmorProfile/, {}, { securityContext: { appArmorProfile: localProfile } }],
  [
    /ignores \S+capabilities.add/,
    {},
    { securityContext: { capabilities: { add: ['NET_ADMIN'] } } },
  ],
  [/ignores \S+\.os"/, { os: { name: 'windows' } }, {}],
  [
    /ignores \S+preferred/,
    affinity({ preferredDuringSchedulingIgnoredDuringExecution: preferred }),
    {},
  ],
  [/ignores \S+namespaceSelector/, requiring({ team: 'shop' }), {}],
  [
    /ignores \S+Constraints with ScheduleAnyway/,
    { topologySpreadConstraints: [{ ...spread, whenUnsatisfiable: 'ScheduleAnyway' }] },
    {},
  ],
  [/without bubblewrap.*shareProcessNamespace/, { shareProcessNamespace: true }, {}],
])('warns that it %s', (warning, podFields, containerFields) => {
  const object = deployment(podFields, containerFields);
  expect(warningsOf('POST', deployments, 'json', object)).toMatch(warning);
});

it.each([
  { initContainers: [{ name: 'sidecar', image: 'web', restartPolicy: 'Always' }] },
  { securityContext: { seccompProfile: { type: 'RuntimeDefault' } } },
  { os: { name: 'linux' } },
  requiring({ 'kubernetes.io/metadata.name': 'shop' }),
])("doesn't warn about %j", (podFields) => {
  expect(warningsOf('POST', deployments, 'json', deployment(podFields))).not.toContain(
    'this cluster',
  );
});

it.each([
  ['statefulsets', { maxUnavailable: 2 }, /drops spec.updateStrategy.rollingUpdate.maxUnavailable/],
  ['daemonsets', { maxUnavailable: 0, maxSurge: 1 }, /ignores \S+maxSurge/],
  ['daemonsets', { maxUnavailable: 2, maxSurge: '0%' }, /^$/],
])(
  'warns about %s with %j unless it rolls them out that way',
  (resource, rollingUpdate, warning) => {
    const { metadata, spec } = deployment() as { metadata: object; spec: object };
    const object = { metadata, spec: { ...spec, updateStrategy: { rollingUpdate } } };
    const url = deployments.replace('deployments', resource);
    expect(warningsOf('POST', url, 'json', object)).toMatch(warning);
  },
);

describe('installing an add-on', () => {
  const install = (image: string) =>
    warningsOf('POST', deployments, 'json', deployment({}, { image }));

  it.each([
    [`registry.k8s.io/ingress-nginx/controller:v1.12.1@sha256:${'0'.repeat(64)}`, 'Ingress'],
    ['quay.io/kubernetes-ingress-controller/nginx-ingress-controller:0.30.0', 'Ingress'],
    ['nginx/nginx-ingress', 'Ingress'],
    ['traefik:v3', 'Ingress'],
    ['k8s.gcr.io/metrics-server-amd64:v0.3.6', 'metrics'],
    ['mirror.example:5000/metrics-server/metrics-server:v0.7.2', 'metrics'],
    ['quay.io/metallb/controller:v0.14.9', 'load balancer'],
    ['docker.io/calico/node:v3.29.1', 'network'],
    ['ghcr.io/flannel-io/flannel:v0.26.4', 'network'],
    ['coredns/coredns:1.12.0', 'DNS'],
  ])('says to skip %s, and how to undo it', (image, feature) => {
    expect(install(image)).toMatch(new RegExp(`already has .*${feature}.*skip.*kubectl delete`));
    const edited = deployment({}, { image, args: ['--v=2'] });
    expect(warningsOf('PUT', `${deployments}/web`, 'json', edited)).not.toContain('already has');
  });

  it.each(['nginx', 'traefik/whoami', 'shop/controller', 'my-metrics-server', 'web:traefik'])(
    "doesn't mistake %s for one",
    (image) => expect(install(image)).not.toContain('already has'),
  );
});

describe("an Ingress's annotations", () => {
  const ingresses = '/apis/networking.k8s.io/v1/namespaces/default/ingresses';
  const nginx = 'nginx.ingress.kubernetes.io';
  const create = (annotations: object) =>
    warningsOf('POST', ingresses, 'json', {
      metadata: { name: 'web', annotations },
      spec: { defaultBackend: { service: { name: 'web', port: { number: 80 } } } },
    });

  it.each([`${nginx}/auth-type`, 'ingress.kubernetes.io/rewrite-target', 'nginx.org/rewrites'])(
    'cause a warning for %s',
    (name) => expect(create({ [name]: 'a' })).toContain(`ignores metadata.annotations[${name}]`),
  );

  it("cause none if they're implemented, turned off or not meant for nginx", () => {
    const annotations = {
      [`${nginx}/rewrite-target`]: '/',
      [`${nginx}/use-regex`]: 'true',
      [`${nginx}/ssl-redirect`]: 'false',
      'example.com/team': 'shop',
    };
    expect(create(annotations)).toBe('');
  });

  it('cause a warning in an edit only if they changed', () => {
    create({ [`${nginx}/auth-type`]: 'basic', [`${nginx}/limit-rps`]: '1' });
    const metadata = { annotations: { [`${nginx}/limit-rps`]: '2' } };
    const warnings = warningsOf('PATCH', `${ingresses}/web`, 'merge-patch+json', { metadata });
    expect(warnings).toContain('limit-rps');
    expect(warnings).not.toContain('auth-type');
  });
});

describe("an Ingress's class", () => {
  const group = '/apis/networking.k8s.io/v1';
  const ingresses = `${group}/namespaces/default/ingresses`;
  const defaultBackend = { service: { name: 'web', port: { number: 80 } } };
  const create = (ingressClassName?: string, annotations = {}) =>
    warningsOf('POST', ingresses, 'json', {
      metadata: { name: 'web', annotations },
      spec: { ingressClassName, defaultBackend },
    });

  it("causes a warning if it doesn't exist, which names the classes that work", () => {
    expect(create('traefik')).toMatch(/traefik.*Use the class course or nginx instead/);
  });

  it('causes a warning in the legacy annotation too', () => {
    expect(create(undefined, { 'kubernetes.io/ingress.class': 'gce' })).toContain("doesn't serve");
  });

  it.each([undefined, 'course', 'nginx'])('causes no warning if it is %s', (name) => {
    expect(create(name)).toBe('');
  });

  it.each([
    ['course.example/router', false],
    ['traefik.io/ingress-controller', true],
  ])('with the controller %s causes a warning: %s', (controller, isWarned) => {
    const ingressClass = { metadata: { name: 'mine' }, spec: { controller } };
    warningsOf('POST', `${group}/ingressclasses`, 'json', ingressClass);
    expect(create('mine').includes("doesn't serve")).toBe(isWarned);
  });

  it('causes a warning only in the edit that sets it', () => {
    create();
    const patch = { spec: { ingressClassName: 'traefik' } };
    const edit = () => warningsOf('PATCH', `${ingresses}/web`, 'merge-patch+json', patch);
    expect([edit(), edit()]).toEqual([expect.stringContaining("doesn't serve"), '']);
  });
});
