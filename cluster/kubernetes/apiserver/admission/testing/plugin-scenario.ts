import { deployment, named, namespaceSteps, podSpec } from './objects.ts';
import type { Step } from './run-scenario.ts';

const labelPrefix = 'pod-security.kubernetes.io';

/**
 * Returns the requests that exercise the built-in admission plugins, in namespaces whose names
 * start with `prefix`. The steps have no assertions: `runScenario` collects the responses by title,
 * for comparison with a real apiserver's.
 */
export function pluginScenario(prefix: string): Step[] {
  return [
    ...securitySteps(prefix),
    ...limitSteps(`${prefix}-limits`),
    ...otherSteps(`${prefix}-other`),
  ];
}

/**
 * Builds a step that creates a Pod in dry-run mode. `runScenario` masks generated names that start
 * with `drawn-`.
 */
function dryRunPod(
  namespace: string,
  title: string,
  spec: object,
  ...comparedFields: string[]
): Step {
  const request = `POST /api/v1/namespaces/${namespace}/pods?dryRun=All`;
  return { title, request, body: { metadata: { generateName: 'drawn-' }, spec }, comparedFields };
}

function securitySteps(prefix: string): Step[] {
  const baseline = `${prefix}-baseline`;
  const pinned = `${prefix}-pinned`;
  const restricted = `${prefix}-restricted`;
  const open = `${prefix}-open`;
  const container = (securityContext: object, name = 'main') => ({
    name,
    image: 'nginx',
    securityContext,
  });
  const insecureContext = {
    privileged: true,
    runAsUser: 0,
    runAsNonRoot: false,
    capabilities: { add: ['SYS_ADMIN', 'CHOWN'] },
    seccompProfile: { type: 'Unconfined' },
    appArmorProfile: { type: 'Unconfined' },
    seLinuxOptions: { type: 'spc_t', user: 'root' },
  };
  const ports = [90, 100].map((port) => ({ containerPort: port, hostPort: port }));
  const insecurePod = podSpec({
    initContainers: [container({ capabilities: { add: ['NET_ADMIN'], drop: ['ALL'] } }, 'first')],
    containers: [{ ...container(insecureContext), ports }],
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
  const probingPod = podSpec(
    {},
    {
      ports,
      livenessProbe: { tcpSocket: { host: 'db.example', port: 80 } },
      lifecycle: { preStop: { httpGet: { host: 'api.example', port: 80 } } },
    },
  );
  const labelNamespace = (title: string, name: string, labels: object): Step => ({
    title,
    request: `PATCH /api/v1/namespaces/${name}`,
    body: { metadata: { labels } },
  });
  const createPod = (namespace: string, name: string, spec = podSpec()) => ({
    request: `POST /api/v1/namespaces/${namespace}/pods`,
    body: named(name, { spec }),
  });
  const debug = { spec: { ephemeralContainers: [container({ privileged: true }, 'debug')] } };
  return [
    ...namespaceSteps(baseline, { [`${labelPrefix}/enforce`]: 'baseline' }),
    ...namespaceSteps(restricted, { [`${labelPrefix}/enforce`]: 'restricted' }),
    ...namespaceSteps(pinned, {
      [`${labelPrefix}/enforce`]: 'baseline',
      [`${labelPrefix}/enforce-version`]: 'v1.33',
    }),
    ...namespaceSteps(open),
    ...['a', 'b', 'c'].map((name) => createPod(open, name)),
    createPod(open, 'd', podSpec({ hostPID: true })),
    { ...createPod(baseline, 'usual'), waitSeconds: 1 },
    dryRunPod(baseline, 'baseline', insecurePod),
    dryRunPod(baseline, 'probes of other hosts', probingPod),
    dryRunPod(pinned, 'probes of other hosts under an older standard', probingPod),
    dryRunPod(
      baseline,
      'an unmasked /proc',
      podSpec({ hostUsers: false }, container({ procMount: 'Unmasked' })),
    ),
    dryRunPod(restricted, 'restricted', insecurePod),
    dryRunPod(restricted, 'restricted and silent', podSpec()),
    dryRunPod(
      restricted,
      'root for the Pod',
      podSpec({ securityContext: { runAsNonRoot: false } }),
    ),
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
    labelNamespace('an unknown level', open, { [`${labelPrefix}/enforce`]: 'strict' }),
    labelNamespace('an unknown version', open, { [`${labelPrefix}/warn-version`]: '1.32' }),
    {
      ...labelNamespace('Pods that are there', open, { [`${labelPrefix}/enforce`]: 'restricted' }),
      waitSeconds: 1,
    },
    {
      title: 'a new label for such a Pod',
      request: `PATCH /api/v1/namespaces/${open}/pods/a`,
      body: { metadata: { labels: { a: 'b' } } },
    },
    {
      title: 'a new container for such a Pod',
      request: `PATCH /api/v1/namespaces/${open}/pods/a/ephemeralcontainers`,
      body: { spec: { ephemeralContainers: [container({}, 'debug')] } },
    },
    labelNamespace('a lower level', open, { [`${labelPrefix}/enforce`]: 'baseline' }),
  ];
}

function limitSteps(namespace: string): Step[] {
  const baseUrl = `/api/v1/namespaces/${namespace}`;
  const limits = [
    { type: 'Container', min: { cpu: '100m' }, max: { cpu: '1' }, default: { cpu: '500m' } },
    { type: 'Pod', max: { memory: '1Gi' } },
    { type: 'PersistentVolumeClaim', min: { storage: '1Gi' }, max: { storage: '2Gi' } },
  ];
  const hard = { 'requests.cpu': '600m', 'requests.memory': '2Gi', configmaps: '0' };
  const used = { 'requests.cpu': '0', 'requests.memory': '0', configmaps: '0' };
  const withLimits = (resourceLimits: object, fields: object = {}) =>
    podSpec(fields, { resources: { limits: resourceLimits } });
  const initContainer = { name: 'first', image: 'nginx', resources: { limits: { memory: '2Gi' } } };
  const createClaim = (title: string, storage: string): Step => ({
    title,
    request: `POST ${baseUrl}/persistentvolumeclaims`,
    body: named('claim', {
      spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } },
    }),
  });
  return [
    ...namespaceSteps(namespace),
    { request: `POST ${baseUrl}/limitranges`, body: named('limits', { spec: { limits } }) },
    { request: `POST ${baseUrl}/resourcequotas`, body: named('quota', { spec: { hard } }) },
    {
      request: `PATCH ${baseUrl}/resourcequotas/quota/status`,
      body: { status: { hard, used } },
      waitSeconds: 1,
    },
    dryRunPod(
      namespace,
      'usual sizes',
      withLimits({ memory: '1Gi' }),
      'metadata.annotations',
      'spec.containers.0.resources',
      'status.qosClass',
    ),
    dryRunPod(namespace, 'too large', withLimits({ cpu: '2', memory: '2Gi' })),
    dryRunPod(namespace, 'too small', withLimits({ cpu: '10m', memory: '1Gi' })),
    dryRunPod(namespace, 'no limit', podSpec()),
    dryRunPod(
      namespace,
      'a large init container',
      withLimits({ memory: '1Gi' }, { initContainers: [initContainer] }),
    ),
    dryRunPod(
      namespace,
      'a large sidecar',
      withLimits(
        { memory: '1Gi' },
        { initContainers: [{ ...initContainer, restartPolicy: 'Always' }] },
      ),
    ),
    dryRunPod(
      namespace,
      'a container that the quota cannot count',
      withLimits({ memory: '1Gi' }, { initContainers: [{ ...initContainer, resources: {} }] }),
    ),
    dryRunPod(namespace, 'beyond the quota', withLimits({ cpu: '700m', memory: '1Gi' })),
    createClaim('a large claim', '3Gi'),
    createClaim('a small claim', '1Mi'),
  ];
}

