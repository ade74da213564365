import { deployment, makeNamespace, named, podSpec } from './objects.ts';
import type { Step } from './story.ts';

const security = 'pod-security.kubernetes.io';

/** The requests about the built-in plugins, in namespaces whose names begin like this. */
export function pluginStory(space: string): Step[] {
  return [
    ...securitySteps(space),
    ...limitSteps(`${space}-limits`),
    ...otherSteps(`${space}-other`),
  ];
}

function pod(space: string, title: string, spec: object, ...shows: string[]): Step {
  const request = `POST /api/v1/namespaces/${space}/pods?dryRun=All`;
  return { title, request, body: { metadata: { generateName: 'drawn-' }, spec }, shows };
}

function securitySteps(space: string): Step[] {
  const [baseline, restricted, open] = [
    `${space}-baseline`,
    `${space}-restricted`,
    `${space}-open`,
  ];
  const context = (securityContext: object, name = 'main') => ({
    name,
    image: 'nginx',
    securityContext,
  });
  const wild = {
    privileged: true,
    runAsUser: 0,
    runAsNonRoot: false,
    capabilities: { add: ['SYS_ADMIN', 'CHOWN'] },
    seccompProfile: { type: 'Unconfined' },
    appArmorProfile: { type: 'Unconfined' },
    seLinuxOptions: { type: 'spc_t', user: 'root' },
  };
  const ports = [90, 100].map((port) => ({ containerPort: port, hostPort: port }));
  const worst = podSpec({
    initContainers: [context({ capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] } }, 'first')],
    containers: [{ ...context(wild), ports }],
    securityContext: {
      runAsUser: 0,
      seccompProfile: { type: 'Unconfined' },
      sysctls: [{ name: 'kernel.msgmax', value: '1' }],
    },
    volumes: [
      { name: 'root', hostPath: { path: '/' } },
      { name: 'share', nfs: { server: 'far', path: '/' } },
    ],
  });
  const label = (title: string, name: string, labels: object): Step => ({
    title,
    request: `PATCH /api/v1/namespaces/${name}`,
    body: { metadata: { labels } },
  });
  const create = (where: string, name: string, spec = podSpec()) => ({
    request: `POST /api/v1/namespaces/${where}/pods`,
    body: named(name, { spec }),
  });
  const debug = { spec: { ephemeralContainers: [context({ privileged: true }, 'debug')] } };
  return [
    ...makeNamespace(baseline, { [`${security}/enforce`]: 'baseline' }),
    ...makeNamespace(restricted, { [`${security}/enforce`]: 'restricted' }),
    ...makeNamespace(open),
    ...['a', 'b', 'c'].map((name) => create(open, name)),
    create(open, 'd', podSpec({ hostPID: true })),
    { ...create(baseline, 'usual'), settles: 1 },
    pod(baseline, 'baseline', worst),
    pod(restricted, 'restricted', worst),
    pod(restricted, 'restricted and silent', podSpec()),
    pod(restricted, 'root for the Pod', podSpec({ securityContext: { runAsNonRoot: false } })),
    {
      title: 'enforce warns of a Deployment',
      request: `POST /apis/apps/v1/namespaces/${restricted}/deployments`,
      body: deployment('web'),
    },
    {
      title: 'a privileged ephemeral container',
      request: `PATCH /api/v1/namespaces/${baseline}/pods/usual/ephemeralcontainers`,
      body: debug,
    },
    label('an unknown level', open, { [`${security}/enforce`]: 'strict' }),
    label('an unknown version', open, { [`${security}/warn-version`]: '1.32' }),
    {
      ...label('Pods that are there', open, { [`${security}/enforce`]: 'restricted' }),
      settles: 1,
    },
    {
      title: 'a new label for such a Pod',
      request: `PATCH /api/v1/namespaces/${open}/pods/a`,
      body: { metadata: { labels: { a: 'b' } } },
    },
    {
      title: 'a new container for such a Pod',
      request: `PATCH /api/v1/namespaces/${open}/pods/a/ephemeralcontainers`,
      body: { spec: { ephemeralContainers: [context({}, 'debug')] } },
    },
    label('a lower level', open, { [`${security}/enforce`]: 'baseline' }),
  ];
}