function otherSteps(namespace: string): Step[] {
  const baseUrl = `/api/v1/namespaces/${namespace}`;
  const account = named('puller', { imagePullSecrets: [{ name: 'registry' }] });
  return [
    ...namespaceSteps(namespace),
    { request: `POST ${baseUrl}/serviceaccounts`, body: account, waitSeconds: 1 },
    dryRunPod(namespace, 'a missing account', podSpec({ serviceAccountName: 'missing' })),
    dryRunPod(
      namespace,
      'pull secrets of the account',
      podSpec({ serviceAccountName: 'puller' }),
      'spec.imagePullSecrets',
    ),
    dryRunPod(namespace, 'a missing priority class', podSpec({ priorityClassName: 'missing' })),
    dryRunPod(namespace, 'a priority of its own', podSpec({ priority: 5 })),
    dryRunPod(namespace, 'a preemption policy of its own', podSpec({ preemptionPolicy: 'Never' })),
    dryRunPod(`${namespace}-missing`, 'a missing namespace', podSpec()),
    {
      title: 'a namespace that must stay',
      request: 'DELETE /api/v1/namespaces/kube-public?dryRun=All',
    },
    { request: `PATCH ${baseUrl}`, body: { metadata: { finalizers: ['example.com/hold'] } } },
    { request: `DELETE ${baseUrl}`, waitSeconds: 1 },
    dryRunPod(namespace, 'a namespace that ends', podSpec()),
  ];
}