function limitSteps(space: string): Step[] {
  const core = `/api/v1/namespaces/${space}`;
  const limits = [
    { type: 'Container', min: { cpu: '100m' }, max: { cpu: '1' }, default: { cpu: '500m' } },
    { type: 'Pod', max: { memory: '1Gi' } },
    { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '2Gi' } },
  ];
  const hard = { 'requests.cpu': '600m', 'requests.memory': '2Gi', configmaps: '0' };
  const used = { 'requests.cpu': '0', 'requests.memory': '0', configmaps: '0' };
  const sized = (size: object, more: object = {}) => podSpec(more, { resources: { limits: size } });
  const first = { name: 'first', image: 'nginx', resources: { limits: { memory: '2Gi' } } };
  const claim = (title: string, storage: string): Step => ({
    title,
    request: `POST ${core}/persistentvolumeclaims`,
    body: named('claim', {
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
    }),
  });
  return [
    ...makeNamespace(space),
    { request: `POST ${core}/limitranges`, body: named('limits', { spec: { limits } }) },
    { request: `POST ${core}/resourcequotas`, body: named('quota', { spec: { hard } }) },
    {
      request: `PATCH ${core}/resourcequotas/quota/status`,
      body: { status: { hard, used } },
      settles: 1,
    },
    pod(
      space,
      'usual sizes',
      sized({ memory: '1Gi' }),
      'metadata.annotations',
      'spec.containers.0.resources',
      'status.qosClass',
    ),
    pod(space, 'too large', sized({ cpu: '2', memory: '2Gi' })),
    pod(space, 'too small', sized({ cpu: '10m', memory: '1Gi' })),
    pod(space, 'no limit', podSpec()),
    pod(space, 'a large init container', sized({ memory: '1Gi' }, { initContainers: [first] })),
    pod(
      space,
      'a large sidecar',
      sized({ memory: '1Gi' }, { initContainers: [{ ...first, restartPolicy: 'Always' }] }),
    ),
    pod(
      space,
      'a container that the quota cannot count',
      sized({ memory: '1Gi' }, { initContainers: [{ ...first, resources: {} }] }),
    ),
    pod(space, 'beyond the quota', sized({ cpu: '700m', memory: '1Gi' })),
    claim('a large claim', '3Gi'),
    claim('a small claim', '1Mi'),
  ];
}

function otherSteps(space: string): Step[] {
  const core = `/api/v1/namespaces/${space}`;
  const account = named('puller', { imagePullSecrets: [{ name: 'registry' }] });
  return [
    ...makeNamespace(space),
    { request: `POST ${core}/serviceaccounts`, body: account, settles: 1 },
    pod(space, 'a missing account', podSpec({ serviceAccountName: 'missing' })),
    pod(
      space,
      'pull secrets of the account',
      podSpec({ serviceAccountName: 'puller' }),
      'spec.imagePullSecrets',
    ),
    pod(space, 'a missing priority class', podSpec({ priorityClassName: 'missing' })),
    pod(space, 'a priority of its own', podSpec({ priority: 5 })),
    pod(space, 'a preemption policy of its own', podSpec({ preemptionPolicy: 'Never' })),
    pod(`${space}-missing`, 'a missing namespace', podSpec()),
    {
      title: 'a namespace that must stay',
      request: 'DELETE /api/v1/namespaces/kube-public?dryRun=All',
    },
    { request: `PATCH ${core}`, body: { metadata: { finalizers: ['example.com/hold'] } } },
    { request: `DELETE ${core}`, settles: 1 },
    pod(space, 'a namespace that ends', podSpec()),
  ];
}
